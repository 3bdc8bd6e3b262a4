package org.kindling.peer.core.consensus.stake;

import org.kindling.protocol.Check;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * The part of a slot in which one rank may make the block: a sixteenth of the slot per rank, in rising order.
 *
 * @param rank 0 for the first choice, higher for fallback proposers, see {@link ProposerOrder}
 */
public record ProposerSlot(Slot slot, int rank) {
    public static final int RANKS = 16;

    public ProposerSlot {
        Check.argument(rank >= 0 && rank < RANKS, "rank %s is outside 0..%s", rank, RANKS - 1);
    }

    /** The turn at this time, Unix milliseconds, which must not be before genesis. */
    public static ProposerSlot at(NetworkSpec spec, long timeMillis) {
        Slot slot = spec.slotAt(timeMillis);
        long passed = timeMillis - spec.beginOf(slot);
        return new ProposerSlot(slot, (int) (passed * RANKS / spec.voting().slotMillis()));
    }

    /** Start of the turn, Unix milliseconds. */
    public long beginMillis(NetworkSpec spec) {
        long length = spec.voting().slotMillis();
        return spec.beginOf(slot) + (rank * length + RANKS - 1) / RANKS;
    }
}
