package org.kindling.peer.shell.workers;

import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The time of one peer: follows the wall clock, never runs backwards and reports each jump. Not thread-safe.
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
    private long nanos;
    private long lastNanos;
    private boolean isAhead;
    private long jumpMillis;

    /** @param wallMillis Unix time */
    public MonotonicClock(LongSupplier wallMillis, LongSupplier monotonicNanos) {
        this.wallMillis = wallMillis;
        this.monotonicNanos = monotonicNanos;
        this.nanos = wallMillis.getAsLong() * NANOS_PER_MILLI;
        this.lastNanos = monotonicNanos.getAsLong();
    }

    public static MonotonicClock ofThisMachine() {
        return new MonotonicClock(System::currentTimeMillis, System::nanoTime);
    }

    /** Never earlier than the previous result. */
    public Instant now() {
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

    public boolean hasJumped() {
        return jumpMillis != 0;
    }

    /** The total change of the wall clock since the last call, if it was set. */
    public OptionalLong takeJump() {
        long jump = jumpMillis;
        jumpMillis = 0;
        return jump == 0 ? OptionalLong.empty() : OptionalLong.of(jump);
    }
}
