package org.kindling.client.internal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.books.MarksAnswer;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.payment.IdReusedException;
import org.kindling.client.payment.Outcome;
import org.kindling.client.payment.Paid;
import org.kindling.client.payment.PaymentUnknownException;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.MarkUse;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Transaction;

/** One call that pays with an id. Decides by what the ledger says of its mark, without clock or socket. */
final class IdPayment {

    final Payload.Booking terms;
    final Hash mark;
    final CompletableFuture<Paid> result = new CompletableFuture<>() {
        // It may have been paid already.
        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            return false;
        }
    };

    private final String id;
    /** Its transactions that a peer may have. */
    private final List<Hash> sent = new ArrayList<>(1);

    private MarksAnswer.State state = MarksAnswer.State.UNKNOWN;
    private Optional<IOException> obstacle = Optional.empty();
    private Optional<Hash> waiting = Optional.empty();
    private int refusals;
    private @Nullable Paid receipt;
    private @Nullable IOException failure;

    IdPayment(PaymentId id, Payload.Booking booking) {
        this.id = id.text();
        this.mark = id.mark();
        Check.argument(booking.once().orElse(mark).equals(mark), "a booking that has a mark takes no id");
        this.terms = booking.onlyOnce(mark);
    }

    void seen(Address account, MarksAnswer.Entry entry) throws UnreachableException {
        state = entry.state();
        waiting = entry.id().or(() -> waiting);
        if (state == MarksAnswer.State.FINAL) {
            Optional<Transaction> first = IdAccount.transaction(entry);
            Optional<Hash> transaction = first.map(Transaction::id);
            if (first.isEmpty()
                    || MarkUse.paidBy(first.get().body(), account, mark)
                            .orElseThrow(() -> new UnreachableException(
                                    "the peer names the receipt of another payment", /* isUnsent= */ false, null))
                            .equals(terms)) {
                receipt = new Paid(
                        id, transaction, transaction.filter(sent::contains).isEmpty());
            } else {
                failure = new IdReusedException(id, transaction.orElseThrow());
            }
        } else if (state != MarksAnswer.State.UNUSED) {
            refusals = 0;
            obstacle = Optional.empty();
        } else if (refusals >= SendRoute.REQUESTS_MIN) {
            // Only now, because the same payment by another program may have taken the funds.
            failure = sent.isEmpty() ? obstacle.orElseThrow() : new PaymentUnknownException(id, obstacle.orElseThrow());
        }
    }

    /** The latest transactions that a peer may have had for it, and has no longer. */
    Stream<Hash> lost(int most) {
        return isUnused()
                ? Stream.concat(waiting.stream(), sent.stream().skip(Math.max(0, sent.size() - most)))
                : Stream.empty();
    }

    /** Sending it again would undo the owner's cancellation. */
    void endIfCancelled(List<Hash> cancelled) {
        if (lost(sent.size()).anyMatch(cancelled::contains)) {
            failure = PaymentUnknownException.cancelled(id);
        }
    }

    void sent(IdAccount.Sent outcome) {
        outcome.transaction().ifPresent(sent::add);

        obstacle = outcome.failure();
        if (obstacle.filter(InFlight::isCancellation).isPresent()) {
            failure = PaymentUnknownException.cancelled(id);
        }
        refusals = obstacle.filter(IdPayment::isRefusal).isPresent() ? refusals + 1 : 0;
        if (refusals > 0
                && obstacle.orElseThrow() instanceof ProblemException refusal
                && refusal.problem().attempt().isPresent()) {
            // That is certainly the word of the peer.
            refusals = SendRoute.REQUESTS_MIN;
        }
    }

    private static boolean isRefusal(IOException failure) {
        return failure instanceof ProblemException problem
                ? (PeerReply.reasonOf(problem) == PeerReply.Reason.REFUSED
                                || problem.fault().equals("token"))
                        && !problem.is(Fault.ALREADY_BOOKED)
                : failure instanceof Outcome.Stated;
    }

    void refuse(IOException why) {
        failure = why;
    }

    /** @param trouble of the whole queue */
    void giveUp(Optional<Throwable> trouble) {
        failure = new PaymentUnknownException(
                id, trouble.or(() -> obstacle).orElseGet(() -> new IOException("it is not final in time")));
    }

    boolean isUntried() {
        return state == MarksAnswer.State.UNKNOWN && sent.isEmpty() && obstacle.isEmpty();
    }

    boolean isUnused() {
        return !hasEnded() && state == MarksAnswer.State.UNUSED;
    }

    /** Whether a transaction of it may be void, and so leave a gap. */
    boolean hasLostARace() {
        return hasEnded() && sent.size() > (receipt == null || receipt.isRepetition() ? 0 : 1);
    }

    boolean hasEnded() {
        return receipt != null || failure != null;
    }

    void publish() {
        if (failure != null) {
            result.completeExceptionally(failure);
        } else {
            result.complete(receipt);
        }
    }
}
