package org.kindling.protocol.proof;

import java.util.List;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Certificate;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Slot;

/** Evidence by which a client moves from the validators that it trusts to later ones. */
public sealed interface ValidatorStep {
    /** The slot of the final checkpoint that it names. */
    Slot slot();

    /**
     * A certificate with the header of its target, which commits to the electorate. It makes its source final, not
     * this header.
     */
    record Certified(BlockHeader target, Certificate certificate) implements ValidatorStep {
        @Override
        public Slot slot() {
            return certificate.content().source().slot();
        }
    }

    /**
     * Operators or administrators removed validators.
     *
     * @param appointments how administrators that are no founders got that role, oldest first
     */
    record Recovered(Recovery recovery, List<RoleDecision> appointments) implements ValidatorStep {
        public Recovered {
            appointments = List.copyOf(appointments);
        }

        @Override
        public Slot slot() {
            return recovery.content().lastFinal().slot();
        }
    }
}
