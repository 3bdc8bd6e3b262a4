package org.kindling.localnet.load;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.api.problem.ProblemDetails;
import org.kindling.localnet.LocalPeer;
import org.kindling.peer.lab.compare.Comparison;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Transaction;

/**
 * The answer of a peer to a payment.
 *
 * @param detail why it was not accepted
 */
public record Acceptance(Kind kind, String detail) {
    static final Acceptance ACCEPTED = new Acceptance(Kind.ACCEPTED, "");

    private static final int UNAVAILABLE = 503;
    private static final Set<Fault> NO_ROOM =
            Set.of(Fault.TOO_MANY_PENDING, Fault.MEMPOOL_FULL, Fault.NONCE_TOO_FAR, Fault.NONCE_GAP);

    /** What became of the payment. */
    public enum Kind {
        ACCEPTED,
        /** Refused because of overload. */
        BUSY,
        /** Not answered, or the peer has no room for it yet. */
        LATER,
        /** A block has this payment, or another one with its nonce. */
        NONCE_USED,
        REFUSED
    }

    public boolean isAccepted() {
        return kind == Kind.ACCEPTED;
    }

    /** Submits the payments in one request, and returns an answer for each. */
    public static List<Acceptance> of(LocalPeer peer, List<Transaction> payments) {
        try {
            return peer.api().submitAll(payments).stream()
                    .map(result -> result instanceof SubmitResult.Refused refused ? of(refused.problem()) : ACCEPTED)
                    .toList();
        } catch (IOException unanswered) {
            return Collections.nCopies(
                    payments.size(), new Acceptance(Kind.LATER, String.valueOf(unanswered.getMessage())));
        }
    }

    private static Acceptance of(ProblemDetails problem) {
        Predicate<Fault> isNamed = fault -> problem.fault().equals(Optional.of(fault.slug()));
        Kind kind = Kind.REFUSED;
        if (Comparison.BUSY.stream().anyMatch(isNamed)) {
            kind = Kind.BUSY;
        } else if (problem.status() == UNAVAILABLE || NO_ROOM.stream().anyMatch(isNamed)) {
            kind = Kind.LATER;
        } else if (isNamed.test(Fault.NONCE_USED)) {
            kind = Kind.NONCE_USED;
        }
        return new Acceptance(kind, problem.detail());
    }
}
