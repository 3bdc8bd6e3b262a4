package org.kindling.peer.lab.engine;

import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * Runs the pure computations of all peers and caches the urgent ones, so that a thousand peers verify a signature once.
 *
 * <p>Computations that are not urgent are not cached. Rationale: these are proof-of-work searches, which no two peers
 * share.
 */
final class ComputationCache {
    private static final int CACHED_MAX = 32_768;
    private static final long URGENT_NANOS = 1_000_000;
    private static final long BACKGROUND_NANOS = 5_000_000;

    private final SignatureRule rule;
    private final Map<Object, ComputationResult> cache = new LinkedHashMap<>(1024, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Object, ComputationResult> eldest) {
            return size() > CACHED_MAX;
        }
    };
    private long runs;

    ComputationCache(SignatureRule rule) {
        this.rule = rule;
    }

    void perform(LabPeer peer, Action.Compute compute) {
        Computation computation = compute.computation();
        ComputationResult result = computation.isUrgent() ? cached(computation) : run(computation);
        long costNanos = computation.isUrgent() ? URGENT_NANOS + peer.extraWorkNanos() : BACKGROUND_NANOS;
        peer.deliverAfter(costNanos, new Event.Computed(compute.token(), result));
    }

    private ComputationResult cached(Computation computation) {
        ComputationResult result = cache.get(computation.memoKey());
        if (result == null) {
            result = run(computation);
            cache.put(computation.memoKey(), result);
        }
        return result;
    }

    private ComputationResult run(Computation computation) {
        runs++;
        return computation.run(rule);
    }

    /** How many computations ran, cache hits excluded. */
    long runs() {
        return runs;
    }
}
