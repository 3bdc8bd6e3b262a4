package org.kindling.peer.lab.engine;

import org.jspecify.annotations.Nullable;

/**
 * Ends a simulated run in which an invariant does not hold; the message names invariant, peer, step, virtual time and
 * seed.
 */
public final class InvariantViolation extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final String description;

    /**
     * @param invariant its id and name
     * @param how what was observed
     */
    public InvariantViolation(
            String invariant, String how, LabPeer peer, Simulation simulation, @Nullable Throwable cause) {
        this(
                invariant + " broken by peer " + peer.index() + " at step " + simulation.steps() + " (virtual time +"
                        + simulation.elapsed() + ", seed " + simulation.seed() + "): " + how,
                cause);
    }

    private InvariantViolation(String description, @Nullable Throwable cause) {
        super(description, cause);
        this.description = description;
    }

    /** Invariant, peer, step, virtual time, seed and what was observed. */
    public String description() {
        return description;
    }
}
