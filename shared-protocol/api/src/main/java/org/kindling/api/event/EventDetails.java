package org.kindling.api.event;

import java.util.Optional;
import org.kindling.protocol.crypto.Hash;

/** The events that programs commonly follow, with typed fields. {@code NAME} is the name of each. */
public sealed interface EventDetails {
    /**
     * A block was added to the best chain.
     *
     * @param own whether this peer has produced it
     */
    record AcceptedBlock(long height, Hash block, int transactions, boolean own) implements EventDetails {
        public static final String NAME = "accepted-block";
    }

    /** This peer has produced a block. */
    record ProducedBlock(long height, Hash block, int transactions) implements EventDetails {
        public static final String NAME = "produced-block";
    }

    /**
     * Blocks have left the best chain.
     *
     * @param forkedAt height of the last block that stays
     * @param returned transactions that are pending again
     */
    record AbandonedBranch(long forkedAt, int blocks, int returned) implements EventDetails {
        public static final String NAME = "abandoned-branch";
    }

    /** A checkpoint is justified. */
    record Justified(long slot, long height, Hash block) implements EventDetails {
        public static final String NAME = "justified";
    }

    /** A block and all below it are final. */
    record Finalised(long slot, long height, Hash block) implements EventDetails {
        public static final String NAME = "finalised";
    }

    /**
     * A transaction was added to the mempool.
     *
     * @param waiting transactions in the mempool
     */
    record AcceptedTransaction(Hash transaction, int waiting) implements EventDetails {
        public static final String NAME = "accepted-transaction";
    }

    /**
     * A transaction that was submitted to this peer is no longer pending, and is in no block.
     *
     * @param reason as text
     * @param fault absent from earlier peers
     */
    record DroppedSubmission(Hash transaction, String reason, Optional<String> fault) implements EventDetails {
        public static final String NAME = "dropped-submission";
    }

    /** Any other event; {@link PeerEvent#fields} has its values. */
    record Other(String verb) implements EventDetails {}
}
