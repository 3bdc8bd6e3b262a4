package org.kindling.protocol;

/**
 * Whole numbers from 0 to 2^53 − 1: every JSON parser reads them exactly (RFC 8259 §6), and adding a few of them cannot
 * overflow a {@code long}.
 *
 * <p>Heights, times, nonces and amounts are in this range. Rationale: with an untrusted number near 2^63, even adding
 * one overflows.
 */
public final class ExactNumber {
    /** 2^53 − 1. */
    public static final long MAX = (1L << 53) - 1;

    private ExactNumber() {}

    /**
     * Checks that a number is in range.
     *
     * @param what the number's name, for the message
     * @throws IllegalArgumentException if the number is negative or above {@link #MAX}
     */
    public static void require(long value, String what) {
        if (value < 0 || value > MAX) {
            throw new IllegalArgumentException(what + " " + value + " is outside 0.." + MAX);
        }
    }
}
