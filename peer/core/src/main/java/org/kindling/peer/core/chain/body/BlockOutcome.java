package org.kindling.peer.core.chain.body;

import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;

/** Result of {@link CheckBody} or {@link ApplyBlock}, processed by {@code Chain.computed}. */
public sealed interface BlockOutcome extends ComputationResult {
    /** The body matches its header and all its signatures are valid. */
    record BodyPassed(Block block) implements BlockOutcome {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.bodyPassed(this);
        }
    }

    /**
     * @param isPermanent whether the header itself commits to the fault, so that no other body can make the block valid
     */
    record BodyFailed(Hash block, Fault fault, boolean isPermanent) implements BlockOutcome {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.bodyFailed(this);
        }
    }

    /** The block is valid: it leads from its parent's state to the state root in its header. */
    record StateReached(Hash block, LedgerState state) implements BlockOutcome {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.stateReached(this);
        }
    }

    /** The block is invalid in its parent's state. */
    record StateMissed(Hash block, Fault fault) implements BlockOutcome {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.stateMissed(this);
        }
    }

    @Override
    default boolean isOfChain() {
        return true;
    }

    <R> R fold(Cases<R> cases);

    /** One method per outcome, so that a new outcome does not compile until each visitor handles it. */
    interface Cases<R> {
        R bodyPassed(BodyPassed outcome);

        R bodyFailed(BodyFailed outcome);

        R stateReached(StateReached outcome);

        R stateMissed(StateMissed outcome);
    }
}
