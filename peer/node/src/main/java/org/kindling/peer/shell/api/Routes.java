package org.kindling.peer.shell.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.Function;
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
import org.kindling.peer.shell.api.file.Attachments;
import org.kindling.peer.shell.api.file.FileAudience;
import org.kindling.peer.shell.api.file.FileRoutes;
import org.kindling.peer.shell.api.file.FileTransfers;
import org.kindling.peer.shell.api.file.RentRoutes;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.api.light.ProofRoutes;
import org.kindling.peer.shell.api.pledge.LetterRoutes;
import org.kindling.peer.shell.api.pledge.PledgeRoutes;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.api.route.ActivityRecorder;
import org.kindling.peer.shell.api.route.BanRoutes;
import org.kindling.peer.shell.api.route.BooksRoutes;
import org.kindling.peer.shell.api.route.CapsuleMint;
import org.kindling.peer.shell.api.route.CertificateRoute;
import org.kindling.peer.shell.api.route.EventStream;
import org.kindling.peer.shell.api.route.FinalityTimes;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.peer.shell.api.route.ProposalRoute;
import org.kindling.peer.shell.api.route.ReadHandlers;
import org.kindling.peer.shell.api.route.Readiness;
import org.kindling.peer.shell.api.route.Stakes;
import org.kindling.peer.shell.api.route.WriteHandlers;
import org.kindling.peer.shell.api.statement.StatementRoutes;
import org.kindling.peer.shell.api.submission.Attempts;
import org.kindling.peer.shell.api.submission.FirstSync;
import org.kindling.peer.shell.api.submission.MarksRoute;
import org.kindling.peer.shell.api.submission.SubmissionRoutes;
import org.kindling.protocol.identity.CapsuleFile;
import org.kindling.protocol.identity.IdentityCodec;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.proof.Letter;

/** The routes of the API and their handlers. */
final class Routes {
    /** Enough for a transaction in Base64 and its JSON. */
    static final int BODY_BYTES_MAX = 512 * 1024;

    private static final List<String> PROBES = List.of(PeerRoutes.LIVE.path(), PeerRoutes.READY.path());

    private final Router router;
    private final PathMethods paths;
    private final Attempts attempts = new Attempts(new SecureRandom());
    private final PeerAccess peer;
    private final Gate gate;
    private final Metrics metrics;
    private final EventStream events;
    private final ActivityRecorder activity;
    private final FinalityTimes finalityTimes;
    private final Readiness readiness;
    private final FinalStreams finalStreams;
    private final FileTransfers transfers;

    /** @param loop the event loop on which requests arrive */
    Routes(Vertx vertx, Context loop, PeerAccess peer, ApiOptions options, ConnectionLimiter connections) {
        this.router = Router.router(vertx);
        this.peer = peer;
        FirstSync firstSync = new FirstSync(vertx, peer);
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
        this.finalStreams = new FinalStreams(vertx, peer, loop, connections::listens);
        Attachments attachments = new Attachments(peer);
        FileRoutes files = new FileRoutes(vertx, peer, attachments);
        this.transfers = new FileTransfers(vertx, peer, files, FileTransfers.Bounds.OPERATOR);

        router.route().handler(gate::admit);
        if (peer.spec().membership().isPrivate()) {
            router.route().handler(this::admitMember);
        }
        router.route().failureHandler(ApiHttp::ignoreClosed);
        // First, because /v1/txs/{id} also matches a path, and because the router tries one route after the other.
        submissions(PeerRoutes.SUBMIT, new SubmissionRoutes(peer, attempts));
        submissions(PeerRoutes.SUBMIT_NEXT, SubmissionRoutes.ofNextOnly(peer, attempts, firstSync));
        paths.answerOthers();
        reads(new ReadHandlers(peer, finalityTimes));
        members(new MemberRoutes(peer));
        books(new BooksRoutes(peer));
        serve(PeerRoutes.MARKS, context -> new MarksRoute(peer, firstSync).marks(context, Visibility.ALL));
        pledges(new PledgeRoutes(peer));
        letters(new LetterRoutes(peer));
        statements(new StatementRoutes(peer));
        files(files);
        capsules(new CapsuleMint());
        WriteHandlers changes = new WriteHandlers(peer);
        changes(changes, new BanRoutes(peer));
        probes();
        route(PeerRoutes.EVENTS).handler(events::open);
        route(PeerRoutes.FINAL_EVENTS).handler(finalStreams::open);
        proofs(new ProofRoutes(peer, attachments));
        route(PeerRoutes.DESCRIPTION).handler(StaticDocument.description()::answer);
        route(PeerRoutes.PAGE).handler(StaticDocument.status()::answer);
        paths.answerOthers();
        // Last, because it also matches /v1/peers/known.
        serve(PeerRoutes.REMOVE_PEER, changes::removePeer);
        paths.answerOthers();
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

    FileTransfers transfers() {
        return transfers;
    }

    ActivityRecorder activity() {
        return activity;
    }

    void close() {
        events.close();
        finalStreams.close();
        activity.close();
        finalityTimes.close();
        readiness.close();
        metrics.close();
    }

    /** The status page submits no transactions, because it has no keys; pages of allowed origins may have. */
    private void submissions(ApiRoute<?, ?> route, SubmissionRoutes submissions) {
        route(route, gate::admitChange).handler(context -> submissions.submit(context, Visibility.ALL));
    }

    private void reads(ReadHandlers reads) {
        serve(PeerRoutes.STATUS, context -> reads.status());
        route(PeerRoutes.NETWORK).handler(context -> {
            if (Parameters.words(context, "for").contains("submitting")) {
                gate.admitOwner(context);
            } else {
                context.next();
            }
        });
        serve(PeerRoutes.NETWORK, context -> reads.network(attempts.epoch()));
        serve(PeerRoutes.PEERS, context -> reads.peers());
        serve(PeerRoutes.KNOWN_PEERS, reads::knownPeers);
        serve(PeerRoutes.DISCOVERY, context -> reads.discovery());
        serve(PeerRoutes.HEAD, context -> reads.head());
        serve(PeerRoutes.FINALITY, reads::finality);
        serve(PeerRoutes.BLOCKS, reads::blocks);
        serve(PeerRoutes.BLOCK, reads::block);
        serve(PeerRoutes.BRANCHES, reads::branches);
        serve(PeerRoutes.TRANSACTION, reads::transaction);
        serve(PeerRoutes.NOTARISATIONS, reads::notarisations);
        serve(PeerRoutes.ACCOUNT, reads::account);
        serve(PeerRoutes.NONCE, context -> reads.nonce(context, Visibility.ALL));

        serve(PeerRoutes.HISTORY, reads::history);
        serve(PeerRoutes.MEMPOOL, reads::mempool);
        serve(PeerRoutes.ACTIVITY, context -> activity.samples());
        serve(PeerRoutes.CERTIFICATE, context -> new CertificateRoute(peer).latest());
        serve(PeerRoutes.STAKE, new Stakes(peer)::stake);
    }

    private void proofs(ProofRoutes proofs) {
        serve(PeerRoutes.PROOF, context -> proofs.proof(context, Visibility.ALL));
        serve(PeerRoutes.WALLETS, context -> proofs.walletsForOperator());
    }

    private void members(MemberRoutes members) {
        serve(PeerRoutes.MEMBERS, members::members);
        serve(PeerRoutes.MEMBER, members::member);
        serve(PeerRoutes.FORECAST, members::forecast);
    }

    private void books(BooksRoutes books) {
        serve(PeerRoutes.BOOKS, context -> books.books(Visibility.ALL));
        serve(PeerRoutes.SETTING, context -> books.setting(context, Visibility.ALL));
        serve(PeerRoutes.REQUESTS, context -> books.requests(context, Visibility.ALL));
        serve(PeerRoutes.REQUEST, context -> books.request(context, Visibility.ALL));
    }

    private void pledges(PledgeRoutes pledges) {
        serve(PeerRoutes.TABS, context -> pledges.tabs(context, Visibility.ALL));
        serve(PeerRoutes.TAB, context -> pledges.tab(context, Visibility.ALL));
        serve(PeerRoutes.PARTNERS, context -> pledges.partners());
        serve(PeerRoutes.PARTNER, pledges::partner);
        serve(PeerRoutes.PARTNER_PAYMENTS, context -> pledges.payments(context, Visibility.ALL));
    }

    private void letters(LetterRoutes letters) {
        serve(PeerRoutes.PARTNER_MEMBER, letters::foreignMember);
        serve(PeerRoutes.PARTNER_LETTER, letters::letter);
        serve(PeerRoutes.EXIT_CHOICE, context -> letters.choose(context, Visibility.ALL));
        serve(PeerRoutes.LETTERS_MEMBER, letters::ownMember);
        route(PeerRoutes.LETTERS, gate::admitOwner, Letter.BYTES_MAX)
                .handler(context -> letters.exchange(context, /* isOperator= */ true));
    }

    private void statements(StatementRoutes statements) {
        serve(PeerRoutes.STATEMENT, statements::statement);
        serve(PeerRoutes.STATEMENT_CSV, statements::csv);
        serve(PeerRoutes.STATEMENT_JOURNAL, statements::journal);
        route(PeerRoutes.STATEMENT_PROOF).handler(statements::proof);
    }

    private void files(FileRoutes files) {
        serve(PeerRoutes.FILES, context -> files.files(context, FileAudience.OPERATOR));
        serve(PeerRoutes.FILE, context -> files.file(context, FileAudience.OPERATOR));
        serve(PeerRoutes.FILE_SPACE, context -> files.space(context, FileAudience.OPERATOR));
        serve(PeerRoutes.CHECK_FILES, context -> files.check());
        serve(PeerRoutes.RENT, context -> RentRoutes.pay(peer, context, PeerRoutes.RENT));
        route(PeerRoutes.FILE_CONTENT).handler(context -> transfers.download(context, FileTransfers.Client.OPERATOR));
        route(PeerRoutes.FILE_UPLOAD, gate::admitOwner)
                .handler(context -> transfers.upload(context, FileTransfers.Client.OPERATOR));
    }

    private void capsules(CapsuleMint mint) {
        serve(PeerRoutes.CAPSULE, context -> peer.ask(view -> LinkAnswers.capsule(mint.capsule(view), view)));
        serve(PeerRoutes.SPEC, context -> Future.succeededFuture(LedgerCodec.encode(peer.spec())));
        serve(PeerRoutes.CAPSULE_FILE, context -> file(mint).map(file -> IdentityCodec.encode(file)));
    }

    /** A capsule file contains the rules of the network, which are secret in a private one. */
    private Future<CapsuleFile> file(CapsuleMint mint) {
        return peer.spec().membership().isPrivate()
                ? Future.failedFuture(ApiError.PRIVATE_NETWORK.rejection())
                : peer.ask(mint::file);
    }

    private void changes(WriteHandlers changes, BanRoutes bans) {
        serve(PeerRoutes.ADD_PEER, changes::addPeer);
        serve(PeerRoutes.CONFIRM_TIME, changes::confirmTime);
        serve(PeerRoutes.CONFIRM_FIRST_START, context -> changes.confirmFirstStart());
        serve(PeerRoutes.START_MINING, context -> changes.startMining());
        serve(PeerRoutes.STOP_MINING, context -> changes.stopMining());
        serve(PeerRoutes.INSTRUCT, changes::instruct);
        serve(PeerRoutes.PROPOSE, new ProposalRoute(peer)::propose);
        serve(PeerRoutes.BANS, context -> bans.list());
        serve(PeerRoutes.BAN, bans::ban);
        serve(PeerRoutes.UNBAN, bans::lift);
    }

    private void probes() {
        serve(PeerRoutes.LIVE, context -> peer.ask(PeerView::node).map(new ProbeAnswer("alive")));
        serve(PeerRoutes.READY, context -> readiness.check().map(new ProbeAnswer("ready")));
        route(PeerRoutes.METRICS)
                .handler(context -> metrics.scrape()
                        .onSuccess(text -> ApiReply.end(
                                context, 200, "text/plain; version=0.0.4; charset=utf-8", text.getBytes(UTF_8)))
                        .onFailure(error -> ApiReply.failure(context, error)));
    }

    /** Answers the requests of a route with the result of its handler. */
    private <A> void serve(ApiRoute<?, A> route, Function<RoutingContext, Future<A>> handler) {
        route(route).handler(context -> ApiReply.with(context, route, handler.apply(context)));
    }

    /** Rationale: the status page manages peers with the token that the operator enters. */
    private Route route(ApiRoute<?, ?> route) {
        return route(route, route.method() == ApiRoute.Method.GET ? gate::admitOwner : gate::admitChangeFromPage);
    }

    /** @param admission checks the token, if the route needs it, before the body is read */
    private Route route(ApiRoute<?, ?> route, Handler<RoutingContext> admission) {
        return route(route, admission, BODY_BYTES_MAX);
    }

    private Route route(ApiRoute<?, ?> route, Handler<RoutingContext> admission, int bodyBytesMax) {
        HttpMethod method = HttpMethod.valueOf(route.method().name());
        String[] query = route.query().toArray(String[]::new);
        if (route.needsToken()) {
            paths.route(method, route.routerPath(), query).handler(admission);
        }
        Route admitted = paths.route(method, route.routerPath(), query);
        return method.equals(HttpMethod.POST)
                ? admitted.handler(BodyHandler.create(false).setBodyLimit(bodyBytesMax))
                : admitted;
    }
}
