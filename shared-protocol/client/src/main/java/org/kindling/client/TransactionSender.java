package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.internal.DirectRoute;
import org.kindling.client.internal.Doubts;
import org.kindling.client.internal.InFlight;
import org.kindling.client.internal.PeerReply;
import org.kindling.client.internal.Retries;
import org.kindling.client.payment.Outcome;
import org.kindling.protocol.ledger.PaymentReference;
import org.kindling.protocol.ledger.Transaction;

/**
 * Submits signed transactions, and the same bytes again if there is no verdict, which is safe.
 *
 * <p>Rationale: the peer may have accepted a transaction whose answer is lost. A user who sees only an error signs
 * another one, and pays twice.
 */
public final class TransactionSender {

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

    /** Whether a transaction is not made only because of its nonce, so that the next one will do. */
    public static boolean isOutOfTurn(IOException failure) {
        return PeerReply.reasonOf(failure) == PeerReply.Reason.OUT_OF_TURN;
    }

    /** Whether the refusal ends when a block includes some of the waiting transactions. */
    static boolean lacksRoom(IOException failure) {
        return PeerReply.reasonOf(failure) == PeerReply.Reason.NO_ROOM;
    }

    /** For a transaction without a second one for its reference. */
    static Receipt receipt(SubmitAnswer answer, Transaction transaction) {
        return new Receipt(answer, PaymentReference.within(transaction).map(text -> answer), Optional.empty());
    }

    /** Submits a transaction, which may replace a waiting one, then its reference, whose failure is in the receipt. */
    public Receipt send(SignedPayload payload) throws IOException {
        return send(payload, /* mayReplace= */ true);
    }

    /** As {@link #send(SignedPayload)} for what was just signed with the next nonce. It replaces nothing. */
    public Receipt sendNew(SignedPayload payload) throws IOException {
        return send(payload, /* mayReplace= */ false);
    }

    private Receipt send(SignedPayload payload, boolean mayReplace) throws IOException {
        if (payload.reference().isEmpty()) {
            return receipt(send(payload.transaction(), mayReplace), payload.transaction());
        }
        Transaction reference = payload.reference().get();
        requireCovered(payload.transaction(), reference);
        SubmitAnswer payment = send(payload.transaction(), mayReplace);
        try {
            return new Receipt(payment, Optional.of(send(reference, mayReplace)), Optional.empty());
        } catch (IOException e) {
            return new Receipt(payment, Optional.empty(), Optional.of(e));
        }
    }

    /** @throws OutcomeUnknownException if the peer may have accepted it; after any other failure it has not */
    public SubmitAnswer send(Transaction transaction) throws IOException {
        return send(transaction, /* mayReplace= */ true);
    }

    private SubmitAnswer send(Transaction transaction, boolean mayReplace) throws IOException {
        if (mayReplace && Doubts.include(transaction)) {
            return repeat(transaction);
        }
        Retries retries = new Retries(retryTimeout);
        while (true) {
            DirectRoute route = retries.read(this::route);
            if (mayReplace) {
                route.allowReplacing();
            }
            InFlight sent = route.begin(transaction);
            route.deliver(List.of(sent), retries::pause);
            if (!mayReplace) {
                Doubts.note(sent);
            }
            boolean isEarly = sent.isNotMade()
                    && (Retries.isTemporary(sent.failure()) || !mayReplace && lacksRoom(sent.failure()));
            if (!isEarly || !retries.pause()) {
                return answer(sent);
            }
        }
    }

    /**
     * Submits a transaction that may have been sent before. It replaces nothing.
     *
     * @throws ProblemException only if another transaction with its nonce is final
     * @throws OutcomeUnknownException after any other failure
     */
    public SubmitAnswer repeat(Transaction transaction) throws IOException {
        Retries retries = new Retries(retryTimeout);
        InFlight sent = InFlight.inDoubt(transaction);
        try {
            DirectRoute route = retries.read(this::route);
            while (!retries.read(() -> route.isSafeToRepeat(transaction))) {
                if (!retries.pause()) {
                    throw new IOException("another transaction waits with its nonce, or an earlier one is missing");
                }
            }
            route.deliver(List.of(sent), retries::pause);
        } catch (IOException e) {
            throw new OutcomeUnknownException(transaction, e);
        }
        return answer(sent);
    }

    /** What the final ledger says about a transaction now; unknown also if the peer does not answer. */
    public Outcome outcome(Transaction transaction) {
        try {
            return new Retries(retryTimeout).read(() -> new DirectRoute(peer, peer.network()).outcome(transaction));
        } catch (IOException unanswered) {
            return Outcome.UNKNOWN;
        }
    }

    private DirectRoute route() throws IOException {
        NetworkAnswer network = peer.network();
        return new DirectRoute(peer, network.epoch().isPresent() ? DirectRoute.forSubmitting(peer, network) : network);
    }

    private static SubmitAnswer answer(InFlight sent) throws IOException {
        return sent.acknowledgement()
                .orElseThrow(() -> sent.isNotMade()
                        ? sent.failure()
                        : new OutcomeUnknownException(sent.transaction(), sent.failure()));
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

    private static SubmitAnswer submit(PeerClient peer, Transaction transaction) throws IOException {
        SubmitAnswer answer = peer.submit(transaction);
        if (PeerReply.of(transaction.id(), answer) instanceof PeerReply.Failed failed) {
            throw failed.failure();
        }
        return answer;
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
