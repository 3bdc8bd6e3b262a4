package org.kindling.protocol.internal;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time that one thread waits for something, and the growing pauses between its attempts. */
public final class Wait {
    private final Time time;
    private final Duration limit;
    private final Duration firstPause;
    private final Duration pauseMax;
    private long startNanos;
    private Duration nextPause;

    /** A monotonic clock, and the way to let it pass. */
    public interface Time {
        Time REAL = new Time() {
            @Override
            public long nanos() {
                return System.nanoTime();
            }

            @Override
            public void pass(Duration duration) throws InterruptedIOException {
                try {
                    TimeUnit.NANOSECONDS.sleep(Math.max(1, TimeUnit.NANOSECONDS.convert(duration)));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("interrupted while waiting");
                }
            }
        };

        long nanos();

        /** @throws InterruptedIOException if the thread is interrupted, which it then remains */
        void pass(Duration duration) throws InterruptedIOException;
    }

    /** What is waited for. */
    public interface Condition<X extends Exception> {
        boolean holds() throws X;
    }

    /** Begins now. Each pause is twice as long as the one before, up to the longest. */
    public Wait(Time time, Duration limit, Duration firstPause, Duration pauseMax) {
        this.time = time;
        this.limit = limit;
        this.firstPause = firstPause;
        this.pauseMax = pauseMax;
        this.startNanos = time.nanos();
        this.nextPause = firstPause;
    }

    /** In real time, with pauses from 50 to 200 ms. */
    public static Wait upTo(Duration limit) {
        return upTo(limit, Duration.ofMillis(50), Duration.ofMillis(200));
    }

    public static Wait upTo(Duration limit, Duration firstPause, Duration pauseMax) {
        return new Wait(Time.REAL, limit, firstPause, pauseMax);
    }

    /** For a caller that decides itself when to give up. */
    public static Wait endless(Duration firstPause, Duration pauseMax) {
        return upTo(Duration.ofSeconds(Long.MAX_VALUE), firstPause, pauseMax);
    }

    /** A single pause in real time. */
    public static void pause(Duration duration) throws InterruptedIOException {
        Time.REAL.pass(duration);
    }

    /** The next pause, also if the time is over. */
    public void pause() throws InterruptedIOException {
        time.pass(nextPause);
        nextPause = nextPause.compareTo(pauseMax.dividedBy(2)) < 0 ? nextPause.multipliedBy(2) : pauseMax;
    }

    public boolean isOver() {
        return Duration.ofNanos(time.nanos() - startNanos).compareTo(limit) >= 0;
    }

    /** Begins anew, as after progress. */
    public void renew() {
        startNanos = time.nanos();
        nextPause = firstPause;
    }

    /** Pauses before a further attempt; false if the time is over or the thread is interrupted. */
    public boolean again() {
        if (isOver()) {
            return false;
        }
        try {
            pause();
            return true;
        } catch (InterruptedIOException stillInterrupted) {
            return false;
        }
    }

    /** Asks at least once; false if the time is over first. */
    public <X extends Exception> boolean until(Condition<X> condition) throws X, InterruptedIOException {
        while (!condition.holds()) {
            if (isOver()) {
                return false;
            }
            pause();
        }
        return true;
    }
}
