package org.kindling.peer.club.partners.step;

/**
 * Allows a burst, and then one event in each interval. Unlike a token bucket it counts events afterwards, also those of
 * other peers.
 */
final class Pace {
    private static final int BURST = 8;
    private static final long MILLIS_PER_PARTNERSHIP = 4_000;
    private static final long MILLIS_MAX = 60_000;

    private long intervalMillis = MILLIS_PER_PARTNERSHIP;
    private long nextMillis;

    /** Rationale: a claim or a letter has 2 kB of evidence, and all partnerships share the blocks and the line. */
    void share(int partnerships) {
        intervalMillis = Math.min(MILLIS_MAX, Math.max(1, partnerships) * MILLIS_PER_PARTNERSHIP);
    }

    void count(long events, long nowMillis) {
        long spentMillis = Math.min(BURST, events) * intervalMillis;
        nextMillis = Math.min(
                nowMillis + intervalMillis,
                Math.max(nextMillis, nowMillis - (BURST - 1) * intervalMillis) + spentMillis);
    }

    /** Also after the clock was set back. */
    boolean allows(long nowMillis) {
        return allows(nowMillis, 0);
    }

    /** The same for a peer that leaves others a head start. */
    boolean allows(long nowMillis, long delayMillis) {
        return nowMillis >= nextMillis + delayMillis || nextMillis - nowMillis > MILLIS_MAX;
    }
}
