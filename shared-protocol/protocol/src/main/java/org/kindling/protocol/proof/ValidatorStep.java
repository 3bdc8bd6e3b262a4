package org.kindling.protocol.proof;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.SignatureRule;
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

        /** Whether the votes are for this target, whose electorate has signed them. */
        boolean isTrulySigned(SignatureRule rule) {
            return certificate.content().target().block().equals(target.id())
                    && target.ballot()
                            .electorate()
                            .equals(certificate.electorate().root())
                    && certificate.isTrulySigned(rule);
        }

        /** How many slots the target is after the source. */
        long span() {
            return certificate.content().target().slot().value() - slot().value();
        }
    }

    /**
     * Operators or administrators removed validators.
     *
     * @param appointments how administrators that are no founders got that role, oldest first
     * @param joins of invited administrators, below the target of the certificate that made the named checkpoint final
     * @param finalityImage of that target, which shows the validators that were entering or leaving; may be empty
     */
    record Recovered(Recovery recovery, List<RoleDecision> appointments, List<Inclusion> joins, Bytes finalityImage)
            implements ValidatorStep {
        public Recovered {
            appointments = List.copyOf(appointments);
            joins = List.copyOf(joins);
        }

        /** A step without evidence from the ledger, which clients of every release can read. */
        public Recovered(Recovery recovery, List<RoleDecision> appointments) {
            this(recovery, appointments, List.of(), Bytes.EMPTY);
        }

        @Override
        public Slot slot() {
            return recovery.content().lastFinal().slot();
        }
    }
}
