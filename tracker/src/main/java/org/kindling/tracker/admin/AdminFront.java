package org.kindling.tracker.admin;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.MovingServer;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.gate.HostNames;

/**
 * The admin API of a tracker, over HTTP/1.1 on a port of its own.
 *
 * <p>Rationale for the separate port: the tracker's port is public. Connections that exhaust it must not lock out the
 * operator, and a reverse proxy that publishes the tracker must not publish this API.
 *
 * <p>Opened, used and closed on one Vert.x context, whose event loop also owns the directory.
 */
public final class AdminFront {
    private static final int CONNECTIONS_MAX = 32;
    private static final ConnectionLimiter.Limits LIMITS =
            ConnectionLimiter.Limits.standard().with(CONNECTIONS_MAX);

    private final Vertx vertx;
    private final MovingServer server;
    private final String host;
    private final long sweepTimer;

    private AdminFront(Vertx vertx, AdminRoutes routes, AdminOptions options) {
        ConnectionLimiter connections =
                new ConnectionLimiter(LIMITS, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        this.vertx = vertx;
        this.host = options.names().reachable();
        this.server = new MovingServer(
                vertx,
                () -> vertx.createHttpServer(ApiHttp.options())
                        .connectionHandler(connections::opened)
                        .invalidRequestHandler(ApiHttp::refuseInvalid)
                        .requestHandler(request -> {
                            connections.heard(request.connection());
                            routes.router().handle(request);
                        }));
        this.sweepTimer = vertx.setPeriodic(LIMITS.sweepMillis(), timer -> connections.sweep());
    }

    /** Starts to listen; fails if the address cannot be bound. */
    public static Future<AdminFront> open(Vertx vertx, Directory directory, InstantSource clock, AdminOptions options) {
        AdminFront front = new AdminFront(vertx, new AdminRoutes(vertx, directory, clock, options), options);
        return front.server
                .listen(options.port(), options.names().host())
                .map(front)
                .recover(refused -> front.close().transform(closed -> Future.failedFuture(refused)));
    }

    /** The base URL for clients on this machine, without a trailing slash. */
    public String url() {
        return "http://" + HostNames.bracketed(host) + ":" + server.actualPort();
    }

    /** Stops listening and closes all connections. */
    public Future<Void> close() {
        vertx.cancelTimer(sweepTimer);
        return server.close();
    }
}
