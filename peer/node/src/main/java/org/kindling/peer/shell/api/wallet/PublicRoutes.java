package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.member.ForecastAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.http.ApiHttp;
import org.kindling.http.PathMethods;
import org.kindling.http.Problem;
import org.kindling.http.StandardHeaders;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.ApiReply;
import org.kindling.peer.shell.api.file.Attachments;
import org.kindling.peer.shell.api.file.FileAudience;
import org.kindling.peer.shell.api.file.FileRoutes;
import org.kindling.peer.shell.api.file.FileTransfers;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.api.light.ProofRoutes;
import org.kindling.peer.shell.api.pledge.LetterRoutes;
import org.kindling.peer.shell.api.pledge.PledgeRoutes;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.api.route.BooksRoutes;
import org.kindling.peer.shell.api.route.FinalityTimes;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.peer.shell.api.route.ReadHandlers;
import org.kindling.peer.shell.api.statement.StatementRoutes;
import org.kindling.peer.shell.api.submission.Attempts;
import org.kindling.peer.shell.api.submission.FirstSync;
import org.kindling.peer.shell.api.submission.MarksRoute;
import org.kindling.peer.shell.api.submission.SubmissionRoutes;
import org.kindling.protocol.ledger.Address;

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

    private static final String VISIBILITY = "visibility";

    private final Router router;
    private final PathMethods paths;
    private final Attempts attempts = new Attempts(new SecureRandom());
    private final ClientLimits limits;
    private final WalletSessions sessions;
    private final FinalityTimes finalityTimes;
    private final PrivateDebts debts;
    private final WalletFileAccess fileAccess;
    private final FileTransfers transfers;
    private final String addressPrefix;

    PublicRoutes(Vertx vertx, PeerAccess peer, ClientLimits limits, WalletSessions sessions, FinalStreams streams) {
        this.router = Router.router(vertx);
        FirstSync firstSync = new FirstSync(vertx, peer);
        this.paths = new PathMethods(router);
        this.limits = limits;
        this.sessions = sessions;
        this.finalityTimes = new FinalityTimes(peer);
        this.debts = new PrivateDebts(peer);
        this.addressPrefix = peer.spec().addressPrefix();
        this.fileAccess = new WalletFileAccess(peer, debts);
        Attachments attachments = new Attachments(peer);
        FileRoutes files = new FileRoutes(vertx, peer, attachments);
        this.transfers = new FileTransfers(vertx, peer, files, FileTransfers.Bounds.WALLETS);
        router.route().handler(this::admitAny).failureHandler(ApiHttp::ignoreClosed);
        router.get().method(HttpMethod.HEAD).handler(new WalletPage()::answer);
        serveAnyone(SessionRoutes.CHALLENGE, FILE, context -> Future.succeededFuture(sessions.challenge(context)));
        serveAnyone(SessionRoutes.SIGN_IN, FROM_MEMORY, sessions::signIn);
        LetterRoutes letters = new LetterRoutes(peer);
        letters(letters);
        router.route("/v1/*").handler(this::admitMember);
        SubmissionRoutes next = SubmissionRoutes.ofNextOnly(peer, attempts, firstSync);
        // First, because /v1/txs/{id} also matches its path.
        forMembers(PeerRoutes.SUBMIT_NEXT, FROM_MEMORY).handler(context -> next.submit(context, visibility(context)));
        paths.answerOthers();
        reads(new ReadHandlers(peer, finalityTimes));
        members(new MemberRoutes(peer));
        books(new BooksRoutes(peer));
        serveMembers(PeerRoutes.MARKS, FROM_DISK, new MarksRoute(peer, firstSync)::marks);
        pledges(new PledgeRoutes(peer), letters);
        statements(new StatementRoutes(peer));
        files(files);
        proofs(new ProofRoutes(peer, attachments), new WalletClocks(vertx, peer));
        SubmissionRoutes submissions = new SubmissionRoutes(peer, attempts);
        forMembers(PeerRoutes.SUBMIT, FROM_MEMORY).handler(context -> submissions.submit(context, visibility(context)));
        forMembers(PeerRoutes.FINAL_EVENTS, FROM_DISK).handler(context -> {
            streams.addresses(context).forEach(visibility(context)::require);
            Optional<WalletSessions.Session> session = sessions.of(context.request());
            streams.open(
                    context,
                    () -> isAdmitted(session)
                            .compose(isAdmitted -> isAdmitted
                                    ? visibility(session).map(Optional::of)
                                    : Future.succeededFuture(Optional.empty())));
        });
        paths.answerOthers();
        ApiReply.problems(router, BODY_BYTES_MAX);
    }

    Router router() {
        return router;
    }

    FileTransfers transfers() {
        return transfers;
    }

    void close() {
        finalityTimes.close();
    }

    private void reads(ReadHandlers reads) {
        serveMembers(PeerRoutes.NETWORK, FROM_MEMORY, (context, any) -> reads.network(attempts.epoch()));
        serveMembers(PeerRoutes.HEAD, FROM_MEMORY, (context, any) -> reads.head());
        serveMembers(PeerRoutes.NOTARISATIONS, FROM_DISK, (context, any) -> reads.notarisations(context));
        serveMembers(PeerRoutes.NONCE, FROM_DISK, reads::nonce);
        serveMembers(PeerRoutes.TRANSACTION, FROM_DISK, reads::transaction);
        serveMembers(
                PeerRoutes.ACCOUNT,
                FROM_MEMORY,
                (context, visibility) -> visibility.shows(account(context))
                        ? reads.account(context)
                        : debts.requireShared(account(context), visibility).compose(done -> reads.account(context)));
        serveMembers(PeerRoutes.HISTORY, FROM_DISK, (context, visibility) -> {
            visibility.require(account(context));
            return reads.history(context);
        });
    }

    private Address account(RoutingContext context) {
        return Parameters.address(context, addressPrefix);
    }

    private void members(MemberRoutes members) {
        serveMembers(PeerRoutes.MEMBERS, FROM_DISK * FROM_DISK, (context, visibility) -> {
            // A wallet of an earlier release asks for a proof of the balance of each listed member.
            boolean isComplete = Parameters.words(context, "with").contains("books");
            return members.members(context)
                    .map(all -> all.with(all.members().stream()
                            .filter(member -> isComplete || visibility.shows(Address.of(member.key())))
                            .map(member -> shown(member, visibility))
                            .toList()));
        });
        serveMembers(
                PeerRoutes.MEMBER,
                FROM_MEMORY,
                (context, visibility) -> members.member(context).map(member -> shown(member, visibility)));
        serve(
                PeerRoutes.FORECAST,
                FROM_MEMORY,
                context -> members.forecast(context).map(ForecastAnswer::withoutPresence));
    }

    private static MemberAnswer shown(MemberAnswer member, Visibility visibility) {
        return (visibility.shows(Address.of(member.key())) ? member : member.withoutAmounts()).withoutPresence();
    }

    private void books(BooksRoutes books) {
        serveMembers(PeerRoutes.BOOKS, FROM_MEMORY, (context, visibility) -> books.books(visibility));
        serveMembers(PeerRoutes.SETTING, FROM_MEMORY, books::setting);
        serveMembers(PeerRoutes.REQUESTS, FROM_DISK, books::requests);
        serveMembers(PeerRoutes.REQUEST, FROM_DISK, books::request);
    }

    /** For the peers of other ledgers, which have a password instead of a session. */
    private void letters(LetterRoutes letters) {
        serveAnyone(PeerRoutes.LETTERS_MEMBER, FROM_DISK * FROM_DISK, letters::ownMember);
        route(PeerRoutes.LETTERS, FROM_MEMORY, letters.reader(BODY_BYTES_MAX))
                .handler(context -> letters.exchange(context, /* isOperator= */ false));
    }

    private void pledges(PledgeRoutes pledges, LetterRoutes letters) {
        serveMembers(
                PeerRoutes.PARTNER_MEMBER, FROM_DISK * FROM_DISK, (context, any) -> letters.foreignMember(context));
        serveMembers(PeerRoutes.EXIT_CHOICE, FROM_DISK * FROM_DISK, letters::choose);
        serveMembers(PeerRoutes.TABS, FROM_DISK, pledges::tabs);
        serveMembers(PeerRoutes.TAB, FROM_DISK, pledges::tab);
        serveMembers(PeerRoutes.PARTNERS, FROM_DISK, (context, any) -> pledges.partners());
        serveMembers(PeerRoutes.PARTNER, FROM_DISK, (context, any) -> pledges.partner(context));
        serveMembers(PeerRoutes.PARTNER_PAYMENTS, FROM_DISK, pledges::payments);
    }

    private void statements(StatementRoutes statements) {
        serveStatement(PeerRoutes.STATEMENT, statements::statement);
        serveStatement(PeerRoutes.STATEMENT_CSV, statements::csv);
        serveStatement(PeerRoutes.STATEMENT_JOURNAL, statements::journal);
        forMembers(PeerRoutes.STATEMENT_PROOF, FROM_DISK * FROM_DISK)
                .handler(context -> sessions.of(context.request())
                        .map(debts::keepsBooks)
                        .orElseGet(() -> Future.succeededFuture(false))
                        .onFailure(error -> ApiReply.failure(context, error))
                        .onSuccess(isAllowed -> {
                            if (isAllowed) {
                                context.next();
                            } else {
                                ApiReply.failure(
                                        context,
                                        (visibility(context).isRestricted()
                                                        ? ApiError.PRIVATE_DEBTS
                                                        : ApiError.ADMINISTRATORS_ONLY)
                                                .rejection());
                            }
                        }))
                .handler(statements::proof);
    }

    /** Without an account it is the statement of the whole club. */
    private <A> void serveStatement(ApiRoute<?, A> route, Function<RoutingContext, Future<A>> handler) {
        serveMembers(route, FROM_DISK * FROM_DISK, (context, visibility) -> {
            List<Address> account = Parameters.addresses(context, "account", addressPrefix, 1);
            if (account.isEmpty() && visibility.isRestricted()) {
                throw ApiError.PRIVATE_DEBTS.rejection();
            }
            account.forEach(visibility::require);
            return handler.apply(context);
        });
    }

    private void files(FileRoutes files) {
        serveFiles(PeerRoutes.FILES, FROM_DISK, files::files);
        serveFiles(PeerRoutes.FILE, FROM_DISK, files::file);
        serveFiles(PeerRoutes.FILE_SPACE, FROM_MEMORY, files::space);
        route(PeerRoutes.FILE_CONTENT, FROM_DISK)
                .handler(context -> transfers.download(context, transferring(context)));
        route(PeerRoutes.FILE_UPLOAD, FROM_MEMORY).handler(context -> transfers.upload(context, transferring(context)));
    }

    private <A> void serveFiles(
            ApiRoute<?, A> route, double points, BiFunction<RoutingContext, FileAudience, Future<A>> handler) {
        serveAnyone(
                route,
                points,
                context -> fileAccess
                        .audience(sessions.of(context.request()))
                        .compose(audience -> handler.apply(context, audience)));
    }

    private FileTransfers.Client transferring(RoutingContext context) {
        Optional<WalletSessions.Session> session = sessions.of(context.request());
        return new FileTransfers.Client(
                limits.client(context, session.map(WalletSessions.Session::key)), () -> fileAccess.audience(session));
    }

    private void proofs(ProofRoutes proofs, WalletClocks clocks) {
        serveMembers(PeerRoutes.WALLETS, FROM_MEMORY, (context, any) -> proofs.wallets());
        serveMembers(
                PeerRoutes.PROOF,
                FROM_MEMORY,
                (context, visibility) -> clocks.confirm(context)
                        .compose(done -> visibility.isRestricted()
                                ? debts.requireProvable(
                                        sessions.of(context.request()).orElseThrow(ApiError.PRIVATE_DEBTS::rejection),
                                        proofs.accounts(context),
                                        Parameters.hashes(context, "marks", MarksAnswer.MARKS_MAX))
                                : Future.succeededFuture(true))
                        .compose(done -> proofs.proof(context, visibility)));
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

    private Future<Boolean> isAdmitted(Optional<WalletSessions.Session> session) {
        return session.map(WalletSessions.Session::isValid)
                .orElseGet(() -> Future.succeededFuture(!sessions.areNeeded()));
    }

    private boolean charge(RoutingContext context, double points) {
        return limits.admits(context, sessions.of(context.request()).map(WalletSessions.Session::key), points);
    }

    /** A route that is closed to plain members while debts are private. */
    private <A> void serve(ApiRoute<?, A> route, double points, Function<RoutingContext, Future<A>> handler) {
        serveMembers(
                route,
                points,
                (context, visibility) -> visibility.isRestricted()
                        ? Future.failedFuture(ApiError.PRIVATE_DEBTS.rejection())
                        : handler.apply(context));
    }

    /** A route for all members, whose handler leaves out what the reader may not see. */
    private <A> void serveMembers(
            ApiRoute<?, A> route, double points, BiFunction<RoutingContext, Visibility, Future<A>> handler) {
        forMembers(route, points)
                .handler(context -> ApiReply.with(context, route, handler.apply(context, visibility(context))));
    }

    /** Its further handlers can ask for the {@link #visibility(RoutingContext)}. */
    private Route forMembers(ApiRoute<?, ?> route, double points) {
        return route(route, points)
                .handler(context -> visibility(sessions.of(context.request()))
                        .onFailure(error -> ApiReply.failure(context, error))
                        .onSuccess(found -> context.put(VISIBILITY, found).next()));
    }

    private static Visibility visibility(RoutingContext context) {
        return context.get(VISIBILITY);
    }

    private Future<Visibility> visibility(Optional<WalletSessions.Session> session) {
        // A session may have been evicted since it was admitted.
        return session.map(debts::visibility)
                .orElseGet(() ->
                        Future.succeededFuture(sessions.areNeeded() ? new Visibility(true, Set.of()) : Visibility.ALL));
    }

    private <A> void serveAnyone(ApiRoute<?, A> route, double points, Function<RoutingContext, Future<A>> handler) {
        route(route, points).handler(context -> ApiReply.with(context, route, handler.apply(context)));
    }

    private Route route(ApiRoute<?, ?> route, double points) {
        return route(route, points, BodyHandler.create(false).setBodyLimit(BODY_BYTES_MAX));
    }

    /** A body that is larger than usual costs no more than the usual largest one. */
    private Route route(ApiRoute<?, ?> route, double points, Handler<RoutingContext> bodyReader) {
        Route added = paths.route(
                HttpMethod.valueOf(route.method().name()),
                route.routerPath(),
                route.query().toArray(String[]::new));
        if (route.method() == ApiRoute.Method.POST) {
            added.handler(bodyReader);
        }
        return added.handler(context -> {
            double size = Math.min(BODY_BYTES_MAX, Math.max(0, context.body().length())) / BODY_BYTES_PER_POINT
                    + context.request().uri().length() / URI_CHARACTERS_PER_POINT;
            if (charge(context, points + size)) {
                context.next();
            }
        });
    }
}
