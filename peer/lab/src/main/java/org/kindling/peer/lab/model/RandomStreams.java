package org.kindling.peer.lab.model;

import java.util.SplittableRandom;

/**
 * The random numbers of one run, with an independent stream for each purpose.
 *
 * <p>Rationale: one more draw in the network must not change what the disks do, so that two runs stay comparable.
 */
public final class RandomStreams {
    private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

    private final long seed;

    public RandomStreams(long seed) {
        this.seed = seed;
    }

    public long seed() {
        return seed;
    }

    /** A new stream for this purpose; the same sequence at every call. */
    public SplittableRandom stream(String purpose) {
        return stream(purpose, 0);
    }

    /** A new stream for one of many with the same purpose. */
    public SplittableRandom stream(String purpose, long number) {
        return new SplittableRandom(mix(mix(seed + GOLDEN_GAMMA) ^ mix(purpose.hashCode()) ^ mix(~number)));
    }

    /** A number from 0 to 1 that depends only on the unordered pair. */
    public double ofPair(int one, int other) {
        long low = Math.min(one, other);
        long high = Math.max(one, other);
        return (mix(mix(seed) + (low << 32 | high)) >>> 11) * 0x1.0p-53;
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood 2014), variant 13. */
    private static long mix(long value) {
        long z = value + GOLDEN_GAMMA;
        z = (z ^ (z >>> 30)) * 0xbf58476d1ce4e5b9L;
        z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
        return z ^ (z >>> 31);
    }
}
