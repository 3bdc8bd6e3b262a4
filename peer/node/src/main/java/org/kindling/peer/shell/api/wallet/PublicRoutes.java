package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.http.ApiHttp;
import org.kindling.http.PathMethods;
import org.kindling.http.Problem;
import org.kindling.http.StandardHeaders;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.api.submission.SubmissionRoutes;
import org.kindling.protocol.Bytes;

/**
 * The public listener: it admits the {@link Readers} of each route, and charges them in {@link ClientLimits}.
 *
 * <p>Pages of every origin may use it. Rationale: a wallet moves between peers, and there are no cookies to misuse.
 */
final class PublicRoutes {
    /** Enough for the largest transaction in Base64. */
    static final int BODY_BYTES_MAX = 128 * 1024;

    private static final double FILE = 0.1;
    private static final double BODY_BYTES_PER_POINT = 1_024;

    /** About four ids of transactions. */
    private static final double URI_CHARACTERS_PER_POINT = 256;

    /** A submission, and the question for its nonce with an address in the URI. */
    private static final double ROUND = 2 * (FILE + Readers.FROM_MEMORY) + 0.25;

    private static final Visibility NOTHING = new Visibility(true, Set.of());
    private static final String REQUESTER = "requester";

    private final Router router;
    private final PathMethods paths;
    private final RouteTable table = new RouteTable(/* isPublic= */ true, BODY_BYTES_MAX);
    private final ClientLimits limits;
    private final WalletSessions sessions;
    private final LedgerRoutes ledger;

    PublicRoutes(
            Vertx vertx,
            PeerAccess peer,
            ClientLimits limits,
            Function<PrivateDebts, WalletSessions> newSessions,
            FinalStreams streams) {
        this.router = Router.router(vertx);
        this.paths = new PathMethods(router);
        this.limits = limits;
        this.ledger = new LedgerRoutes(vertx, peer, table, streams);
        this.sessions = newSessions.apply(ledger.debts());
        table.serve(
                SessionRoutes.CHALLENGE,
                Readers.anyone(FILE),
                (context, any) -> Future.succeededFuture(sessions.challenge(context)));
        table.serve(
                SessionRoutes.SIGN_IN, Readers.anyone(Readers.FROM_MEMORY), (context, any) -> sessions.signIn(context));

        Predicate<RouteTable.Row<?>> isForAnyone = row -> row.readers().circle() == Readers.Circle.ANYONE;
        router.route().handler(this::admitAny).failureHandler(ApiHttp::ignoreClosed);
        router.get().method(HttpMethod.HEAD).handler(new WalletPage()::answer);
        table.rows().stream().filter(isForAnyone).forEach(this::mount);
        router.route("/v1/*").handler(this::admitMember);
        RouteTable.mount(table.rows().stream().filter(isForAnyone.negate()).toList(), paths, this::mount);
        ApiReply.problems(router, BODY_BYTES_MAX);
    }

    Router router() {
        return router;
    }

    RouteTable table() {
        return table;
    }

    void close() {
        ledger.close();
    }

    private void admitAny(RoutingContext context) {
        StandardHeaders.set(context.request(), System.currentTimeMillis());
        HttpServerResponse response = context.response()
                .putHeader("Access-Control-Allow-Origin", "*")
                .putHeader("Access-Control-Expose-Headers", "Content-Range")
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Referrer-Policy", "no-referrer");
        if (!charge(context, FILE)) {
            return;
        }
        if (context.request().method().equals(HttpMethod.OPTIONS)) {
            response.putHeader("Access-Control-Allow-Methods", "GET, POST, PUT")
                    .putHeader("Access-Control-Allow-Headers", "Authorization, Content-Type, Last-Event-ID, Range")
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

    private Future<Boolean> isAdmitted(Optional<Requester.Session> session) {
        return session.map(Requester.Session::isValid).orElseGet(() -> Future.succeededFuture(!sessions.areNeeded()));
    }

    private boolean charge(RoutingContext context, double points) {
        return limits.admits(context, sessions.of(context.request()).map(Requester.Session::key), points);
    }

    /** A body that is larger than usual costs no more than the usual largest one. */
    private void mount(RouteTable.Row<?> row) {
        table.withBody(row, paths)
                .handler(context -> {
                    double size =
                            Math.min(BODY_BYTES_MAX, Math.max(0, context.body().length())) / BODY_BYTES_PER_POINT
                                    + context.request().uri().length() / URI_CHARACTERS_PER_POINT;
                    if (charge(context, row.readers().points() + size)) {
                        if (row.route().equals(PeerRoutes.SUBMIT_NEXT)) {
                            context.addHeadersEndHandler(answered -> refund(context, size));
                        }
                        admitReader(context, row.readers().circle());
                    }
                })
                .handler(context -> ApiReply.serve(context, row, context.get(REQUESTER)));
    }

    /** A member is limited by its payments. What exceeds a KiB for each still costs points. */
    private void refund(RoutingContext context, double size) {
        int accepted = SubmissionRoutes.countIfAllNew(context);
        sessions.of(context.request())
                .filter(any -> accepted > 0)
                .ifPresent(session -> limits.exchange(session.key(), accepted, ROUND + Math.min(size, accepted)));
    }

    private void admitReader(RoutingContext context, Readers.Circle circle) {
        Optional<Requester.Session> session = sessions.of(context.request());
        Future<Visibility> admitted = switch (circle) {
            case OPERATOR -> Future.failedFuture(ApiError.UNKNOWN_PATH.rejection());
            case BOOKKEEPERS ->
                unrestricted(session).compose(all -> requireBookkeeper(session).map(all));
            case UNRESTRICTED -> unrestricted(session);
            case WALLETS -> visibility(session);
            case ADMITTED, ANYONE -> Future.succeededFuture(NOTHING);
        };
        admitted.onFailure(error -> ApiReply.failure(context, error)).onSuccess(visibility -> {
            Bytes id = limits.client(context, session.map(Requester.Session::key));
            context.put(REQUESTER, new Requester(/* isOperator= */ false, id, session, visibility))
                    .next();
        });
    }

    private Future<Visibility> visibility(Optional<Requester.Session> session) {
        // A session may have been evicted since it was admitted.
        return session.map(Requester.Session::visibility)
                .orElseGet(() -> Future.succeededFuture(sessions.areNeeded() ? NOTHING : Visibility.ALL));
    }

    private Future<Visibility> unrestricted(Optional<Requester.Session> session) {
        return visibility(session)
                .compose(found ->
                        require(!found.isRestricted(), ApiError.PRIVATE_DEBTS).map(found));
    }

    private Future<Void> requireBookkeeper(Optional<Requester.Session> session) {
        return session.map(ledger.debts()::keepsBooks)
                .orElseGet(() -> Future.succeededFuture(false))
                .compose(keepsBooks -> require(keepsBooks, ApiError.ADMINISTRATORS_ONLY));
    }

    private static Future<Void> require(boolean isAllowed, ApiError otherwise) {
        return isAllowed ? Future.succeededFuture() : Future.failedFuture(otherwise.rejection());
    }
}
