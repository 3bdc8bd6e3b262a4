package org.kindling.peer.shell.workers;

import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * The time of one peer: follows the wall clock, never runs backwards and reports each jump. Thread-safe.
 *
 * <p>It advances with the monotonic clock and is slewed towards the wall clock. If the wall clock is set forward, or
 * the machine was suspended, it follows at once; if the wall clock is set back, it runs at half speed until the wall
 * clock has caught up.
 */
public final class MonotonicClock {
    private static final long JUMP_NANOS = 1_000_000_000L;
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int SLEW_DIVISOR = 20;

    private final LongSupplier wallMillis;
    private final LongSupplier monotonicNanos;
    private final LongUnaryOperator delays;
    private long nanos;
    private long lastNanos;
    private boolean isAhead;
    private long jumpMillis;

    /** @param wallMillis Unix time */
    public MonotonicClock(LongSupplier wallMillis, LongSupplier monotonicNanos) {
        this(wallMillis, monotonicNanos, LongUnaryOperator.identity());
    }

    private MonotonicClock(LongSupplier wallMillis, LongSupplier monotonicNanos, LongUnaryOperator delays) {
        this.delays = delays;
        this.wallMillis = wallMillis;
        this.monotonicNanos = monotonicNanos;
        this.nanos = wallMillis.getAsLong() * NANOS_PER_MILLI;
        this.lastNanos = monotonicNanos.getAsLong();
    }

    /** Any clock but that of the system also measures the elapsed time, so advancing it is no jump. */
    public static MonotonicClock of(InstantSource wall, LongUnaryOperator delays) {
        return new MonotonicClock(
                wall::millis,
                wall.equals(InstantSource.system()) ? System::nanoTime : () -> wall.millis() * NANOS_PER_MILLI,
                delays);
    }

    /** How long a timer of the machine runs for a delay by this clock; at least 1. */
    public long timerMillis(long delayMillis) {
        return Math.max(1, delays.applyAsLong(delayMillis));
    }

    /** Never earlier than the previous result. */
    public synchronized Instant now() {
        long read = monotonicNanos.getAsLong();
        long elapsed = Math.max(0, read - lastNanos);
        lastNanos = read;
        long behind = wallMillis.getAsLong() * NANOS_PER_MILLI - (nanos + elapsed);
        if (behind > JUMP_NANOS) {
            jumpMillis += behind / NANOS_PER_MILLI;
            nanos += elapsed + behind;
            isAhead = false;
        } else if (behind < -JUMP_NANOS) {
            jumpMillis += isAhead ? 0 : behind / NANOS_PER_MILLI;
            nanos += elapsed / 2;
            isAhead = true;
        } else {
            long slewMax = elapsed / SLEW_DIVISOR;
            nanos += elapsed + Math.max(-slewMax, Math.min(slewMax, behind));
            isAhead = false;
        }
        return Instant.ofEpochMilli(nanos / NANOS_PER_MILLI);
    }

    public synchronized boolean hasJumped() {
        return jumpMillis != 0;
    }

    /** The total change of the wall clock since the last call, if it was set. */
    public synchronized OptionalLong takeJump() {
        long jump = jumpMillis;
        jumpMillis = 0;
        return jump == 0 ? OptionalLong.empty() : OptionalLong.of(jump);
    }
}
