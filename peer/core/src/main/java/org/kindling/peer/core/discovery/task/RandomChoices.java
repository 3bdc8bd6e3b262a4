package org.kindling.peer.core.discovery.task;

import java.util.List;
import java.util.random.RandomGenerator;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Shuffle;

/** All random draws of discovery, from one seeded generator. */
public final class RandomChoices {
    private static final double JITTER = 0.1;

    private final RandomGenerator random;

    public RandomChoices(RandomGenerator random) {
        this.random = random;
    }

    public Bytes bytes(int count) {
        return Bytes.random(random, count);
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean coin() {
        return random.nextBoolean();
    }

    /** Uniform between 0 and {@code millis}. */
    public long upTo(long millis) {
        return Math.round(millis * random.nextDouble());
    }

    /** Within 10 % of {@code millis}. */
    public long about(long millis) {
        return Math.round(millis * (1 - JITTER + 2 * JITTER * random.nextDouble()));
    }

    /** Up to 10 % more than {@code millis}, never less. */
    public long atLeast(long millis) {
        return Math.round(millis * (1 + JITTER * random.nextDouble()));
    }

    /**
     * Exponential back-off with jitter: doubles with each consecutive failure from the minimum to the maximum, minus a
     * random part of up to half.
     *
     * <p>Rationale: peers that lost the same tracker or peer at the same moment must not retry at the same moment.
     */
    public long retryMillis(int failures, long least, long most) {
        long doubled = least << Math.min(failures + 1, 20);
        long ceiling = Math.min(most, Math.max(least, doubled));
        return Math.max(least, Math.round(ceiling * (0.5 + random.nextDouble() / 2)));
    }

    public void shuffle(List<?> list) {
        Shuffle.inPlace(list, random);
    }
}
