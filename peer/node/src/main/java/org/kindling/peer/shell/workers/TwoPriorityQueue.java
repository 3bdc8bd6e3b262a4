package org.kindling.peer.shell.workers;

import java.util.ArrayDeque;
import java.util.Optional;

/**
 * A queue with two priorities, each first in, first out. Thread-safe.
 *
 * <p>Every fourth element taken has low priority, if there is one. Rationale: low-priority work, such as TLS handshakes
 * during a long sync, must not starve.
 */
public final class TwoPriorityQueue<T> {
    private static final int LOW_EVERY = 4;

    private final ArrayDeque<T> high = new ArrayDeque<>();
    private final ArrayDeque<T> low = new ArrayDeque<>();
    private int taken;

    public synchronized void add(T element, boolean isHigh) {
        (isHigh ? high : low).add(element);
    }

    /** The next element; empty if there is none. */
    public synchronized Optional<T> poll() {
        taken = (taken + 1) % LOW_EVERY;
        boolean isLowDue = taken == 0 && !low.isEmpty();
        return Optional.ofNullable(high.isEmpty() || isLowDue ? low.poll() : high.poll());
    }

    public synchronized int size() {
        return high.size() + low.size();
    }

    public synchronized void clear() {
        high.clear();
        low.clear();
    }
}
