package org.kindling.protocol;

/** A token bucket: allows a burst, then a constant rate. */
public final class TokenBucket {
    private final double perMilli;
    private final double burst;
    private double tokens;
    private long filledAtMillis;

    /** Starts full. */
    public TokenBucket(double perSecond, double burst, long nowMillis) {
        this.perMilli = perSecond / 1000;
        this.burst = burst;
        this.tokens = burst;
        this.filledAtMillis = nowMillis;
    }

    /** Returns tokens that were taken. */
    public void refund(double count) {
        tokens = Math.min(burst, tokens + count);
    }

    /** @return whether enough tokens were available; if not, none is taken */
    public boolean take(double count, long nowMillis) {
        tokens = Math.min(burst, tokens + Math.max(0, nowMillis - filledAtMillis) * perMilli);
        filledAtMillis = nowMillis;
        if (tokens < count) {
            return false;
        }
        tokens -= count;
        return true;
    }
}
