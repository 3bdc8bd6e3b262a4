package org.kindling.peer.boundary;

import org.kindling.protocol.crypto.SignatureRule;

/**
 * Pure CPU work that runs outside the peer's thread. Equal computations give equal results on any thread at any time.
 */
public interface Computation {
    /** Runs on any thread and reads only its own immutable input. */
    ComputationResult run(SignatureRule rule);

    /**
     * Equal keys imply equal results, so that a simulation can run the work once for many peers. A unique object
     * disables caching.
     */
    Object memoKey();

    /** Whether other work waits for the result; false for mining. */
    default boolean isUrgent() {
        return true;
    }

    /** Whether blocks or votes wait for the result; such work runs before all other urgent work. */
    default boolean isOfChain() {
        return false;
    }

    /** Whether it takes about as long as handing it to another thread and back. */
    default boolean isBrief() {
        return false;
    }
}
