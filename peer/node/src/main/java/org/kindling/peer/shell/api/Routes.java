package org.kindling.peer.shell.api;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.List;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.Gate;
import org.kindling.http.PathMethods;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.json.JsonShapes;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.ApiReply;
import org.kindling.peer.shell.api.route.ActivityRecorder;
import org.kindling.peer.shell.api.route.BanRoutes;
import org.kindling.peer.shell.api.route.CapsuleMint;
import org.kindling.peer.shell.api.route.CertificateRoute;
import org.kindling.peer.shell.api.route.EventStream;
import org.kindling.peer.shell.api.route.FinalityTimes;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.peer.shell.api.route.ReadHandlers;
import org.kindling.peer.shell.api.route.Readiness;
import org.kindling.peer.shell.api.route.Stakes;
import org.kindling.peer.shell.api.route.SubmissionRoutes;
import org.kindling.peer.shell.api.route.WriteHandlers;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IpAddress;

/** The routes of the API and their handlers. */
final class Routes {
    /** Enough for a transaction in Base64 and its JSON. */
    static final int BODY_BYTES_MAX = 512 * 1024;

    private static final List<String> PROBES = List.of("/livez", "/readyz");

    private final Router router;
    private final PathMethods paths;
    private final PeerAccess peer;
    private final Gate gate;
    private final Metrics metrics;
    private final EventStream events;
    private final ActivityRecorder activity;
    private final FinalityTimes finalityTimes;
    private final Readiness readiness;

    /** @param loop the event loop on which requests arrive */
    Routes(Vertx vertx, Context loop, PeerAccess peer, ApiOptions options, ConnectionLimiter connections) {
        this.router = Router.router(vertx);
        this.peer = peer;
        this.paths = new PathMethods(router);
        this.gate = new Gate(
                vertx,
                options.names(),
                options.origins(),
                options.token(),
                "the file api.token in the peer's data directory");
        this.metrics = new Metrics(vertx, peer);
        this.events = new EventStream(vertx, peer, loop, connections::listens);
        this.activity = new ActivityRecorder(vertx, peer);
        this.finalityTimes = new FinalityTimes(peer);
        this.readiness = Readiness.of(peer);
        router.route().handler(gate::admit);
        if (peer.spec().membership().isPrivate()) {
            router.route().handler(this::admitMember);
        }
        router.route().failureHandler(ApiHttp::ignoreClosed);
        readHandlers(new ReadHandlers(peer, finalityTimes));
        get("/v1/activity", activity::answer);
        get("/v1/finality/certificate", new CertificateRoute(peer)::latest);
        get("/v1/stakes/:address/:validator", new Stakes(peer)::stake);
        MemberRoutes members = new MemberRoutes(peer);
        get("/v1/members", members::members);
        get("/v1/members/:key", members::member);
        get("/v1/members/:key/forecast", members::forecast, "role");
        capsules(new CapsuleMint());
        WriteHandlers changes = new WriteHandlers(peer);
        writeHandlers(new SubmissionRoutes(peer), changes, new BanRoutes(peer));
        probes();
        get("/v1/events", events::open, "event");
        get("/openapi.yaml", StaticDocument.description()::answer);
        get("/", StaticDocument.status()::answer);
        paths.answerOthers();
        // Last, because it also matches /v1/peers/known.
        delete("/v1/peers/:endpoint", changes::removePeer);
        paths.answerOthers();
        problems();
    }

    /**
     * In a private network, requests from other machines need the token, whatever they ask, also if they come through a
     * proxy on this one. Probes are answered, because they tell nothing about the network.
     */
    private void admitMember(RoutingContext context) {
        HttpServerRequest request = context.request();
        boolean isLocal = IpAddress.parse(request.remoteAddress().hostAddress())
                        .filter(IpAddress::isLoopback)
                        .isPresent()
                && !request.headers().contains("X-Forwarded-For")
                && !request.headers().contains("Forwarded");
        if (isLocal || PROBES.contains(request.path())) {
            context.next();
        } else {
            gate.admitOwner(context);
        }
    }

    Router router() {
        return router;
    }

    EventStream events() {
        return events;
    }

    ActivityRecorder activity() {
        return activity;
    }

    void close() {
        events.close();
        activity.close();
        finalityTimes.close();
        readiness.close();
        metrics.close();
    }

    /** @param parameters known in the query */
    private void get(String path, Handler<RoutingContext> handler, String... parameters) {
        paths.route(HttpMethod.GET, path, parameters).handler(handler);
    }

    private void readHandlers(ReadHandlers readHandlers) {
        get("/v1/status", readHandlers::status);
        get("/v1/network", readHandlers::network);
        get("/v1/peers", readHandlers::peers);
        get("/v1/peers/known", readHandlers::knownPeers, "count");
        get("/v1/discovery", readHandlers::discovery);
        get("/v1/head", readHandlers::head);
        get("/v1/finality", readHandlers::finality, "count");
        get("/v1/blocks", readHandlers::blocks, "from", "count");
        get("/v1/blocks/:ref", readHandlers::block);
        get("/v1/branches", readHandlers::branches, "count");
        get("/v1/txs/:id", readHandlers::transaction);
        get("/v1/accounts/:address", readHandlers::account);
        get("/v1/accounts/:address/history", readHandlers::history, "kind", "since", "until", "before", "count");
        get("/v1/mempool", readHandlers::mempool, "after", "count");
    }

    private void capsules(CapsuleMint mint) {
        get("/v1/capsule", context -> ApiReply.with(context, peer.ask(mint::capsule), JsonShapes::capsule));
        get(
                "/v1/capsule/file",
                context -> file(mint)
                        .onSuccess(file -> context.response()
                                .putHeader("Content-Type", "application/octet-stream")
                                .end(Buffer.buffer(IdentityCodec.encode(file))))
                        .onFailure(error -> ApiReply.failure(context, error)));
    }

    /** A capsule file contains the rules of the network, which are secret in a private one. */
    private Future<CapsuleFile> file(CapsuleMint mint) {
        return peer.spec().membership().isPrivate()
                ? Future.failedFuture(ApiError.PRIVATE_NETWORK.rejection())
                : peer.ask(mint::file);
    }

    /**
     * Rationale: the status page manages peers with the token that the operator enters. It submits no transactions,
     * because it has no keys to sign them; pages of allowed origins may have.
     */
    private void writeHandlers(SubmissionRoutes submissions, WriteHandlers writeHandlers, BanRoutes bans) {
        post("/v1/txs", gate::admitChange, submissions::submit);
        post("/v1/peers", gate::admitChangeFromPage, writeHandlers::addPeer);
        post("/v1/mining", gate::admitChangeFromPage, writeHandlers::startMining);
        delete("/v1/mining", writeHandlers::stopMining);
        post("/v1/instructions/:name", gate::admitChangeFromPage, writeHandlers::instruct);
        get("/v1/bans", bans::list);
        post("/v1/bans", gate::admitChangeFromPage, bans::ban);
        delete("/v1/bans/:whom", bans::lift);
    }

    private void delete(String path, Handler<RoutingContext> handler) {
        paths.route(HttpMethod.DELETE, path).handler(gate::admitChangeFromPage).handler(handler);
    }

    private void post(String path, Handler<RoutingContext> admission, Handler<RoutingContext> handler) {
        BodyHandler body = BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX);
        paths.route(HttpMethod.POST, path).handler(admission);
        paths.route(HttpMethod.POST, path).handler(body).handler(handler);
    }

    private void probes() {
        get("/livez", context -> ApiReply.with(context, peer.ask(PeerView::node), node -> status("alive")));
        get("/readyz", context -> ApiReply.with(context, readiness.check(), ready -> status("ready")));
        get(
                "/metrics",
                context -> metrics.scrape()
                        .onSuccess(text -> ApiReply.end(context, 200, "text/plain; version=0.0.4; charset=utf-8", text))
                        .onFailure(error -> ApiReply.failure(context, error)));
    }

    private static JsonObject status(String word) {
        return new JsonObject().put("status", word);
    }

    private void problems() {
        router.errorHandler(404, context -> ApiError.UNKNOWN_PATH.problem().answer(context));
        router.errorHandler(
                413,
                context -> new Problem(413, "too-large", "Too large", "a body has at most " + BODY_BYTES_MAX + " bytes")
                        .answer(context));
        router.errorHandler(
                400, context -> Problem.badRequest("see /openapi.yaml").answer(context));
        router.errorHandler(500, context -> ApiReply.failure(context, context.failure()));
    }
}
