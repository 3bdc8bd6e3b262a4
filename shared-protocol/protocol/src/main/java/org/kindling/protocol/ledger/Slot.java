package org.kindling.protocol.ledger;

import org.jspecify.annotations.Nullable;
import org.kindling.protocol.ExactNumber;

/**
 * A time interval of fixed length, counted from zero at genesis; at most {@link ExactNumber#MAX}.
 *
 * <p>Slots advance with time; a {@link Height} advances only with a block.
 */
public record Slot(long value) implements Comparable<Slot> {
    /** The slot that starts at genesis. */
    public static final Slot GENESIS = new Slot(0);

    public Slot {
        ExactNumber.require(value, "slot");
    }

    /**
     * A slot.
     *
     * @throws IllegalArgumentException unless the number is in 0..{@link ExactNumber#MAX}
     */
    public static Slot of(long value) {
        return new Slot(value);
    }

    /** This slot plus a number of slots. */
    public Slot plus(long slots) {
        return new Slot(Math.addExact(value, slots));
    }

    public boolean isAfter(Slot other) {
        return value > other.value;
    }

    /** The later of both slots. */
    public Slot orLater(Slot other) {
        return other.isAfter(this) ? other : this;
    }

    @Override
    public int compareTo(Slot other) {
        return Long.compare(value, other.value);
    }

    /** Rationale: the generated method is slow without the optimising compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Slot that && value == that.value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
