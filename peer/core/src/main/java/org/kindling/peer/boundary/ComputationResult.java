package org.kindling.peer.boundary;

/** Result of a {@link Computation}; only the component that requested it knows the concrete type. */
public interface ComputationResult {
    /** Whether blocks or votes wait for this result; it is then handled before all other events. */
    default boolean isOfChain() {
        return false;
    }
}
