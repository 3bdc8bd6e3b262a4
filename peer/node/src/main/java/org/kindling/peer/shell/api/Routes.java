package org.kindling.peer.shell.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.status.ProbeAnswer;
import org.kindling.http.ApiHttp;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.Gate;
import org.kindling.http.PathMethods;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.answer.LinkAnswers;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.route.ActivityRecorder;
import org.kindling.peer.shell.api.route.BanRoutes;
import org.kindling.peer.shell.api.route.CapsuleMint;
import org.kindling.peer.shell.api.route.EventStream;
import org.kindling.peer.shell.api.route.ProposalRoute;
import org.kindling.peer.shell.api.route.Readiness;
import org.kindling.peer.shell.api.route.WriteHandlers;
import org.kindling.peer.shell.api.wallet.LedgerRoutes;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.ledger.LedgerCodec;

/** The operator's listener: it admits requests to all routes, and adds those that manage the peer. */
final class Routes {
    /** Enough for a transaction in Base64 and its JSON. */
    static final int BODY_BYTES_MAX = 512 * 1024;

    private static final List<String> PROBES = List.of(PeerRoutes.LIVE.path(), PeerRoutes.READY.path());

    private final Router router;
    private final PathMethods paths;
    private final RouteTable table = new RouteTable(/* isPublic= */ false, BODY_BYTES_MAX);
    private final PeerAccess peer;
    private final Gate gate;
    private final Metrics metrics;
    private final EventStream events;
    private final ActivityRecorder activity;
    private final LedgerRoutes ledger;
    private final Readiness readiness;
    private final FinalStreams finalStreams;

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
        this.readiness = Readiness.of(peer);
        this.finalStreams = new FinalStreams(vertx, peer, loop, connections::listens);
        this.ledger = new LedgerRoutes(vertx, peer, table, finalStreams);
        capsules(new CapsuleMint());
        changes(new WriteHandlers(peer), new BanRoutes(peer));
        monitoring();

        router.route().handler(gate::admit);
        if (peer.spec().membership().isPrivate()) {
            router.route().handler(this::admitMember);
        }
        router.route().failureHandler(ApiHttp::ignoreClosed);
        RouteTable.mount(table.rows(), paths, this::mount);
        ApiReply.problems(router, BODY_BYTES_MAX);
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

    RouteTable table() {
        return table;
    }

    ActivityRecorder activity() {
        return activity;
    }

    void close() {
        events.close();
        finalStreams.close();
        activity.close();
        ledger.close();
        readiness.close();
        metrics.close();
    }

    private void capsules(CapsuleMint mint) {
        table.serve(PeerRoutes.CAPSULE, context -> peer.ask(view -> LinkAnswers.capsule(mint.capsule(view), view)));
        table.serve(PeerRoutes.SPEC, context -> Future.succeededFuture(LedgerCodec.encode(peer.spec())));
        table.serve(PeerRoutes.CAPSULE_FILE, context -> file(mint).map(file -> IdentityCodec.encode(file)));
    }

    /** A capsule file contains the rules of the network, which are secret in a private one. */
    private Future<CapsuleFile> file(CapsuleMint mint) {
        return peer.spec().membership().isPrivate()
                ? Future.failedFuture(ApiError.PRIVATE_NETWORK.rejection())
                : peer.ask(mint::file);
    }

    private void changes(WriteHandlers changes, BanRoutes bans) {
        table.serve(PeerRoutes.ADD_PEER, changes::addPeer);
        table.serve(PeerRoutes.REMOVE_PEER, changes::removePeer);
        table.serve(PeerRoutes.CONFIRM_TIME, changes::confirmTime);
        table.serve(PeerRoutes.CONFIRM_FIRST_START, context -> changes.confirmFirstStart());
        table.serve(PeerRoutes.START_MINING, context -> changes.startMining());
        table.serve(PeerRoutes.STOP_MINING, context -> changes.stopMining());
        table.serve(PeerRoutes.INSTRUCT, changes::instruct);
        table.serve(PeerRoutes.PROPOSE, new ProposalRoute(peer)::propose);
        table.serve(PeerRoutes.BANS, context -> bans.list());
        table.serve(PeerRoutes.BAN, bans::ban);
        table.serve(PeerRoutes.UNBAN, bans::lift);
    }

    private void monitoring() {
        table.serve(PeerRoutes.ACTIVITY, context -> activity.samples());
        handle(PeerRoutes.EVENTS, events::open);
        handle(PeerRoutes.DESCRIPTION, StaticDocument.description()::answer);
        handle(PeerRoutes.PAGE, StaticDocument.status()::answer);
        table.serve(PeerRoutes.LIVE, context -> peer.ask(PeerView::node).map(new ProbeAnswer("alive")));
        table.serve(PeerRoutes.READY, context -> readiness.check().map(new ProbeAnswer("ready")));
        handle(
                PeerRoutes.METRICS,
                context -> metrics.scrape()
                        .onSuccess(text -> ApiReply.end(
                                context, 200, "text/plain; version=0.0.4; charset=utf-8", text.getBytes(UTF_8)))
                        .onFailure(error -> ApiReply.failure(context, error)));
    }

    private void handle(ApiRoute<?, ?> route, Handler<RoutingContext> handler) {
        table.handle(route, Readers.OPERATOR, (context, operator) -> handler.handle(context));
    }

    /** The token is checked before the body is read. */
    private void mount(RouteTable.Row<?> row) {
        if (row.route().needsToken()) {
            row.in(paths).handler(tokenCheck(row.route()));
        } else if (row.route().equals(PeerRoutes.NETWORK)) {
            row.in(paths).handler(this::admitSubmitter);
        }
        table.withBody(row, paths).handler(context -> ApiReply.serve(context, row, Requester.OPERATOR));
    }

    /**
     * The status page manages peers with the token that the operator enters. It submits no transactions, because it has
     * no keys; pages of allowed origins may have.
     */
    private Handler<RoutingContext> tokenCheck(ApiRoute<?, ?> route) {
        if (route.method() == ApiRoute.Method.GET || route.request() == byte[].class) {
            return gate::admitOwner;
        }
        return route.path().startsWith(PeerRoutes.SUBMIT.path()) ? gate::admitChange : gate::admitChangeFromPage;
    }

    private void admitSubmitter(RoutingContext context) {
        if (Parameters.words(context, "for").contains("submitting")) {
            gate.admitOwner(context);
        } else {
            context.next();
        }
    }
}
