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
    private static final int ATTEMPTS_MIN = 3;

    /** Codes of answers that come before the verdict. */
    private static final Set<String> UNDECIDED =
            Set.of("undecided", "storage-failed", "stopped", "internal", ProblemException.UNKNOWN);

    private static final int HTTP_UNPROCESSABLE = 422;

    private final PeerClient peer;
    private final Duration retryTimeout;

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
        this.peer = peer;
        this.retryTimeout = retryTimeout;
    }

    /** Submits a transaction, then its reference. A failure of the reference is in the receipt. */
    public Receipt send(SignedPayload payload) throws IOException {
        if (payload.reference().isEmpty()) {
            SubmitAnswer answer = send(payload.transaction());
            return new Receipt(
                    answer, PaymentReference.within(payload.transaction()).map(text -> answer), Optional.empty());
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
                if (isVerdict(e)) {
                    throw e;
                }
                mayBeAccepted = mayBeAccepted || mayHaveTakenEffect(e);
                boolean isRepeated =
                        (Retries.isTemporary(e) && retries.pause()) || (mayBeAccepted && attempt < ATTEMPTS_MIN);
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
        try {
            return untrusted.any(peer -> submit(peer, transaction));
        } catch (IOException e) {
            throw new OutcomeUnknownException(transaction, e);
        }
    }

    private static SubmitAnswer submit(PeerClient peer, Transaction transaction) throws IOException {
        SubmitAnswer answer = peer.submit(transaction);
        if (!answer.id().equals(transaction.id())) {
            throw new UnreachableException("the peer answers with another id", /* isUnsent= */ false, null);
        }
        return answer;
    }

    /** A waiting rival is no verdict on an earlier attempt: a block may still include either transaction. */
    private static boolean isVerdict(IOException failure) {
        return failure instanceof ProblemException problem
                && problem.status() == HTTP_UNPROCESSABLE
                && !problem.is(Fault.CONFLICTING_TRANSACTION);
    }

    private static boolean mayHaveTakenEffect(IOException failure) {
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
