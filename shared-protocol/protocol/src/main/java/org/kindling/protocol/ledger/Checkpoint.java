package org.kindling.protocol.ledger;

import org.jspecify.annotations.Nullable;
import org.kindling.protocol.crypto.Hash;

/**
 * A checkpoint: the state of a branch at a slot, the unit that validators vote for (Buterin and Griffith 2017 §2, with
 * slots in place of heights).
 *
 * <p>Rationale: slots always advance, while one block can be the checkpoint of many slots if no other is produced.
 * Validators on both sides of a network partition can therefore vote again for a later slot without breaking a rule.
 *
 * @param block the newest block of the branch that was produced in this slot or before it
 */
public record Checkpoint(Slot slot, Hash block) {
    /** The checkpoint with the later slot; this one if the slots are equal. */
    public Checkpoint orLater(Checkpoint other) {
        return other.slot().isAfter(slot) ? other : this;
    }

    @Override
    public String toString() {
        return slot + "/" + block.shortHex();
    }

    /** Rationale: the generated method is slow without the optimising compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Checkpoint that && slot.compareTo(that.slot) == 0 && block.equals(that.block);
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(slot.value()) + block.hashCode();
    }
}
