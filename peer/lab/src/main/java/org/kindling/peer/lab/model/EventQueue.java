package org.kindling.peer.lab.model;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import org.kindling.protocol.Check;

/**
 * Virtual clock and event queue of a discrete-event simulation: time advances only from one scheduled task to the next.
 *
 * <p>Tasks scheduled for the same instant run in the order of scheduling. Rationale: otherwise the heap would decide
 * the order, and no run could be repeated.
 */
public final class EventQueue {
    /** Instants further away than this are never reached. */
    private static final Duration HORIZON = Duration.ofDays(36_500);

    private record ScheduledTask(long atNanos, long number, Runnable task) implements Comparable<ScheduledTask> {
        @Override
        public int compareTo(ScheduledTask other) {
            int byTime = Long.compare(atNanos, other.atNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final Instant origin;
    private final PriorityQueue<ScheduledTask> queue = new PriorityQueue<>();
    private long nowNanos;
    private long scheduled;

    public EventQueue(Instant origin) {
        this.origin = origin;
    }

    /** Nanoseconds since the start of the run. */
    public long nanos() {
        return nowNanos;
    }

    public Instant now() {
        return origin.plusNanos(nowNanos);
    }

    /**
     * Converts an instant to nanoseconds since the start: never in the past, {@link Long#MAX_VALUE} for an instant that
     * is never reached.
     */
    public long nanosAt(Instant moment) {
        Duration ahead = Duration.between(origin, moment);
        if (ahead.compareTo(HORIZON) > 0) {
            return Long.MAX_VALUE;
        }
        return Math.max(nowNanos, ahead.toNanos());
    }

    public void at(long atNanos, Runnable task) {
        Check.invariant(atNanos >= nowNanos, "scheduled for %s ns, but the clock is at %s ns", atNanos, nowNanos);
        queue.add(new ScheduledTask(atNanos, scheduled++, task));
    }

    public void after(long delayNanos, Runnable task) {
        at(nowNanos + delayNanos, task);
    }

    /** Runs all tasks due up to and including this time, then sets the clock to it. */
    public void runTo(long untilNanos) {
        for (ScheduledTask next = queue.peek(); next != null && next.atNanos() <= untilNanos; next = queue.peek()) {
            queue.remove();
            nowNanos = next.atNanos();
            next.task().run();
        }
        nowNanos = Math.max(nowNanos, untilNanos);
    }
}
