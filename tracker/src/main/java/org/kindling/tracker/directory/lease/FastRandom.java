package org.kindling.tracker.directory.lease;

import java.util.random.RandomGenerator;

/**
 * Random numbers below a bound by multiplication (Lemire 2019, without the rejection step). Rationale: a reply takes a
 * hundred of them, and the division in {@link RandomGenerator#nextInt(int)} would dominate its cost. The bias is at
 * most bound / 2³².
 */
public final class FastRandom {
    private FastRandom() {}

    public static int below(int bound, RandomGenerator random) {
        return (int) (Integer.toUnsignedLong(random.nextInt()) * bound >>> Integer.SIZE);
    }
}
