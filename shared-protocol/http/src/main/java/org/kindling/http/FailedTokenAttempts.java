package org.kindling.http;

/**
 * Schedules the replies to requests with a wrong token: one after another, with increasing delay. Not thread-safe.
 *
 * <p>Rationale for one after another: guessing on many connections must not be faster than on one.
 *
 * <p>The number of delayed replies is limited. Rationale: each holds a connection. Further attempts are rejected
 * without checking the token.
 */
public final class FailedTokenAttempts {
    static final long DELAY_MILLIS_MIN = 250;
    static final long DELAY_MILLIS_MAX = 8_000;
    /**
     * Small enough that the last reply, after 48 s, is sent before its connection counts as idle ({@link
     * ConnectionLimiter.Limits#standard}).
     */
    public static final int WAITING_MAX = 6;

    private long delayMillis = DELAY_MILLIS_MIN;
    private long freeAtMillis = Long.MIN_VALUE;
    private int waiting;

    boolean isFull() {
        return waiting >= WAITING_MAX;
    }

    /**
     * Adds a request with a wrong token.
     *
     * @param nowMillis time of a monotonic clock
     * @return the delay of the reply in milliseconds
     */
    long add(long nowMillis) {
        waiting++;
        freeAtMillis = Math.max(freeAtMillis, nowMillis) + delayMillis;
        delayMillis = Math.min(DELAY_MILLIS_MAX, delayMillis * 2);
        return freeAtMillis - nowMillis;
    }

    void answered() {
        waiting--;
    }

    /** Resets the delay after a request with the right token. */
    void reset() {
        delayMillis = DELAY_MILLIS_MIN;
    }
}
