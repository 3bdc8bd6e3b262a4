package org.kindling.peer.lab.invariant;

import java.util.Optional;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.identity.NodeId;

/** INV-008: no honest peer is penalised, whichever faults of disks, networks and other peers occur. */
record NoHonestPeerPenalised(Predicate<NodeId> isHonest) implements Invariant {
    @Override
    public String name() {
        return "INV-008 no honest peer is penalised";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Report report
                    && report.fact() instanceof Fact.PeerPenalised penalised
                    && isHonest.test(penalised.node())) {
                return Optional.of("penalises honest peer " + penalised.node() + " for "
                        + penalised.fault().text());
            }
        }
        return Optional.empty();
    }
}
