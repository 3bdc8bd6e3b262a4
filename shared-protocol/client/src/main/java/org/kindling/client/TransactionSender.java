package org.kindling.client;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/**
 * Submits signed transactions, and the same bytes again if there is no verdict, which is safe.
 *
 * <p>Rationale: the peer may have accepted a transaction whose answer is lost. A user who sees only an error signs
 * another one, and pays twice.
 */
public final class TransactionSender {
    /** Attempts for a transaction that may have been accepted, even if the time is over. */
    static final int ATTEMPTS_MIN = 3;

    /** Codes of answers that come before the verdict. */
    private static final Set<String> UNDECIDED =
            Set.of("undecided", "storage-failed", "stopped", "internal", ProblemException.UNKNOWN);

    private static final int HTTP_UNPROCESSABLE = 422;

    private final PeerClient peer;
    private final Duration retryTimeout;
    private final boolean waitsForRoom;

    /** Makes an attempt at one peer after the other, until one succeeds. */
    @FunctionalInterface
    public interface Peers {
        SubmitAnswer any(Attempt attempt) throws IOException;
    }

    /** Submits a transaction once. */
    @FunctionalInterface
    public interface Attempt {
        SubmitAnswer at(PeerClient peer) throws IOException;
    }

    /** @param retryTimeout how long to try again while the peer is busy or does not answer */
    public TransactionSender(PeerClient peer, Duration retryTimeout) {
        this(peer, retryTimeout, /* waitsForRoom= */ false);
    }

    private TransactionSender(PeerClient peer, Duration retryTimeout, boolean waitsForRoom) {
        this.peer = peer;
        this.retryTimeout = retryTimeout;
        this.waitsForRoom = waitsForRoom;
    }

    /** A sender that also tries again while the peer {@linkplain #lacksRoom lacks room}. */
    static TransactionSender waitingForRoom(PeerClient peer, Duration retryTimeout) {
        return new TransactionSender(peer, retryTimeout, /* waitsForRoom= */ true);
    }

    /** Whether the refusal ends when a block includes some of the waiting transactions. */
    static boolean lacksRoom(IOException failure) {
        return failure instanceof ProblemException problem
                && (problem.is(Fault.TOO_MANY_PENDING)
                        || problem.is(Fault.NONCE_TOO_FAR)
                        || problem.is(Fault.MEMPOOL_FULL));
    }

    /** For a transaction without a second one for its reference. */
    static Receipt receipt(SubmitAnswer answer, Transaction transaction) {
        return new Receipt(answer, PaymentReference.within(transaction).map(text -> answer), Optional.empty());
    }

    /** Submits a transaction, then its reference. A failure of the reference is in the receipt. */
    public Receipt send(SignedPayload payload) throws IOException {
        if (payload.reference().isEmpty()) {
            return receipt(send(payload.transaction()), payload.transaction());
        }
        Transaction reference = payload.reference().get();
        requireCovered(payload.transaction(), reference);
        SubmitAnswer payment = send(payload.transaction());
        try {
            return new Receipt(payment, Optional.of(send(reference)), Optional.empty());
        } catch (IOException e) {
            return new Receipt(payment, Optional.empty(), Optional.of(e));
        }
    }

    /** @throws OutcomeUnknownException if the peer may have accepted it; after any other failure it has not */
    public SubmitAnswer send(Transaction transaction) throws IOException {
        Retries retries = new Retries(retryTimeout);
        boolean mayBeAccepted = false;
        for (int attempt = 1; ; attempt++) {
            try {
                return submit(peer, transaction);
            } catch (IOException e) {
                boolean isEarly = waitsForRoom && lacksRoom(e);
                if (isVerdict(e) && !isEarly) {
                    throw e;
                }
                mayBeAccepted = mayBeAccepted || mayHaveTakenEffect(e);
                boolean isRepeated = ((isEarly || Retries.isTemporary(e)) && retries.pause())
                        || (mayBeAccepted && attempt < ATTEMPTS_MIN);
                if (!isRepeated) {
                    throw mayBeAccepted ? new OutcomeUnknownException(transaction, e) : e;
                }
            }
        }
    }

    /**
     * Submits through peers that are not trusted. Rationale: their refusal proves nothing, because one of them can
     * still pass the transaction on.
     *
     * @throws OutcomeUnknownException unless a peer has accepted it; its cause may be the refusal of a peer
     */
    public static SubmitAnswer send(Transaction transaction, Peers untrusted) throws OutcomeUnknownException {
        return send(transaction, untrusted, Duration.ZERO);
    }

    /** As {@link #send(Transaction, Peers)}, and tries again for this time while the peers have no room for it. */
    public static SubmitAnswer send(Transaction transaction, Peers untrusted, Duration timeout)
            throws OutcomeUnknownException {
        Retries retries = new Retries(timeout);
        while (true) {
            try {
                return untrusted.any(peer -> submit(peer, transaction));
            } catch (IOException e) {
                if (!lacksRoom(e) || !retries.pause()) {
                    throw new OutcomeUnknownException(transaction, e);
                }
            }
        }
    }

    static SubmitAnswer submit(PeerClient peer, Transaction transaction) throws IOException {
        return checked(peer.submit(transaction), transaction);
    }

    static SubmitAnswer checked(SubmitAnswer answer, Transaction transaction) throws UnreachableException {
        if (!answer.id().equals(transaction.id())) {
            throw new UnreachableException("the peer answers with another id", /* isUnsent= */ false, null);
        }
        return answer;
    }

    /** A waiting rival is no verdict on an earlier attempt: a block may still include either transaction. */
    static boolean isVerdict(IOException failure) {
        return failure instanceof ProblemException problem
                && problem.status() == HTTP_UNPROCESSABLE
                && !problem.is(Fault.CONFLICTING_TRANSACTION);
    }

    static boolean mayHaveTakenEffect(IOException failure) {
        if (failure instanceof ProblemException problem) {
            return problem.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR && UNDECIDED.contains(problem.code());
        }
        return failure instanceof UnreachableException unanswered && !unanswered.isUnsent();
    }

    /**
     * Rationale: the peer would accept the payment of a whole balance, and then refuse its reference. A payment that is
     * in a block already costs nothing when it is submitted again.
     */
    private void requireCovered(Transaction payment, Transaction reference) throws IOException {
        AccountAnswer account = new Retries(retryTimeout).read(() -> peer.account(payment.sender()));
        long cost = payment.cost().units() + reference.cost().units();
        if (account.balance() < cost && account.nonce() <= payment.body().nonce()) {
            throw new RefusedException(
                    RefusedException.Reason.BALANCE_TOO_LOW,
                    "the payment and its reference cost " + cost + " units, the wallet has " + account.balance()
                            + "; nothing was sent");
        }
    }
}
