package org.kindling.peer.lab.invariant;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.FaultCounts;

/** INV-009: no peer suspects a tracker before a tracker has lied, whichever other faults occur. */
record NoHonestTrackerSuspected(FaultCounts faultCounts) implements Invariant {
    private static final List<String> TRACKER_LIES = List.of("tracker-lied", "tracker-hid", "tracker-invented");

    @Override
    public String name() {
        return "INV-009 no honest tracker is suspected";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        for (Action action : observedStep.step().actions()) {
            if (action instanceof Action.Report report
                    && report.fact() instanceof TrackerFact.Suspected suspect
                    && TRACKER_LIES.stream().allMatch(lie -> faultCounts.of(lie) == 0)) {
                return Optional.of("suspects honest " + suspect.tracker() + ": " + suspect.reason());
            }
        }
        return Optional.empty();
    }
}
