package org.kindling.peer.shell.api;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import java.util.concurrent.TimeUnit;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.Gate;
import org.kindling.http.MovingServer;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.tracker.gate.HostNames;

/**
 * The HTTP API of one peer, as documented in {@code openapi.yaml}. Binds loopback by default. Reading requires a known
 * host name, changes also require the token ({@link Gate}).
 */
public final class ApiServer {
    private static final int IDLE_SECONDS = 60;

    /**
     * Linux doubles it, which gives room for two segments of loopback. Rationale: with less, each part of a long answer
     * waits 40 ms for a delayed acknowledgement.
     */
    private static final int SEND_BUFFER_BYTES = 64 << 10;

    private final MovingServer server;
    private final Routes routes;
    private final Runnable release;
    private final String host;

    private ApiServer(MovingServer server, Routes routes, Runnable release, String host) {
        this.server = server;
        this.routes = routes;
        this.release = release;
        this.host = host;
    }

    /** Starts the API of this peer; fails if the port is taken. */
    public static Future<ApiServer> start(Vertx vertx, PeerAccess peer, ApiOptions options) {
        return start(vertx, peer, options, ConnectionLimiter.Limits.standard());
    }

    static Future<ApiServer> start(Vertx vertx, PeerAccess peer, ApiOptions options, ConnectionLimiter.Limits limits) {
        Promise<ApiServer> started = Promise.promise();
        Context loop = vertx.getOrCreateContext();
        ConnectionLimiter connections =
                new ConnectionLimiter(limits, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        Routes routes = new Routes(vertx, loop, peer, options, connections);
        long sweep = vertx.setPeriodic(
                limits.sweepMillis(),
                timer -> loop.runOnContext(now -> {
                    routes.table().keptOpen().forEach(connections::heard);
                    connections.sweep();
                }));
        Runnable release = () -> {
            vertx.cancelTimer(sweep);
            routes.close();
        };
        MovingServer created = new MovingServer(
                vertx,
                () -> vertx.createHttpServer(http())
                        .connectionHandler(connections::opened)
                        .invalidRequestHandler(ApiHttp::refuseInvalid)
                        .requestHandler(request -> {
                            connections.heard(request.connection());
                            routes.router().handle(request);
                        }));
        loop.runOnContext(here -> created.listen(options.port(), options.host())
                .map(server ->
                        new ApiServer(server, routes, release, options.names().reachable()))
                .onFailure(failed -> release.run())
                .onComplete(started));
        return started.future();
    }

    private static HttpServerOptions http() {
        return ApiHttp.options().setIdleTimeout(IDLE_SECONDS).setSendBufferSize(SEND_BUFFER_BYTES);
    }

    public int port() {
        return server.actualPort();
    }

    /**
     * The URL for clients on this machine: {@code http://host:port}, with a loopback address if the server binds all.
     */
    public String url() {
        return "http://" + HostNames.bracketed(host) + ":" + port();
    }

    /** Closes all connections and ends the subscription to the peer's facts. */
    public Future<Void> close() {
        release.run();
        return server.close();
    }

    Routes routes() {
        return routes;
    }
}
