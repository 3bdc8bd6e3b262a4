package org.kindling.protocol.ledger;

import java.util.stream.LongStream;
import org.kindling.protocol.ExactNumber;

/**
 * A number of ledger units, from zero to {@link #MAX}.
 *
 * <p>The maximum is 2^53 − 1, so that JSON represents every amount exactly. Every addition is checked (compare
 * CVE-2010-5139): {@link #plus} throws instead of wrapping around, {@link #canHold} tests first.
 */
public record Amount(long units) implements Comparable<Amount> {
    /** 2^53 − 1. */
    public static final long MAX_UNITS = ExactNumber.MAX;

    /** Zero units. */
    public static final Amount ZERO = new Amount(0);

    /** The largest amount. */
    public static final Amount MAX = new Amount(MAX_UNITS);

    /** Fees and many payments are small, and a peer keeps tens of thousands of them. */
    private static final Amount[] SMALL = LongStream.range(0, 256)
            .mapToObj(units -> units == 0 ? ZERO : new Amount(units))
            .toArray(Amount[]::new);

    public Amount {
        ExactNumber.require(units, "amount");
    }

    /**
     * An amount of this many units.
     *
     * @throws IllegalArgumentException if the number is negative or above {@link #MAX_UNITS}
     */
    public static Amount of(long units) {
        return units >= 0 && units < SMALL.length ? SMALL[(int) units] : new Amount(units);
    }

    /**
     * The sum.
     *
     * @throws IllegalArgumentException if it is above {@link #MAX}
     */
    public Amount plus(Amount other) {
        return of(Math.addExact(units, other.units));
    }

    /**
     * The difference.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public Amount minus(Amount other) {
        return of(Math.subtractExact(units, other.units));
    }

    /** Whether {@code other} can be added without exceeding {@link #MAX}. */
    public boolean canHold(Amount other) {
        return other.units <= MAX_UNITS - units;
    }

    public boolean isLessThan(Amount other) {
        return units < other.units;
    }

    public boolean isZero() {
        return units == 0;
    }

    @Override
    public int compareTo(Amount other) {
        return Long.compare(units, other.units);
    }

    @Override
    public String toString() {
        return Long.toString(units);
    }
}
