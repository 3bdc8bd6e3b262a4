package org.kindling.peer.lab.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.protocol.ledger.Slot;

/**
 * INV-012: after a restart a peer still knows every checkpoint that it has reported as final, from its first step on,
 * unless its disk was lost or restored from a backup.
 */
final class FinalSurvivesRestart implements Invariant {
    /** The latest slot that each peer has reported as final. */
    private final Map<LabPeer, Slot> reported = new HashMap<>();

    private final Map<LabPeer, Integer> replacements = new HashMap<>();
    private final Set<LabPeer> justStarted = new HashSet<>();

    @Override
    public String name() {
        return "INV-012 finality survives restarts";
    }

    @Override
    public void started(LabPeer peer) {
        justStarted.add(peer);
        Integer before = replacements.put(peer, peer.disk().replacements());
        if (before != null && before != peer.disk().replacements()) {
            reported.remove(peer);
        }
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        LabPeer peer = observedStep.peer();
        Slot before = reported.get(peer);
        if (justStarted.remove(peer) && before != null) {
            Slot now = peer.view().orElseThrow().finality().last().slot();
            if (before.isAfter(now)) {
                return Optional.of("restarted with final slot " + now + ", but had reported slot " + before);
            }
        }
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Report report && report.fact() instanceof VotingFact.Finalised finalised) {
                reported.put(peer, finalised.slot());
            }
        }
        return Optional.empty();
    }
}
