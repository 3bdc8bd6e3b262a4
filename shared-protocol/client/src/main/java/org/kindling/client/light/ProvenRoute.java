package org.kindling.client.light;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.stream.IntStream;
import org.kindling.api.books.MarksAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerClient;
import org.kindling.client.RefusedException;
import org.kindling.client.SigningTerms;
import org.kindling.client.TransactionSigner;
import org.kindling.client.internal.DirectRoute;
import org.kindling.client.internal.Doubts;
import org.kindling.client.internal.IdAccount;
import org.kindling.client.internal.InFlight;
import org.kindling.client.internal.PeerReply;
import org.kindling.client.internal.Retries;
import org.kindling.client.internal.SendRoute;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.proof.Charter;
import org.kindling.protocol.proof.Inclusion;
import org.kindling.protocol.proof.LedgerProof;
import org.kindling.protocol.proof.ProofRefused;

/** Signs and sends through public listeners. Their refusals prove nothing, so only a proven rival refutes a payment. */
final class ProvenRoute implements SendRoute, IdAccount {
    /** Rationale: the fee needs no limit, because it is checked against the charter. */
    private static final SigningTerms TERMS = SigningTerms.STANDARD.withFeeMax(Amount.MAX_UNITS);
    /** Up to this much is taken off a validity, so that equal payments of two programs are two transactions. */
    private static final long SCATTER_MILLIS = 3_600_000;
    /** Of the transactions of one request, before its last one; a listener takes 128 KiB of Base64. */
    private static final int REQUEST_BYTES_MAX = 16 << 10;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final VerifiedClient client;
    private final PublicPeers peers;
    private final Wallet wallet;
    private final Map<PeerClient, NetworkAnswer> networks = Collections.synchronizedMap(new WeakHashMap<>());
    private final RecentTransactions recent = new RecentTransactions(System::currentTimeMillis);

    /** Payments with ids in the next request; a refusal wastes those behind it. */
    private volatile int window = Integer.MAX_VALUE;

    ProvenRoute(VerifiedClient client, PublicPeers peers, Wallet wallet) {
        this.client = client;
        this.peers = peers;
        this.wallet = wallet;
    }

    /** Signs again whenever another transaction has won the nonce. */
    Hash sendNew(Payload payload) throws IOException {
        return wallet.exclusively(() -> {
            Retries retries = new Retries(timeout());
            while (true) {
                InFlight sent = InFlight.inDoubt(peers.any(timeout(), peer -> TERMS.sign(next(peer), payload)));
                deliver(List.of(sent), retries::pause);
                Doubts.note(sent);
                if (!sent.isNotMade() || InFlight.isCancellation(sent.failure()) || !retries.pause()) {
                    return acknowledged(sent);
                }
            }
        });
    }

    void repeat(Transaction transaction) throws IOException {
        InFlight sent = InFlight.inDoubt(transaction);
        deliver(List.of(sent), new Retries(timeout())::pause);
        acknowledged(sent);
    }

    private Hash acknowledged(InFlight sent) throws IOException {
        if (sent.isInDoubt()) {
            peers.moveOn();
            throw new OutcomeUnknownException(sent.transaction(), sent.failure());
        }
        return sent.acknowledgement().orElseThrow(sent::failure).id();
    }

    /** Notes that a peer has acknowledged this in a request that began then. */
    void remember(Transaction transaction, long offeredMillis) {
        if (transaction.sender().equals(wallet.address())) {
            recent.add(transaction, offeredMillis);
        }
    }

    private TransactionSigner next(PeerClient peer) throws IOException, ProofRefused {
        TransactionSigner next = nextByWord(peer);
        DirectRoute direct = through(peer);
        boolean hasLagged = recent.handOver(
                next.nonce(),
                lacking -> direct.submit(List.of(InFlight.inDoubt(lacking))).get(0));
        return hasLagged ? nextByWord(peer) : next;
    }

    private TransactionSigner nextByWord(PeerClient peer) throws IOException, ProofRefused {
        NetworkAnswer network = peer.network();
        Charter charter = client.charter();
        if (!network.id().equals(charter.network())
                || network.feePerKibMin() != charter.rules().feePerKibMin().units()) {
            throw new ProofRefused(ProofRefused.Reason.OTHER_NETWORK);
        }
        networks.put(peer, network);
        // At a peer that always lets a transaction replace another, an earlier expiry would do that.
        boolean isScattered = network.epoch().isPresent() || Feature.BOOKS.isIn(network.versionOfRules());
        TransactionSigner next = TERMS.withValidity(
                        TERMS.validFor().minusMillis(isScattered ? RANDOM.nextLong(SCATTER_MILLIS) : 0))
                .next(peer, network, wallet);
        // Released programs get this exception here, and no RefusedException.
        Check.argument(
                !next.needsOthers() || wallet.address().equals(Address.of(wallet.publicKey())),
                "this key cannot sign that for the account alone");
        return next;
    }

    private DirectRoute through(PeerClient peer) throws IOException {
        NetworkAnswer network = networks.get(peer);
        return new DirectRoute(peer, network == null ? peer.network() : network);
    }

    /** It stays with a peer that knows a rival. Rationale: one that does not would let this replace the rival. */
    @Override
    public List<PeerReply> submit(List<InFlight> transactions) {
        List<PeerReply> replies = new ArrayList<>();
        try {
            return peers.any(Duration.ZERO, peer -> {
                long offeredMillis = System.currentTimeMillis();
                List<PeerReply> these = through(peer).submit(transactions);
                // Payments with ids that share a request are signed again if they are lost.
                if (these.size() == 1 && these.get(0) instanceof PeerReply.Acknowledged) {
                    remember(transactions.get(0).transaction(), offeredMillis);
                }
                if (these.get(0) instanceof PeerReply.Failed failed
                        && failed.reason() != PeerReply.Reason.OUT_OF_TURN) {
                    if (failed.reason() != PeerReply.Reason.UNKNOWN) {
                        replies.clear();
                        replies.addAll(these);
                    }
                    throw failed.failure();
                }
                return these;
            });
        } catch (IOException e) {
            return replies.isEmpty() ? Collections.nCopies(transactions.size(), PeerReply.unknown(e)) : replies;
        }
    }

    @Override
    public Optional<NonceUser> finalUser(Transaction transaction) throws IOException {
        TransactionBody own = transaction.body();
        return peers.any(Duration.ZERO, peer -> {
            Optional<NonceUser> claimed = through(peer).finalUser(transaction);
            return claimed.isEmpty()
                    ? claimed
                    : client.prove(peer, List.of(), List.of(claimed.get().id())).transactions().stream()
                            .map(Inclusion::body)
                            .filter(user -> user.network().equals(own.network())
                                    && user.sender().equals(own.sender())
                                    && user.nonce() == own.nonce())
                            .findFirst()
                            .map(user -> new NonceUser(
                                    user.id(),
                                    !user.isFailure() && user.payload().equals(new Payload.Notarisation(own.id()))));
        });
    }

    @Override
    public Address address() {
        return wallet.address();
    }

    @Override
    public Duration timeout() {
        return VerifiedClient.TIMEOUT;
    }

    @Override
    public Optional<IOException> obstacle() throws IOException {
        try {
            return peers.any(Duration.ZERO, peer -> {
                Optional<IOException> obstacle = RefusedException.ofPaymentIds(peer.network());
                if (obstacle.isPresent()) {
                    throw obstacle.get();
                }
                return obstacle;
            });
        } catch (RefusedException byAll) {
            return Optional.of(byAll);
        }
    }

    @Override
    public MarksAnswer marks(List<Hash> marks) throws IOException {
        return peers.any(Duration.ZERO, peer -> {
            MarksAnswer answer =
                    IdAccount.ask(peer, address().text(client.charter().rules().addressPrefix()), marks);
            List<Hash> receipts = new ArrayList<>();
            List<Hash> inherited = new ArrayList<>();
            for (MarksAnswer.Entry entry : answer.marks()) {
                if (entry.state() == MarksAnswer.State.FINAL) {
                    IdAccount.transaction(entry)
                            .ifPresentOrElse(paid -> receipts.add(paid.id()), () -> inherited.add(entry.mark()));
                }
            }
            for (int from = 0; from < receipts.size(); from += LedgerProof.TRANSACTIONS_MAX) {
                List<Hash> some =
                        receipts.subList(from, Math.min(receipts.size(), from + LedgerProof.TRANSACTIONS_MAX));
                if (!client.prove(peer, List.of(), some).transactions().stream()
                        .map(proven -> proven.body().id())
                        .toList()
                        .containsAll(some)) {
                    throw new ProofRefused(ProofRefused.Reason.INCOMPLETE);
                }
            }
            for (Hash mark : inherited) {
                client.proveInherited(peer, mark);
            }
            return answer;
        });
    }

    @Override
    public List<Hash> cancelled(List<Hash> sent) throws IOException {
        return peers.any(
                Duration.ZERO,
                peer -> IdAccount.askCancelled(
                        peer, address().text(client.charter().rules().addressPrefix()), sent));
    }

    @Override
    public List<Sent> send(List<Payload> payments) {
        try {
            return wallet.exclusively(() -> {
                TransactionSigner next = peers.any(Duration.ZERO, this::next);
                List<InFlight> sent = new ArrayList<>();
                for (int bytes = 0;
                        sent.size() < Math.min(window, payments.size()) && bytes < REQUEST_BYTES_MAX;
                        next = next.follower(next)) {
                    Transaction transaction = TERMS.sign(next, payments.get(sent.size()));
                    sent.add(InFlight.inDoubt(transaction));
                    bytes += transaction.sizeBytes();
                }
                List<PeerReply> replies = submit(sent);
                int accepted = (int) replies.stream()
                        .filter(PeerReply.Acknowledged.class::isInstance)
                        .count();
                window = accepted < sent.size() ? accepted + 1 : Math.max(window, 2 * accepted);
                return IntStream.range(0, sent.size())
                        .mapToObj(i -> new Sent(
                                Optional.of(sent.get(i).transaction().id()),
                                replies.get(i) instanceof PeerReply.Failed failed
                                        ? Optional.of(failed.failure())
                                        : Optional.empty()))
                        .toList();
            });
        } catch (IOException e) {
            return List.of(new Sent(Optional.empty(), Optional.of(e)));
        }
    }

    @Override
    public void fill(long nonce) throws IOException {
        wallet.exclusively(() -> submit(List.of(InFlight.inDoubt(TERMS.sign(
                peers.any(Duration.ZERO, this::next).withNonce(nonce), new Payload.Notarisation(Hash.ZERO))))));
    }
}
