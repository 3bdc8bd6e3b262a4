package org.kindling.peer.lab.invariant;

import java.util.Optional;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;

/** A property that holds for every honest peer after every step, whichever faults are injected. */
public interface Invariant {
    /** Id and name as in docs/invariants.md, such as {@code INV-001 persist before send}. */
    String name();

    /** A peer has started. */
    default void started(LabPeer peer) {}

    /** Checks one step. @return the violation, if there is one */
    default Optional<String> afterStep(ObservedStep observedStep) {
        return Optional.empty();
    }

    /**
     * Checks what costs too much for every step; called periodically for every running peer.
     *
     * @return the violation, if there is one
     */
    default Optional<String> atCheckpoint(LabPeer peer) {
        return Optional.empty();
    }
}
