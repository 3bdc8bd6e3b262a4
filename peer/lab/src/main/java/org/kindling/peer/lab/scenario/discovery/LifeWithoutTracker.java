package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.ScenarioRun;

/** Takes a tracker down for good. Blocks must continue, newcomers must join, and no peer may need a tracker. */
final class LifeWithoutTracker {
    static final int NEWCOMERS = 3;

    private static final Duration RECOVERY_MAX = Duration.ofSeconds(20);

    private LifeWithoutTracker() {}

    /** How newcomers join. */
    interface JoinMethod {
        List<LabPeer> join(int count);
    }

    /** Runs the network without the tracker for this long; the newcomers join halfway. */
    static void execute(ScenarioRun run, LabTracker tracker, Duration runtime, JoinMethod joinMethod) {
        long heightAtCrash = run.height();
        long neededAtCrash = run.trackerCallsNeeded();

        tracker.setBehaviour(LabTracker.Behaviour.DOWN);
        run.simulation().run(runtime.dividedBy(2));
        List<LabPeer> newcomers = joinMethod.join(NEWCOMERS);
        run.measure("recoverySeconds", run.awaitOneComponent(RECOVERY_MAX));
        run.simulation().run(runtime.dividedBy(2));

        run.measure("blocksAfter", run.height() - heightAtCrash);
        run.expect(run.height() > heightAtCrash, "no block was produced after the tracker went down");
        long needed = run.trackerCallsNeeded() - neededAtCrash;
        run.measure("trackerCallsNeeded", needed);
        run.expect(needed == 0, needed + " tracker calls were needed after the tracker went down");
        run.expectAgreement();
        run.measure(
                "newcomersAtTip",
                newcomers.stream()
                        .filter(peer ->
                                peer.view().orElseThrow().head().height().value() == run.height())
                        .count());
        run.expectFault("tracker-silent");
    }
}
