package org.kindling.client.internal;

import java.io.IOException;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.crypto.Hash;

/** What one request has brought for one transaction. JavaScript reads the same recorded cases. */
public sealed interface PeerReply {
    /** The peer has named the id of the transaction. */
    record Acknowledged(SubmitAnswer answer) implements PeerReply {}

    /** Anything else. By itself it never proves that the transaction is not made. */
    record Failed(Reason reason, IOException failure) implements PeerReply {}

    /** What a failure claims. */
    enum Reason {
        NO_ROOM,
        OUT_OF_TURN,
        REFUSED,
        UNKNOWN
    }

    /** For a request that has failed as a whole. */
    static PeerReply unknown(IOException failure) {
        return new Failed(Reason.UNKNOWN, failure);
    }

    static PeerReply of(Hash transaction, SubmitResult result) {
        if (result instanceof SubmitResult.Refused refused) {
            ProblemException problem = ProblemException.of(refused.problem());
            return new Failed(reasonOf(problem), problem);
        }
        return of(transaction, ((SubmitResult.Accepted) result).answer());
    }

    static PeerReply of(Hash transaction, SubmitAnswer answer) {
        return answer.id().equals(transaction)
                ? new Acknowledged(answer)
                : unknown(new UnreachableException("the peer answers with another id", /* isUnsent= */ false, null));
    }

    static Reason reasonOf(IOException failure) {
        if (!(failure instanceof ProblemException problem) || !problem.isOfKindling()) {
            return Reason.UNKNOWN;
        }
        return switch (problem.status() + " " + problem.fault()) {
            case "422 too-many-pending",
                    "422 nonce-too-far",
                    "422 mempool-full",
                    "503 too-fast",
                    "503 too-many-unsettled" -> Reason.NO_ROOM;
            case "409 not-next", "422 nonce-used", "422 nonce-gap", "422 conflicting-transaction" ->
                InFlight.isCancellation(failure) ? Reason.REFUSED : Reason.OUT_OF_TURN;
            default -> problem.status() == 422 || problem.status() == 403 ? Reason.REFUSED : Reason.UNKNOWN;
        };
    }
}
