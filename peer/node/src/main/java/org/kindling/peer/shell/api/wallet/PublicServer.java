package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.RemoteAddress;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.OwnAddress;
import org.kindling.tracker.gate.HostNames;
import org.kindling.tracker.tls.RenewedCertificate;

/** The public listener of a peer, on an event loop of its own, so that its clients cannot delay the operator's API. */
public final class PublicServer {
    static final int CONNECTIONS_MAX = 4_096;

    /** Enough for thirty phones behind one router. */
    static final int CONNECTIONS_PER_HOST_MAX = 256;

    private static final long IDLE_MILLIS = 30_000;
    private static final long SWEEP_MILLIS = 2_000;

    private final Vertx vertx;
    private final String deployment;
    private final Listener listener;

    private PublicServer(Vertx vertx, String deployment, Listener listener) {
        this.vertx = vertx;
        this.deployment = deployment;
        this.listener = listener;
    }

    /** Starts it, and has the peer tell its links; fails if the port is taken or the certificate is invalid. */
    public static Future<PublicServer> start(Vertx vertx, PeerAccess peer, PublicOptions options) {
        Listener listener = new Listener(peer, options);
        return vertx.deployVerticle(listener)
                .map(deployment -> new PublicServer(vertx, deployment, listener))
                .compose(server -> peer.instruct(new Instruction.ServeWallets(server.url()))
                        .map(server));
    }

    public WalletUrl url() {
        return listener.url();
    }

    public int port() {
        return listener.port;
    }

    public Future<Void> close() {
        return vertx.undeploy(deployment);
    }

    private static final class Listener extends VerticleBase {
        private final PeerAccess peer;
        private final PublicOptions options;
        private final List<Runnable> releases = new ArrayList<>();
        private volatile Optional<String> certified = Optional.empty();
        private volatile int port;

        Listener(PeerAccess peer, PublicOptions options) {
            this.peer = peer;
            this.options = options;
        }

        @Override
        public Future<?> start() {
            Future<Optional<RenewedCertificate>> opened = options.certificate()
                    .map(files -> RenewedCertificate.open(vertx, files, InstantSource.system())
                            .map(Optional::of))
                    .orElse(Future.succeededFuture(Optional.empty()));
            return opened.compose(this::listen).onFailure(failed -> releases.forEach(Runnable::run));
        }

        private Future<HttpServer> listen(Optional<RenewedCertificate> certificate) {
            LongSupplier clock = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            ConnectionLimiter connections = new ConnectionLimiter(
                    new ConnectionLimiter.Limits(CONNECTIONS_MAX, CONNECTIONS_PER_HOST_MAX, IDLE_MILLIS, SWEEP_MILLIS),
                    clock);
            vertx.setPeriodic(SWEEP_MILLIS, timer -> connections.sweep());
            FinalStreams streams = new FinalStreams(vertx, peer, context, connections::listens);
            PublicRoutes routes = new PublicRoutes(
                    vertx,
                    peer,
                    new ClientLimits(vertx, options.proxies(), clock),
                    new WalletSessions(peer, this::url, clock),
                    streams);
            releases.add(streams::close);
            releases.add(routes::close);
            HttpServerOptions http = ApiHttp.options().setHost(options.host()).setPort(options.port());
            certificate.ifPresent(renewed -> {
                renewed.configure(http);
                certified = renewed.name();
                releases.add(renewed::close);
            });
            return vertx.createHttpServer(http)
                    .connectionHandler(connection -> connections.opened(
                            connection, options.proxies().contains(RemoteAddress.of(connection.remoteAddress()))))
                    .exceptionHandler(handshakeFailed -> {})
                    .invalidRequestHandler(ApiHttp::refuseInvalid)
                    .requestHandler(request -> {
                        if (connections.heard(request.connection())) {
                            routes.router().handle(request);
                        }
                    })
                    .listen()
                    .onSuccess(server -> {
                        port = server.actualPort();
                        certificate.ifPresent(renewed -> renewed.renewIn(server));
                    });
        }

        WalletUrl url() {
            return options.url().orElseGet(() -> {
                String host = certified
                        .or(() -> OwnAddress.forOthers(options.host()))
                        .orElseGet(() -> new HostNames(options.host(), List.of()).reachable());
                return WalletUrl.parse((options.certificate().isPresent() ? "https://" : "http://")
                        + HostNames.bracketed(host) + ":" + port);
            });
        }

        @Override
        public Future<?> stop() {
            releases.forEach(Runnable::run);
            return Future.succeededFuture();
        }
    }
}
