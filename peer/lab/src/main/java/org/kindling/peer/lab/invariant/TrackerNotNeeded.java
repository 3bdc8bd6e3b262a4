package org.kindling.peer.lab.invariant;

import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;

/**
 * INV-006: a peer needs no tracker while it has a link or knows a peer worth dialling, and it reports every tracker
 * call that it makes.
 */
final class TrackerNotNeeded implements Invariant {
    @Override
    public String name() {
        return "INV-006 no tracker call is needed while there are links or known peers worth a dial";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        int calls = 0;
        int reported = 0;
        boolean isNeeded = false;
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.AskTracker || action instanceof Action.AskSwarm) {
                calls++;
            } else if (action instanceof Action.Report report && report.fact() instanceof TrackerFact.Asked asked) {
                reported++;
                isNeeded |= asked.isNeeded();
            }
        }
        if (calls != reported) {
            return Optional.of("called trackers " + calls + " times and reported " + reported);
        }
        return isNeeded ? observedStep.peer().view().flatMap(TrackerNotNeeded::check) : Optional.empty();
    }

    private static Optional<String> check(PeerView view) {
        int links = view.links().size();
        int worthACall = view.neighbourhood().worthACall();
        return links == 0 && worthACall == 0
                ? Optional.empty()
                : Optional.of("needed a tracker although it has " + links + " links and " + worthACall
                        + " known peers to dial");
    }
}
