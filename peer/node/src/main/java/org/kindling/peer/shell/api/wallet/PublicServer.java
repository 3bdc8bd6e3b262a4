package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.api.wallet.WalletsAnswer.Warning;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.MovingServer;
import org.kindling.http.RemoteAddress;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.seed.LanName;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.tracker.tls.CertifiedHosts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The public listener of a peer, on an event loop of its own, so that its clients cannot delay the operator's API. */
public final class PublicServer {
    static final int CONNECTIONS_MAX = 4_096;

    /** Enough for thirty phones behind one router. */
    static final int CONNECTIONS_PER_HOST_MAX = 256;

    private static final Logger LOG = LoggerFactory.getLogger(PublicServer.class);
    private static final long IDLE_MILLIS = 30_000;
    private static final long SWEEP_MILLIS = 2_000;

    private static final Warning NO_URL = new Warning(
            "links cannot name this peer, because its certificate names no single host",
            "name the URL for phones with --public-url https://HOST");

    private final Vertx vertx;
    private final String deployment;

    private PublicServer(Vertx vertx, String deployment) {
        this.vertx = vertx;
        this.deployment = deployment;
    }

    /**
     * Starts it, and has the peer tell its links; fails if the port is taken. Its state is {@link
     * PeerAccess#publicListener()}.
     *
     * @param data the data directory of the peer
     */
    public static Future<PublicServer> start(Vertx vertx, PeerAccess peer, PublicOptions options, Path data) {
        return statedHosts(peer)
                .map(stated -> new ListenerUrls(peer, options, stated, new LanName(vertx, peer.node())))
                .compose(address -> vertx.deployVerticle(new Listener(peer, options, address, data)))
                .map(deployment -> new PublicServer(vertx, deployment));
    }

    /** Sets the state that a start would have, as far as the options tell it. */
    public static Future<?> plan(PeerAccess peer, PublicOptions options) {
        return statedHosts(peer)
                .map(stated -> ListenerUrls.planned(options, stated).map(WalletUrl::text))
                .onSuccess(url -> peer.publicListener(
                        new WalletsAnswer.Listener(url, Optional.empty(), Optional.empty(), Optional.empty())));
    }

    private static Future<List<String>> statedHosts(PeerAccess peer) {
        return peer.ask(
                view -> view.configuredEndpoints().stream().map(Endpoint::host).toList());
    }

    /** It has ended with its peer if it was started on that one's thread. */
    public Future<Void> close() {
        return vertx.deploymentIDs().contains(deployment) ? vertx.undeploy(deployment) : Future.succeededFuture();
    }

    private static final class Listener extends VerticleBase {
        private final PeerAccess peer;
        private final PublicOptions options;
        private final ListenerUrls address;
        private final Path data;
        private final List<Runnable> releases = new ArrayList<>();
        private Optional<PublicTls> tls = Optional.empty();
        private Optional<Warning> logged = Optional.empty();

        Listener(PeerAccess peer, PublicOptions options, ListenerUrls address, Path data) {
            this.peer = peer;
            this.options = options;
            this.address = address;
            this.data = data;
        }

        @Override
        public Future<?> start() {
            return PublicTls.open(context, options, data)
                    .compose(opened -> {
                        tls = opened;
                        return listen();
                    })
                    .compose(server -> {
                        int port = server.actualPort();
                        vertx.setPeriodic(SWEEP_MILLIS, timer -> update(port));
                        return update(port);
                    })
                    .onFailure(failed -> stop());
        }

        private Future<MovingServer> listen() {
            LongSupplier clock = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            ConnectionLimiter connections = new ConnectionLimiter(
                    new ConnectionLimiter.Limits(CONNECTIONS_MAX, CONNECTIONS_PER_HOST_MAX, IDLE_MILLIS, SWEEP_MILLIS),
                    clock);
            // A connection of HTTP/2 outlives its streams, so it counts as busy only while it has one.
            FinalStreams streams = new FinalStreams(vertx, peer, context, connections::heard);

            PublicRoutes routes = new PublicRoutes(
                    vertx,
                    peer,
                    new ClientLimits(vertx, options.proxies(), clock),
                    debts -> new WalletSessions(peer, debts, address::all, clock),
                    streams);
            vertx.setPeriodic(SWEEP_MILLIS, timer -> {
                streams.connections().forEach(connections::heard);
                routes.table().keptOpen().forEach(connections::heard);
                connections.sweep();
            });
            releases.add(streams::close);
            releases.add(routes::close);
            // It ends with this verticle.
            return new MovingServer(vertx, () -> create(connections, routes)).listen(options.port(), options.host());
        }

        private HttpServer create(ConnectionLimiter connections, PublicRoutes routes) {
            HttpServerOptions http = ApiHttp.options();
            tls.ifPresent(secure -> secure.configure(http));
            HttpServer server = vertx.createHttpServer(http)
                    .connectionHandler(connection -> connections.opened(
                            connection, options.proxies().contains(RemoteAddress.of(connection.remoteAddress()))))
                    .exceptionHandler(handshakeFailed -> {})
                    .invalidRequestHandler(ApiHttp::refuseInvalid)
                    .requestHandler(request -> {
                        if (connections.heard(request.connection())) {
                            routes.router().handle(request);
                        }
                    });
            tls.ifPresent(secure -> secure.renewIn(server));
            return server;
        }

        private Future<Void> update(int port) {
            tls.ifPresent(PublicTls::orderIfDue);
            return address.update(port, tls.flatMap(PublicTls::hosts)).onSuccess(told -> report());
        }

        private void report() {
            Optional<Warning> warning = tls.flatMap(secure -> secure.warning(Instant.now()))
                    .or(() -> Optional.of(NO_URL).filter(any -> address.url().isEmpty()))
                    .or(address::conflict);
            if (!warning.equals(logged)) {
                logged = warning;
                warning.ifPresent(problem -> LOG.warn("{}; {}", problem.words(), problem.remedy()));
            }
            peer.publicListener(new WalletsAnswer.Listener(
                    address.url().map(WalletUrl::text),
                    address.name().map(WalletUrl::text),
                    tls.flatMap(PublicTls::hosts).map(CertifiedHosts::until),
                    warning));
        }

        @Override
        public Future<?> stop() {
            releases.forEach(Runnable::run);
            tls.ifPresent(PublicTls::close);
            return address.close();
        }
    }
}
