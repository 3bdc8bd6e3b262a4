package org.kindling.tracker.http;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.api.TrackerRoutes;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.MovingServer;
import org.kindling.http.StandardHeaders;
import org.kindling.protocol.Printable;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.traversal.Signal;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.kindling.tracker.front.TokenBuckets;
import org.kindling.tracker.front.TrackerMetrics;
import org.kindling.tracker.front.TrackerStats;
import org.kindling.tracker.tls.RenewedCertificate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP/1.1 server of the tracker.
 *
 * <p>Opened, used and closed on one Vert.x context, whose event loop also owns the directory; signatures are verified
 * on two worker threads.
 *
 * <p>Pages of other sites cannot use the API: there is no CORS, and an announce must have the content type JSON, which
 * needs a preflight. The GET requests of BitTorrent clients are open to pages: such a request can list the address of
 * the browser as a peer, which is only a hint, and the page cannot read the reply.
 */
public final class HttpFront {
    /** The longest time between two checks for idle connections. */
    static final long SWEEP_MILLIS_MAX = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(HttpFront.class);
    private static final Pattern READABLE_PATH = Pattern.compile("/[^%]*+(?:%[0-9A-Fa-f]{2}[^%]*+)*+");
    /**
     * The paths for announces and scrapes of BitTorrent clients. Old torrents have URLs of PHP trackers, and with a key
     * before or after the last part; the key is ignored.
     */
    private static final String SWARM_PATH = "/(?!v1/)(?:[^/]+/){0,3}%s(?:\\.[a-z]+)?(?:/[^/]*)?/?";

    /** The usual path of announces. */
    private static final String ANNOUNCE_PATH = "/announce";

    private static final Pattern SWARM_KEY = Pattern.compile("/(?!v1/).*(announce|scrape).*");

    private static final int WORKERS = 2;
    private static final long SWEEPS_PER_IDLE_TIME = 4;

    private final HttpContext httpContext;
    private final MovingServer server;
    private final WorkerExecutor workers;
    private final ConnectionLimiter openConnections;
    private final TokenBuckets buckets;
    private final DialBack dialBack;
    private final StatusRoutes status;
    private final HttpReply httpReply;
    private final SwarmRoutes swarms;
    private final long sweepTimer;

    /** Created at the first request, because many trackers serve only BitTorrent clients. */
    private @Nullable SignallingRoute signalling;

    /** Whether the next connection installs {@link AnswerAtAccept}, which reads neither TLS nor PROXY headers. */
    private boolean isShortcutDue;

    private HttpFront(HttpContext httpContext, ConnectionLimiter openConnections, Doorway doorway) {
        Vertx vertx = httpContext.vertx();
        HttpLimits limits = httpContext.limits();
        this.httpContext = httpContext;
        this.workers = vertx.createSharedWorkerExecutor("kindling-tracker-" + UUID.randomUUID(), WORKERS);
        this.openConnections = openConnections;
        this.buckets = new TokenBuckets(limits.rate());
        this.dialBack = new DialBack(httpContext);
        this.status = new StatusRoutes(httpContext, openConnections);
        this.httpReply = new HttpReply(httpContext.metrics());
        this.swarms = new SwarmRoutes(httpContext);
        this.isShortcutDue = httpContext.certificate().isEmpty() && !doorway.isBehindFront();
        Router routes = routes();
        this.server = new MovingServer(vertx, () -> {
            HttpServerOptions options = options(limits.requests(), doorway);
            httpContext.certificate().ifPresent(certificate -> certificate.configure(options));
            HttpServer created = vertx.createHttpServer(options)
                    .connectionHandler(this::accept)
                    .invalidRequestHandler(this::refuseInvalid)
                    .requestHandler(request -> receive(request, routes));
            httpContext.certificate().ifPresent(certificate -> certificate.renewIn(created));
            return created;
        });
        this.sweepTimer = vertx.setPeriodic(connections(limits).sweepMillis(), timer -> sweep());
    }

    private void sweep() {
        openConnections.sweep();
        if (signalling != null) {
            signalling.sweep();
        }
    }

    private void openChannel(HttpServerRequest request) {
        if (signalling == null) {
            signalling = new SignallingRoute(httpContext, openConnections, workers, dialBack);
        }
        signalling.handle(request);
    }

    /**
     * Starts to listen; fails if the address cannot be bound or the certificate not be used.
     *
     * @param metrics created with {@link #errorSlugs}
     */
    public static Future<HttpFront> open(
            Vertx vertx,
            Directory directory,
            Switchboard switchboard,
            TrackerMetrics metrics,
            HttpLimits limits,
            InstantSource clock,
            Doorway doorway) {
        ConnectionLimiter openConnections = new ConnectionLimiter(connections(limits), clock::millis);
        ClientAddresses clients = new ClientAddresses(doorway, openConnections, clock.millis());
        return certificate(vertx, doorway, clock)
                .compose(certificate -> listen(
                        new HttpContext(
                                vertx, limits, directory, switchboard, metrics, clients, certificate, clock::millis),
                        openConnections,
                        doorway));
    }

    private static Future<Optional<RenewedCertificate>> certificate(Vertx vertx, Doorway doorway, InstantSource clock) {
        return doorway.certificate()
                .map(files -> RenewedCertificate.open(vertx, files, clock).map(Optional::of))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()));
    }

    private static Future<HttpFront> listen(HttpContext context, ConnectionLimiter openConnections, Doorway doorway) {
        HttpFront front = new HttpFront(context, openConnections, doorway);
        return front.server
                .listen(doorway.port(), doorway.host())
                .map(front)
                .recover(refused -> front.close().transform(closed -> Future.failedFuture(refused)));
    }

    /** The names of all errors of this server. */
    public static List<String> errorSlugs() {
        return Arrays.stream(HttpError.values()).map(HttpError::slug).toList();
    }

    public int port() {
        return server.actualPort();
    }

    /** The certificate, if this is an HTTPS server. */
    public Optional<RenewedCertificate> certificate() {
        return httpContext.certificate();
    }

    /** The counters since the start. */
    public TrackerStats stats() {
        return status.stats();
    }

    /** Stops listening, closes all connections and releases all resources. */
    public Future<Void> close() {
        status.closing();
        httpContext.vertx().cancelTimer(sweepTimer);
        httpContext.certificate().ifPresent(RenewedCertificate::close);
        dialBack.close();
        return server.close().eventually(workers::close);
    }

    private static ConnectionLimiter.Limits connections(HttpLimits limits) {
        long idleMillis = limits.requests().idleMillisMax();
        return new ConnectionLimiter.Limits(
                limits.connections().total(),
                limits.connections().perHost(),
                idleMillis,
                Math.max(1, Math.min(SWEEP_MILLIS_MAX, idleMillis / SWEEPS_PER_IDLE_TIME)));
    }

    private void accept(HttpConnection connection) {
        if (isShortcutDue) {
            isShortcutDue = false;
            AnswerAtAccept.install(connection, httpContext, swarms);
        }
        ClientAddresses clients = httpContext.clients();
        if (!clients.isAllowedToIntroduce(connection)) {
            httpContext.metrics().refused(HttpError.UNTRUSTED_PROXY.slug());
            connection.close();
        } else if (!openConnections.opened(connection, clients.isProxy(connection))) {
            httpContext.metrics().refused(HttpError.TOO_MANY_CONNECTIONS.slug());
        }
    }

    private static HttpServerOptions options(HttpLimits.Requests limits, Doorway doorway) {
        return new HttpServerOptions()
                .setUseProxyProtocol(doorway.isBehindFront())
                .setProxyProtocolTimeout(limits.bodyMillisMax())
                .setProxyProtocolTimeoutUnit(TimeUnit.MILLISECONDS)
                .setSendBufferSize(ApiHttp.SEND_BUFFER_BYTES)
                .setMaxHeaderSize(limits.headerBytesMax())
                .setMaxInitialLineLength(limits.lineBytesMax())
                .setMaxChunkSize(limits.bodyBytesMax())
                .setDecompressionSupported(false)
                .setMaxWebSocketFrameSize(Signal.BYTES_MAX)
                .setMaxWebSocketMessageSize(Signal.BYTES_MAX)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false)
                .setSslHandshakeTimeout(limits.bodyMillisMax())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setHttp2ClearTextEnabled(false);
    }

    private Router routes() {
        AnnounceRoute announces =
                new AnnounceRoute(httpContext, new AnnounceParser(SignatureRule::best), workers, dialBack);
        Router router = Router.router(httpContext.vertx());
        serve(router, HttpMethod.GET, TrackerRoutes.LIVE.path(), status::live);
        serve(router, HttpMethod.GET, TrackerRoutes.READY.path(), status::ready);
        serve(router::routeWithRegex, HttpMethod.GET, SWARM_PATH.replace("%s", "announce"), swarms::announce);
        serve(router::routeWithRegex, HttpMethod.GET, SWARM_PATH.replace("%s", "scrape"), swarms::scrape);
        router.route().handler(this::limit);
        serve(router, HttpMethod.POST, "/v1/announce", announces::handle);
        if (httpContext.limits().signalling().isOn()) {
            serve(router, HttpMethod.GET, "/" + Signal.PATH, this::openChannel);
        }
        serve(router, HttpMethod.GET, TrackerRoutes.NETWORKS.path(), status::networks);
        serve(router, HttpMethod.GET, "/", status::page);
        serve(router, HttpMethod.GET, TrackerRoutes.ACTIVITY.path(), status::activity);
        serve(router, HttpMethod.GET, TrackerRoutes.STATS.path(), status::stats);
        serve(router, HttpMethod.GET, "/metrics", status::metrics);
        router.route().handler(context -> httpReply.refuse(context.request(), HttpError.NOT_FOUND));
        router.route().failureHandler(ApiHttp::ignoreClosed);
        router.route().failureHandler(this::fail);
        return router;
    }

    private void serve(Router router, HttpMethod method, String path, Handler<HttpServerRequest> handler) {
        serve(router::route, method, path, handler);
    }

    /** @param routes creates a route for a path or pattern */
    private void serve(
            Function<String, Route> routes, HttpMethod method, String path, Handler<HttpServerRequest> handler) {
        String allowed = method.equals(HttpMethod.GET) ? "GET, HEAD, OPTIONS" : method.name() + ", OPTIONS";
        Route route = routes.apply(path).method(method).handler(context -> handler.handle(context.request()));
        if (method.equals(HttpMethod.GET)) {
            route.method(HttpMethod.HEAD);
        }
        routes.apply(path)
                .method(HttpMethod.OPTIONS)
                .handler(context -> context.response()
                        .putHeader("Allow", allowed)
                        .setStatusCode(204)
                        .end());
        routes.apply(path).handler(context -> {
            context.response().putHeader("Allow", allowed);
            httpReply.refuse(context.request(), HttpError.METHOD_NOT_ALLOWED);
        });
    }

    /**
     * Checks the path before routing, because the router reports an undecodable path as an internal error.
     *
     * <p>Replaces an unreadable Host, for which the router refuses the request and this server has no use. Rationale:
     * libtorrent sends an IPv6 address without its brackets.
     */
    private void receive(HttpServerRequest request, Router routes) {
        if (!openConnections.heard(request.connection())) {
            return;
        }
        if (request.getHeader(HttpHeaders.HOST) != null && request.authority() == null) {
            request.headers().set(HttpHeaders.HOST, "localhost");
        }
        StandardHeaders.set(request, httpContext.now());
        String path = request.path();
        if (httpContext.clients().isUnclear(request)) {
            httpReply.refuse(request, HttpError.UNCLEAR_ADDRESS);
        } else if (ANNOUNCE_PATH.equals(path) && request.method().equals(HttpMethod.GET)) {
            announce(request);
        } else if (path != null && READABLE_PATH.matcher(path).matches()) {
            routes.handle(request);
        } else {
            httpReply.refuse(request, HttpError.MALFORMED);
        }
    }

    /** Rationale: routing takes a tenth of the time of an announce, and nearly all requests are such announces. */
    private void announce(HttpServerRequest request) {
        try {
            swarms.announce(request);
        } catch (RuntimeException bug) {
            LOG.error("could not answer GET {}", ANNOUNCE_PATH, bug);
            httpReply.refuse(request, HttpError.OUR_MISTAKE);
        }
    }

    private void limit(RoutingContext context) {
        if (buckets.admits(httpContext.clients().seen(context.request()), httpContext.now())) {
            context.next();
        } else {
            httpReply.refuse(context.request(), HttpError.TOO_FAST);
        }
    }

    private void fail(RoutingContext context) {
        boolean isClientError = context.statusCode() >= 400 && context.statusCode() < 500;
        if (!isClientError) {
            String path = Printable.of(
                    SWARM_KEY.matcher(context.normalizedPath()).replaceFirst("/$1"),
                    httpContext.limits().requests().lineBytesMax());
            LOG.error("could not answer {} {}", context.request().method(), path, context.failure());
        }
        if (!context.response().ended()) {
            httpReply.refuse(context.request(), isClientError ? HttpError.MALFORMED : HttpError.OUR_MISTAKE);
        }
    }

    private void refuseInvalid(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        HttpError httpError = HttpError.MALFORMED;
        if (cause instanceof TooLongHttpLineException) {
            httpError = HttpError.LINE_TOO_LONG;
        } else if (cause instanceof TooLongHttpHeaderException) {
            httpError = HttpError.HEADERS_TOO_LARGE;
        }
        StandardHeaders.set(request, httpContext.now());
        request.response().putHeader("Connection", "close");
        httpReply
                .refuse(request, httpError)
                .onComplete(written -> request.connection().close());
    }
}
