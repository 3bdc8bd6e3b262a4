package org.kindling.peer.lab.engine;

import java.time.Instant;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;

/** Observes a simulation without changing it. */
public interface StepListener {
    /**
     * One step of one peer, as {@link StepListener} sees it.
     *
     * @param number counted over all peers of the run, from 1
     */
    record ObservedStep(LabPeer peer, Instant now, Event event, Step step, long number) {}

    /** A peer has started; its disk already shows what it recovers. */
    default void started(LabPeer peer) {}

    /** A peer has made a step, whose actions are not performed yet. */
    default void stepped(ObservedStep observedStep) {
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Report report) {
                reported(observedStep, report.fact());
            }
        }
    }

    /** A peer has reported a fact in this step; not called for listeners that override {@link #stepped}. */
    default void reported(ObservedStep observedStep, Fact fact) {}
}
