package org.kindling.client.internal;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.ledger.TransactionSummary;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.RouteClient;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Transaction;

/** The way to the ledger through one peer of any release, by its word. */
public final class DirectRoute implements SendRoute {
    /** Without validators, peers too take a block for final below so many others. */
    private static final int FINAL_DEPTH = 64;

    private static final int HISTORY_LINES = 100;
    private static final int HISTORY_PAGES_MAX = 200;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final RouteClient peer;
    private final NetworkAnswer network;
    private final SharedRequests requests;
    private final AtomicLong attempts = new AtomicLong(RANDOM.nextLong());
    private volatile boolean mayReplace;

    public DirectRoute(RouteClient peer, NetworkAnswer network, SharedRequests requests) {
        this.peer = peer;
        this.network = network;
        this.requests = requests;
    }

    public DirectRoute(RouteClient peer, NetworkAnswer network) {
        this(peer, network, new SharedRequests(peer));
    }

    /**
     * Asks for the network, and lets the peer check the token. Rationale: once a transaction has left, a 401 may be
     * that of a gateway which has passed it on.
     *
     * @param earlier the last answer of this peer
     */
    public static NetworkAnswer forSubmitting(RouteClient peer, NetworkAnswer earlier) throws IOException {
        return peer.call(earlier.epoch().isPresent() ? PeerRoutes.networkForSubmitting() : PeerRoutes.NETWORK.at());
    }

    /** From now on a transaction may replace a waiting one, or leave a gap. */
    public void allowReplacing() {
        mayReplace = true;
    }

    /** Also true once the peer has turned out to be too old to prevent that. */
    public boolean mayReplace() {
        return mayReplace;
    }

    /** For a transaction that no peer has. */
    public InFlight begin(Transaction transaction) {
        return InFlight.forTrustedPeer(
                transaction,
                network.epoch().map(epoch -> epoch + HexFormat.of().toHexDigits(attempts.incrementAndGet())));
    }

    @Override
    public List<PeerReply> submit(List<InFlight> transactions) {
        if (!mayReplace) {
            List<PeerReply> replies = requests.submit(transactions);
            if (!lacksRoute(replies.get(0))) {
                return replies;
            }
            mayReplace = true;
        }
        List<PeerReply> replies = new ArrayList<>();
        for (InFlight each : transactions) {
            replies.add(
                    replies.isEmpty() || replies.getLast() instanceof PeerReply.Acknowledged
                            ? submitAlone(each)
                            : PeerReply.unknown(new UnreachableException(
                                    "the peer has not taken an earlier transaction of this wallet",
                                    /* isUnsent= */ true,
                                    null)));
        }
        return replies;
    }

    /** False if this peer may be too old to prevent a replacement, and a waiting transaction may have the nonce. */
    public boolean isSafeToRepeat(Transaction transaction) throws IOException {
        if (network.epoch().isPresent()) {
            return true;
        }
        long nonce = transaction.body().nonce();
        AccountAnswer account =
                peer.call(PeerRoutes.ACCOUNT.at(transaction.sender().text(network.addressPrefix())));
        return nonce < account.nonce()
                || nonce == account.nextNonce()
                || peer.find(PeerRoutes.TRANSACTION.at(transaction.id().hex()))
                        .filter(known -> known.drop().isEmpty())
                        .isPresent();
    }

    private boolean lacksRoute(PeerReply reply) {
        return network.epoch().isEmpty()
                && !Feature.BOOKS.isIn(network.versionOfRules())
                && reply instanceof PeerReply.Failed failed
                && failed.failure() instanceof ProblemException problem
                && problem.isOfKindling()
                && (problem.status() == HttpURLConnection.HTTP_NOT_FOUND
                        || problem.status() == HttpURLConnection.HTTP_BAD_METHOD);
    }

    private PeerReply submitAlone(InFlight one) {
        try {
            return PeerReply.of(one.transaction().id(), peer.call(PeerRoutes.SUBMIT.at(), one.request()));
        } catch (IOException e) {
            return new PeerReply.Failed(PeerReply.reasonOf(e), e);
        }
    }

    /** The nonces of a fork say nothing about a transaction of the network before it. */
    @Override
    public Optional<NonceUser> finalUser(Transaction transaction) throws IOException {
        if (!transaction.body().network().equals(network.id())) {
            return Optional.empty();
        }
        return user(
                        transaction.sender().text(network.addressPrefix()),
                        transaction.body().nonce())
                .filter(user -> user.status() == Confirmation.FINAL
                        || user.inclusion()
                                .filter(block -> block.backing().isEmpty() && block.depth() > FINAL_DEPTH)
                                .isPresent())
                .flatMap(TransactionAnswer::transaction)
                // With the expiry 0, the ledger has written it for a transaction that failed.
                .map(user -> new NonceUser(
                        user.id(),
                        user.expiry() != 0
                                && user.payload().equals(new PayloadSummary.Notarisation(transaction.id()))));
    }

    /** The transaction in a block that has used this nonce. */
    public Optional<TransactionAnswer> user(String sender, long nonce) throws IOException {
        Optional<TransactionAnswer> found = network.epoch().isPresent()
                ? peer.find(PeerRoutes.NONCE.at(sender, Long.toString(nonce)))
                : inHistory(sender, nonce);
        return found.filter(user -> nonceOf(user, sender).equals(Optional.of(nonce)));
    }

    private static Optional<Long> nonceOf(TransactionAnswer answer, String sender) {
        return answer.transaction()
                .filter(summary -> summary.sender().equals(sender))
                .map(TransactionSummary::nonce);
    }

    /** For peers of earlier releases. Each later nonce has a line, so that many lines can be skipped. */
    private Optional<TransactionAnswer> inHistory(String sender, long nonce) throws IOException {
        long later = peer.call(PeerRoutes.ACCOUNT.at(sender)).nonce() - nonce - 1;
        ApiRoute.Target<Void, HistoryAnswer> newest =
                PeerRoutes.HISTORY.at(sender).with("count", HISTORY_LINES);
        Optional<ApiRoute.Target<Void, HistoryAnswer>> next = later < 0 ? Optional.empty() : Optional.of(newest);
        for (int pages = 0; next.isPresent() && pages < HISTORY_PAGES_MAX; pages++) {
            HistoryAnswer page = peer.call(next.get());
            for (HistoryAnswer.Line line : page.lines()) {
                boolean mayBeOwn = line.kind() == HistoryAnswer.Kind.TRANSACTION
                        && (line.sent() > 0 || line.from().isEmpty());
                if (mayBeOwn && later-- <= 0) {
                    TransactionAnswer found =
                            peer.call(PeerRoutes.TRANSACTION.at(line.id().hex()));
                    later = nonceOf(found, sender).orElse(nonce + 1) - nonce - 1;
                    if (later < 0) {
                        return Optional.of(found);
                    }
                }
            }
            next = page.next().map(before -> newest.with("before", before));
        }
        return Optional.empty();
    }
}
