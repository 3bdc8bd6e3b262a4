package org.kindling.peer.shell.api.wallet;

import static org.kindling.peer.shell.api.request.Readers.COSTLY;
import static org.kindling.peer.shell.api.request.Readers.FROM_DISK;
import static org.kindling.peer.shell.api.request.Readers.FROM_MEMORY;
import static org.kindling.peer.shell.api.request.Readers.wallets;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.security.SecureRandom;
import java.util.Optional;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.pledge.TabsAnswer;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.api.light.FinalStreams;
import org.kindling.peer.shell.api.light.ProofRoutes;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.peer.shell.api.request.Readers;
import org.kindling.peer.shell.api.request.Requester;
import org.kindling.peer.shell.api.request.RouteTable;
import org.kindling.peer.shell.api.request.Visibility;
import org.kindling.peer.shell.api.route.CertificateRoute;
import org.kindling.peer.shell.api.route.FinalityTimes;
import org.kindling.peer.shell.api.route.MemberRoutes;
import org.kindling.peer.shell.api.route.ReadHandlers;
import org.kindling.peer.shell.api.route.Stakes;
import org.kindling.peer.shell.api.submission.Attempts;
import org.kindling.peer.shell.api.submission.FirstSync;
import org.kindling.peer.shell.api.submission.MarksRoute;
import org.kindling.peer.shell.api.submission.SubmissionRoutes;
import org.kindling.protocol.ledger.Address;

/** Declares the routes of the ledger and those of the services, for either listener. */
public final class LedgerRoutes {
    private final PeerAccess peer;
    private final RouteTable table;
    private final Attempts attempts = new Attempts(new SecureRandom());
    private final FinalityTimes finalityTimes;
    private final PrivateDebts debts;

    public LedgerRoutes(Vertx vertx, PeerAccess peer, RouteTable table, FinalStreams streams) {
        this.peer = peer;
        this.table = table;
        this.finalityTimes = new FinalityTimes(peer);
        this.debts = new PrivateDebts(peer);
        table.guard(new LedgerGate(vertx, peer)::await);

        // First, because a router tries one route after the other.
        submissions(new FirstSync(vertx, peer));
        ReadHandlers reads = new ReadHandlers(peer, finalityTimes);
        accounts(reads);
        chain(reads);
        members(new MemberRoutes(peer));
        proofs(new ProofRoutes(peer, table::isProvable), new WalletClocks(vertx, peer));
        table.handle(PeerRoutes.FINAL_EVENTS, wallets(FROM_DISK), (context, who) -> follow(streams, context, who));
        Services.of(peer).ifPresent(services -> services.routes(table));
    }

    PrivateDebts debts() {
        return debts;
    }

    public void close() {
        finalityTimes.close();
    }

    private void submissions(FirstSync firstSync) {
        SubmissionRoutes any = new SubmissionRoutes(peer, attempts);
        SubmissionRoutes next = SubmissionRoutes.ofNextOnly(peer, attempts, firstSync);
        MarksRoute marks = new MarksRoute(peer, firstSync);
        table.handle(PeerRoutes.SUBMIT, wallets(FROM_MEMORY), (context, who) -> any.submit(context, who.visibility()));
        table.handle(
                PeerRoutes.SUBMIT_NEXT, wallets(FROM_MEMORY), (context, who) -> next.submit(context, who.visibility()));
        table.serve(PeerRoutes.MARKS, wallets(FROM_DISK), (context, who) -> marks.marks(context, who.visibility()));
    }

    private void accounts(ReadHandlers reads) {
        table.serve(
                PeerRoutes.TRANSACTION,
                wallets(FROM_DISK),
                (context, who) -> reads.transaction(context, who.visibility()));
        table.serve(PeerRoutes.NONCE, wallets(FROM_DISK), (context, who) -> reads.nonce(context, who.visibility()));
        table.serve(
                PeerRoutes.ACCOUNT,
                wallets(FROM_MEMORY),
                (context, who) -> who.visibility().shows(account(context))
                        ? reads.account(context)
                        : debts.requireShared(account(context), who.visibility())
                                .compose(done -> reads.account(context)));
        table.serve(PeerRoutes.HISTORY, wallets(FROM_DISK), (context, who) -> {
            who.visibility().require(account(context));
            return reads.history(context);
        });
        table.serve(PeerRoutes.STAKE, new Stakes(peer)::stake);
    }

    private Address account(RoutingContext context) {
        return Parameters.address(context, peer.spec().addressPrefix());
    }

    private void chain(ReadHandlers reads) {
        table.serve(PeerRoutes.NETWORK, wallets(FROM_MEMORY), (context, any) -> reads.network(attempts.epoch()));
        table.serve(PeerRoutes.HEAD, wallets(FROM_MEMORY), (context, any) -> reads.head());
        table.serve(PeerRoutes.NOTARISATIONS, wallets(FROM_DISK), (context, any) -> reads.notarisations(context));
        table.serve(PeerRoutes.STATUS, context -> reads.status());
        table.serve(PeerRoutes.PEERS, context -> reads.peers());
        table.serve(PeerRoutes.KNOWN_PEERS, reads::knownPeers);
        table.serve(PeerRoutes.DISCOVERY, context -> reads.discovery());
        table.serve(PeerRoutes.FINALITY, reads::finality);
        table.serve(PeerRoutes.BLOCKS, reads::blocks);
        table.serve(PeerRoutes.BLOCK, reads::block);
        table.serve(PeerRoutes.BRANCHES, reads::branches);
        table.serve(PeerRoutes.MEMPOOL, reads::mempool);
        table.serve(PeerRoutes.CERTIFICATE, context -> new CertificateRoute(peer).latest());
    }

    private void members(MemberRoutes members) {
        table.serve(PeerRoutes.MEMBERS, wallets(COSTLY), (context, who) -> {
            // A wallet of an earlier release asks for a proof of the balance of each listed member.
            boolean isComplete =
                    who.isOperator() || Parameters.words(context, "with").contains("books");
            return members.members(context)
                    .map(all -> all.with(all.members().stream()
                            .filter(member -> isComplete || who.visibility().shows(Address.of(member.key())))
                            .map(member -> shown(member, who))
                            .toList()));
        });
        table.serve(
                PeerRoutes.MEMBER,
                wallets(FROM_MEMORY),
                (context, who) -> members.member(context).map(member -> shown(member, who)));
        table.serve(
                PeerRoutes.FORECAST,
                Readers.unrestricted(FROM_MEMORY),
                (context, who) -> members.forecast(context).map(all -> who.isOperator() ? all : all.withoutPresence()));
    }

    private static MemberAnswer shown(MemberAnswer member, Requester who) {
        MemberAnswer shown = who.visibility().shows(Address.of(member.key())) ? member : member.withoutAmounts();
        return who.isOperator() ? shown : shown.withoutPresence();
    }

    private void proofs(ProofRoutes proofs, WalletClocks clocks) {
        table.serve(
                PeerRoutes.WALLETS,
                wallets(FROM_MEMORY),
                (context, who) -> who.isOperator() ? proofs.walletsForOperator() : proofs.wallets());
        table.serve(PeerRoutes.PROOF, wallets(FROM_MEMORY), (context, who) -> {
            Future<?> confirmed = who.isOperator() ? Future.succeededFuture() : clocks.confirm(context);
            return confirmed
                    .compose(done -> who.visibility().isRestricted()
                            ? debts.requireProvable(
                                    who.session().orElseThrow(ApiError.PRIVATE_DEBTS::rejection),
                                    proofs.accounts(context),
                                    Parameters.hashes(context, "marks", MarksAnswer.MARKS_MAX),
                                    context.queryParam("topic"),
                                    Parameters.tabs(context, "tabs", TabsAnswer.NAMED_MAX))
                            : Future.succeededFuture(true))
                    .compose(done -> proofs.proof(context, who.visibility()));
        });
    }

    /** A stream asks again and again what its session may see, and ends with it. */
    private static void follow(FinalStreams streams, RoutingContext context, Requester who) {
        if (who.isOperator()) {
            streams.open(context);
            return;
        }
        streams.addresses(context).forEach(who.visibility()::require);
        Optional<Visibility> withoutSession = Optional.of(who.visibility()).filter(all -> !all.isRestricted());
        streams.open(
                context,
                () -> who.session()
                        .map(LedgerRoutes::visibilityIfValid)
                        .orElseGet(() -> Future.succeededFuture(withoutSession)));
    }

    private static Future<Optional<Visibility>> visibilityIfValid(Requester.Session session) {
        return session.isValid()
                .compose(isValid ->
                        isValid ? session.visibility().map(Optional::of) : Future.succeededFuture(Optional.empty()));
    }
}
