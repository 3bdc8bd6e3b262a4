package org.kindling.tracker;

import static org.assertj.core.api.Assertions.fail;

import java.io.InterruptedIOException;
import java.time.Duration;
import org.kindling.protocol.internal.Wait;

/** Polls a condition until it holds or a timeout expires. */
public final class Patience {
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final long PAUSE_NANOS_MIN = 10_000_000;
    private static final long PAUSE_NANOS_MAX = 1_000_000_000;

    private Patience() {}

    /** A condition that may throw while the system is not ready yet. */
    @FunctionalInterface
    public interface Condition<X extends Exception> {
        /** Whether the condition holds now. */
        boolean holds() throws X;
    }

    /** Waits until the condition holds. */
    public static <X extends Exception> void until(String what, Condition<X> condition) throws X {
        usual().until(what, condition);
    }

    /** The default timeout, sufficient on a busy machine. */
    public static Deadline usual() {
        return within(LIMIT);
    }

    /** A deadline that starts now. */
    public static Deadline within(Duration limit) {
        return new Deadline(limit, System.nanoTime() + limit.toNanos());
    }

    /** A point in time until which conditions can be awaited. */
    public record Deadline(Duration limit, long atNanos) {
        /** Waits until the condition holds. */
        public <X extends Exception> void until(String what, Condition<X> condition) throws X {
            long start = System.nanoTime();
            for (long look = start; !condition.holds(); look = System.nanoTime()) {
                if (System.nanoTime() - atNanos > 0) {
                    fail("condition not met within %s s: %s", limit.toSeconds(), what);
                }
                // A look may cost a process, so looks take at most a third of the time, and become rarer.
                long now = System.nanoTime();
                pause(Math.max(Math.min((now - start) / 10, PAUSE_NANOS_MAX / 5), 2 * (now - look)));
            }
        }
    }

    private static void pause(long nanos) {
        try {
            Wait.pause(Duration.ofNanos(Math.max(PAUSE_NANOS_MIN, Math.min(PAUSE_NANOS_MAX, nanos))));
        } catch (InterruptedIOException stop) {
            throw new AssertionError("interrupted", stop);
        }
    }
}
