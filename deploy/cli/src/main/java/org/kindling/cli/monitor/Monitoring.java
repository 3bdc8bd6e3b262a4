package org.kindling.cli.monitor;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.kindling.cli.option.HostPort;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.http.MetricsListener;
import org.kindling.http.Monitored;
import org.kindling.localnet.process.Await;
import org.kindling.localnet.process.ListenFailure;
import org.kindling.localnet.process.StartFailed;
import org.kindling.tracker.gate.HostNames;

/** The listener of {@code --metrics-listen}. It has its own event loop, so that it answers during a long start. */
public final class Monitoring implements AutoCloseable {
    static final String OPTION = "--metrics-listen";

    private final MetricsListener listener;
    private Optional<Vertx> loop = Optional.empty();
    private Optional<String> url = Optional.empty();

    /** Without a listener. */
    public static Monitoring off() {
        return new Monitoring(0);
    }

    Monitoring(int services) {
        this.listener = new MetricsListener(services);
    }

    void listen(HostPort at) {
        Vertx vertx = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        loop = Optional.of(vertx);
        try {
            int port = Await.result(listener.listen(vertx, at.host(), at.port()), "cannot serve " + OPTION);
            String host = HostNames.bracketed(new HostNames(at.host(), List.of()).reachable());
            url = Optional.of("http://" + host + ":" + port + "/metrics");
        } catch (StartFailed e) {
            close();
            throw new CommandFailed(
                    ExitCode.FAILED,
                    ListenFailure.message(e, OPTION, at.host(), at.port()).orElse(String.valueOf(e.getMessage())),
                    e);
        }
    }

    /** For clients on this machine; empty without the option. */
    public Optional<String> url() {
        return url;
    }

    /** Reports on a service until the work returns. Without the option, the service is not asked for. */
    public void during(Supplier<Monitored> service, Runnable work) {
        Optional<Monitored> reported = url.map(any -> service.get());
        reported.ifPresent(listener::add);
        try {
            work.run();
        } finally {
            reported.ifPresent(listener::remove);
        }
    }

    @Override
    public void close() {
        loop.ifPresent(vertx -> Await.result(vertx.close(), "the listener for metrics did not stop"));
    }
}
