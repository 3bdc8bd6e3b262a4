package org.kindling.peer.lab.model;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts how often each kind of fault took effect.
 *
 * <p>Rationale: a run in which the fault never fired proves nothing, so every scenario checks its faults here.
 */
public final class FaultCounts {
    private final Map<String, Long> counts = new LinkedHashMap<>();

    public void count(String fault) {
        add(fault, 1);
    }

    public void add(String fault, long times) {
        counts.merge(fault, times, Long::sum);
    }

    public long of(String fault) {
        return counts.getOrDefault(fault, 0L);
    }

    /** All counts, in the order in which the faults first took effect. */
    public Map<String, Long> all() {
        return new LinkedHashMap<>(counts);
    }
}
