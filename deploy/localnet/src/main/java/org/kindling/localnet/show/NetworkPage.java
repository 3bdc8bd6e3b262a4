package org.kindling.localnet.show;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.kindling.localnet.process.Await;
import org.kindling.tracker.gate.HostNames;

/** The page of {@code kindling show} for a network that another command has started. */
public final class NetworkPage implements AutoCloseable {
    private static final String HOST = "127.0.0.1";

    private final Show show;
    private final ShowServer server;
    private final String token;

    private NetworkPage(Show show, ShowServer server, String token) {
        this.show = show;
        this.server = server;
        this.token = token;
    }

    /**
     * Serves the page on any free loopback port. From then on the page owns the peers and the tracker: {@link #close}
     * stops those that run.
     */
    public static NetworkPage open(RunningNetwork network) {
        AtomicReference<@Nullable ShowServer> server = new AtomicReference<>();
        Show show = new Show(
                workers -> ShowRun.over(network, workers),
                frame -> {
                    ShowServer running = server.get();
                    if (running != null) {
                        running.send(frame);
                    }
                },
                () -> {
                    ShowServer running = server.get();
                    return running != null && running.isWatched();
                });
        String token = ShowServer.token();
        ShowServer started = Await.result(
                ShowServer.start(network.facilities().vertx(), show, new HostNames(HOST, List.of()), 0, token, false),
                "cannot serve the page of the network");
        server.set(started);
        show.startClock();
        return new NetworkPage(show, started, token);
    }

    /** The address of the page, with the token for its buttons. */
    public String url() {
        return "http://" + HOST + ":" + server.port() + "/#" + token;
    }

    @Override
    public void close() {
        Await.result(server.close(), "the page's server did not stop");
        show.close();
    }
}
