package org.kindling.peer.lab.invariant;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;

/** Checks all invariants on all honest peers; the first violation ends the run. */
public final class InvariantChecker implements StepListener {
    private final Simulation simulation;
    private final List<Invariant> invariants;
    private final Predicate<LabPeer> isHonest;

    /** @param isHonest Byzantine peers are not checked */
    public InvariantChecker(Simulation simulation, List<Invariant> invariants, Predicate<LabPeer> isHonest) {
        this.simulation = simulation;
        this.invariants = List.copyOf(invariants);
        this.isHonest = isHonest;
    }

    @Override
    public void started(LabPeer peer) {
        invariants.forEach(invariant -> invariant.started(peer));
    }

    @Override
    public void stepped(ObservedStep observedStep) {
        if (isHonest.test(observedStep.peer())) {
            for (Invariant invariant : invariants) {
                check(invariant, observedStep.peer(), invariant.afterStep(observedStep));
            }
        }
    }

    /** Runs the periodic checks, which cost too much for every step. */
    public void checkpoint() {
        for (LabPeer peer : simulation.living()) {
            if (isHonest.test(peer)) {
                for (Invariant invariant : invariants) {
                    check(invariant, peer, invariant.atCheckpoint(peer));
                }
            }
        }
    }

    private void check(Invariant invariant, LabPeer peer, Optional<String> violation) {
        if (violation.isPresent()) {
            throw new InvariantViolation(invariant.name(), violation.get(), peer, simulation, null);
        }
    }
}
