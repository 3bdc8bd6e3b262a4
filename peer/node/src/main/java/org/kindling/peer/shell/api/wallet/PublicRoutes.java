package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.MembersAnswer;
import org.kindling.http.ApiHttp;
import org.kindling.http.PathMethods;
import org.kindling.http.Problem;
import org.kindling.http.StandardHeaders;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.api.light.ProofRoutes;
import org.kindling.peer.shell.api.request.ApiReply;
import org.kindling.peer.shell.api.route.BooksRoutes;
import org.kindling.peer.shell.api.route.FinalityTimes;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.peer.shell.api.route.ReadHandlers;
import org.kindling.peer.shell.api.route.SubmissionRoutes;
import org.kindling.peer.shell.api.statement.StatementRoutes;

/**
 * The routes of the public listener, each with its price in the points of {@link ClientLimits}.
 *
 * <p>Pages of every origin may use them. Rationale: a wallet moves between peers, and there are no cookies to misuse.
 */
final class PublicRoutes {
    /** Enough for the largest transaction in Base64. */
    static final int BODY_BYTES_MAX = 128 * 1024;

    private static final double FILE = 0.1;
    private static final double FROM_MEMORY = 1;
    private static final double FROM_DISK = 4;
    private static final double BODY_BYTES_PER_POINT = 1_024;

    /** About four ids of transactions. */
    private static final double URI_CHARACTERS_PER_POINT = 256;

    private final Router router;
    private final PathMethods paths;
    private final ClientLimits limits;
    private final WalletSessions sessions;
    private final FinalityTimes finalityTimes;

    PublicRoutes(Vertx vertx, PeerAccess peer, ClientLimits limits, WalletSessions sessions, FinalStreams streams) {
        this.router = Router.router(vertx);
        this.paths = new PathMethods(router);
        this.limits = limits;
        this.sessions = sessions;
        this.finalityTimes = new FinalityTimes(peer);
        router.route().handler(this::admitAny).failureHandler(ApiHttp::ignoreClosed);
        router.get().method(HttpMethod.HEAD).handler(new WalletPage()::answer);
        serve(SessionRoutes.CHALLENGE, FILE, context -> Future.succeededFuture(sessions.challenge()));
        serve(SessionRoutes.SIGN_IN, FROM_MEMORY, sessions::signIn);
        router.route("/v1/*").handler(this::admitMember);
        reads(new ReadHandlers(peer, finalityTimes));
        MemberRoutes members = new MemberRoutes(peer);
        serve(
                PeerRoutes.MEMBERS,
                FROM_DISK * FROM_DISK,
                context -> members.members(context).map(MembersAnswer::withoutPresence));
        serve(PeerRoutes.MEMBER, FROM_MEMORY, context -> members.member(context).map(MemberAnswer::withoutPresence));
        serve(
                PeerRoutes.FORECAST,
                FROM_MEMORY,
                context -> members.forecast(context).map(ForecastAnswer::withoutPresence));
        BooksRoutes books = new BooksRoutes(peer);
        serve(PeerRoutes.BOOKS, FROM_MEMORY, context -> books.books());
        serve(PeerRoutes.SETTING, FROM_MEMORY, books::setting);
        serve(PeerRoutes.REQUESTS, FROM_DISK, books::requests);
        serve(PeerRoutes.REQUEST, FROM_DISK, books::request);
        StatementRoutes statements = new StatementRoutes(peer);
        serve(PeerRoutes.STATEMENT, FROM_DISK * FROM_DISK, statements::statement);
        serve(PeerRoutes.STATEMENT_CSV, FROM_DISK * FROM_DISK, statements::csv);
        serve(PeerRoutes.STATEMENT_JOURNAL, FROM_DISK * FROM_DISK, statements::journal);
        ProofRoutes proofs = new ProofRoutes(peer);
        WalletClocks clocks = new WalletClocks(vertx, peer);
        serve(PeerRoutes.PROOF, FROM_MEMORY, context -> clocks.confirm(context).compose(done -> proofs.proof(context)));
        serve(PeerRoutes.WALLETS, FROM_MEMORY, context -> proofs.wallets());
        route(PeerRoutes.SUBMIT, FROM_MEMORY).handler(new SubmissionRoutes(peer)::submit);
        route(PeerRoutes.FINAL_EVENTS, FROM_DISK).handler(context -> {
            Optional<WalletSessions.Session> session = sessions.of(context.request());
            streams.open(context, () -> isAdmitted(session));
        });
        paths.answerOthers();
        ApiReply.problems(router, BODY_BYTES_MAX);
    }

    Router router() {
        return router;
    }

    void close() {
        finalityTimes.close();
    }

    private void reads(ReadHandlers reads) {
        serve(PeerRoutes.NETWORK, FROM_MEMORY, context -> reads.network());
        serve(PeerRoutes.HEAD, FROM_MEMORY, context -> reads.head());
        serve(PeerRoutes.ACCOUNT, FROM_MEMORY, reads::account);
        serve(PeerRoutes.TRANSACTION, FROM_DISK, reads::transaction);
        serve(PeerRoutes.HISTORY, FROM_DISK, reads::history);
        serve(PeerRoutes.NOTARISATIONS, FROM_DISK, reads::notarisations);
    }

    private void admitAny(RoutingContext context) {
        StandardHeaders.set(context.request(), System.currentTimeMillis());
        HttpServerResponse response = context.response()
                .putHeader("Access-Control-Allow-Origin", "*")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Referrer-Policy", "no-referrer");
        if (!charge(context, FILE)) {
            return;
        }
        if (context.request().method().equals(HttpMethod.OPTIONS)) {
            response.putHeader("Access-Control-Allow-Methods", "GET, POST")
                    .putHeader("Access-Control-Allow-Headers", "Authorization, Content-Type, Last-Event-ID")
                    .putHeader("Access-Control-Max-Age", "7200")
                    .setStatusCode(204)
                    .end();
        } else {
            context.next();
        }
    }

    private void admitMember(RoutingContext context) {
        context.request().pause();
        isAdmitted(sessions.of(context.request())).onComplete(admitted -> {
            context.request().resume();
            if (admitted.failed()) {
                ApiReply.failure(context, admitted.cause());
            } else if (admitted.result()) {
                context.next();
            } else {
                context.response().putHeader("WWW-Authenticate", "Bearer");
                new Problem(
                                401,
                                "session",
                                "Members only",
                                "open the link that you were given in a browser; a program signs in at /v1/session")
                        .answer(context);
            }
        });
    }

    private Future<Boolean> isAdmitted(Optional<WalletSessions.Session> session) {
        return session.map(WalletSessions.Session::isValid)
                .orElseGet(() -> Future.succeededFuture(!sessions.areNeeded()));
    }

    private boolean charge(RoutingContext context, double points) {
        return limits.admits(context, sessions.of(context.request()).map(WalletSessions.Session::key), points);
    }

    private <A> void serve(ApiRoute<?, A> route, double points, Function<RoutingContext, Future<A>> handler) {
        route(route, points).handler(context -> ApiReply.with(context, route, handler.apply(context)));
    }

    private Route route(ApiRoute<?, ?> route, double points) {
        Route added = paths.route(
                HttpMethod.valueOf(route.method().name()),
                route.routerPath(),
                route.query().toArray(String[]::new));
        if (route.method() == ApiRoute.Method.POST) {
            added.handler(BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX));
        }
        return added.handler(context -> {
            double size = Math.max(0, context.body().length()) / BODY_BYTES_PER_POINT
                    + context.request().uri().length() / URI_CHARACTERS_PER_POINT;
            if (charge(context, points + size)) {
                context.next();
            }
        });
    }
}
