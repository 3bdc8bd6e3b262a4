package org.kindling.peer.core.consensus.finality;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.TwoVotes;

/** Result of counting a vote. */
public sealed interface VoteResult {
    /** The vote was counted before. */
    record AlreadyKnown() implements VoteResult {}

    /** The vote is ignored. */
    record PassedOver(Reason reason) implements VoteResult {}

    /** Reason for ignoring a vote. */
    enum Reason {
        /** The vote belongs to another network or rule branch. */
        NOT_OURS,
        /** The slot of the target has no checkpoint. */
        NO_CHECKPOINT,
        /** The signer may not vote for the target. */
        NO_VALIDATOR,
        /** The slot of the target is in the future. */
        TOO_EARLY,
        /** Votes for the slot of the target are no longer kept. */
        TOO_LATE,
        /** Two other votes of this validator for this slot are known and prove its guilt. */
        ONE_TOO_MANY
    }

    /**
     * The vote is counted.
     *
     * @param complete the certificate, if this vote completes a supermajority
     * @param guilt proofs of guilt with earlier votes. Rationale: votes of a guilty validator still count, so that the
     *     result does not depend on the order of arrival
     */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    record Taken(Optional<Certificate> complete, List<TwoVotes> guilt) implements VoteResult {
        public Taken {
            guilt = List.copyOf(guilt);
        }
    }
}
