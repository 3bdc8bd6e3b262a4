package org.kindling.client.internal;

import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.proof.JournalPage;

/**
 * What is known about one signed transaction: it is acknowledged, certainly not made, or in doubt. Decides by the
 * replies alone, without clock or socket; see decision 53.
 */
public final class InFlight {
    /** Codes that a peer gives without a verdict. */
    private static final Set<String> UNDECIDED = Set.of("undecided", "storage-failed", "stopped", "internal");

    private static final String CANCELLED = "cancelled";

    private final Transaction transaction;
    private Optional<String> attempt;
    private final boolean takesWord;
    private boolean mayBeTaken;
    private Optional<SubmitAnswer> acknowledgement = Optional.empty();
    private boolean isNotMade;
    private PeerReply.@Nullable Failed last;

    private InFlight(Transaction transaction, Optional<String> attempt, boolean takesWord, boolean mayBeTaken) {
        this.transaction = transaction;
        this.attempt = attempt;
        this.takesWord = takesWord;
        this.mayBeTaken = mayBeTaken;
    }

    /** @param attempt empty for a peer of an earlier release, whose refusal of the only request must do */
    public static InFlight forTrustedPeer(Transaction transaction, Optional<String> attempt) {
        return JournalPage.isIrrefutable(transaction)
                ? inDoubt(transaction)
                : new InFlight(transaction, attempt, /* takesWord= */ attempt.isEmpty(), /* mayBeTaken= */ false);
    }

    /** One that was sent before, or goes to peers that are not trusted: only the ledger can refute it. */
    public static InFlight inDoubt(Transaction transaction) {
        return new InFlight(transaction, Optional.empty(), /* takesWord= */ false, /* mayBeTaken= */ true);
    }

    void replied(PeerReply reply) {
        if (reply instanceof PeerReply.Acknowledged acknowledged) {
            acknowledgement = Optional.of(acknowledged.answer());
            return;
        }
        last = (PeerReply.Failed) reply;
        if (last.failure() instanceof ProblemException problem && problem.isOfKindling()) {
            boolean isUndecided = UNDECIDED.contains(problem.code());
            isNotMade = attempt.isPresent()
                    ? attempt.equals(problem.problem().attempt())
                    : takesWord && !mayBeTaken && !isUndecided;
            // The peer would answer this attempt alike for ever. Without it, no refusal counts any more.
            if (problem.code().equals("other-epoch")
                    || isUndecided && !problem.code().equals("undecided")) {
                attempt = Optional.empty();
            }
        } else {
            isNotMade = !mayBeTaken && last.failure() instanceof UnreachableException failure && failure.isUnsent();
        }
        mayBeTaken = true;
    }

    /** @param user the final transaction that has its nonce */
    void nonceUsedBy(SendRoute.NonceUser user) {
        if (user.id().equals(transaction.id())) {
            acknowledgement = Optional.of(new SubmitAnswer(user.id(), SubmitAnswer.Level.KNOWN));
            return;
        }
        if (JournalPage.isIrrefutable(transaction)) {
            last = new PeerReply.Failed(
                    PeerReply.Reason.REFUSED,
                    ProblemException.of(
                            Fault.NONCE_USED, "the checked child shows another transaction with this nonce"));
            return;
        }
        String notMade = "transaction " + transaction.id().hex() + " is not made: ";
        String rival = user.id().hex();
        ProblemException failure = user.cancels()
                ? ProblemException.of(Fault.NONCE_USED, CANCELLED, notMade + "it was cancelled by " + rival)
                : ProblemException.of(Fault.NONCE_USED, notMade + "its nonce was used by " + rival);
        isNotMade = true;
        last = new PeerReply.Failed(PeerReply.reasonOf(failure), failure);
    }

    /** Whether signing again would undo what the owner has done. */
    public static boolean isCancellation(IOException failure) {
        return failure instanceof ProblemException problem && problem.code().equals(CANCELLED);
    }

    SubmitRequest request() {
        return new SubmitRequest(SubmitRequest.of(transaction).transaction(), attempt);
    }

    public Transaction transaction() {
        return transaction;
    }

    public Optional<SubmitAnswer> acknowledgement() {
        return acknowledgement;
    }

    /** Only then may its payload be signed with another nonce. */
    public boolean isNotMade() {
        return isNotMade;
    }

    public boolean isInDoubt() {
        return acknowledgement.isEmpty() && !isNotMade;
    }

    /** Whether a refusal could still count. */
    public boolean canBeRefused() {
        return attempt.isPresent() || takesWord;
    }

    /** Why it is not acknowledged. */
    public IOException failure() {
        return Objects.requireNonNull(last).failure();
    }

    PeerReply.Reason reason() {
        return Objects.requireNonNull(last).reason();
    }
}
