package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class WarmStart extends Scenario {
    private static final Duration ADDRESS_BOOKS_SAVED = Duration.ofSeconds(45);
    private static final Duration DOWNTIME = Duration.ofSeconds(4);
    private static final Duration RECOVERY = Duration.ofSeconds(8);
    private static final int RESTARTS = 20;
    private static final double LINKS_P95_SECONDS_MAX = 5;

    public WarmStart() {
        super(
                "warm-start",
                50,
                "The tracker is down, and twenty peers crash and restart in turn; 95 % of them must have eight links again within 5 seconds.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(2, 0.5);
        run.simulation().run(ADDRESS_BOOKS_SAVED);

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        expectQuickRestarts(run, RESTARTS);
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.expectAgreement();
        run.expectFault("peer-killed");
        run.expectFault("tracker-silent");
    }

    /** Restarts so many peers, one after another, which must soon have their links again. */
    static void expectQuickRestarts(ScenarioRun run, int most) {
        List<LabPeer> running = Crashes.shuffledRunning(run.simulation());
        List<LabPeer> restarted = running.subList(0, Math.min(most, running.size()));
        for (LabPeer peer : restarted) {
            run.simulation().crash(peer);
            run.simulation().run(DOWNTIME);
            run.simulation().start(peer);
            run.simulation().run(RECOVERY);
        }

        run.expectLinks(restarted, LINKS_P95_SECONDS_MAX);
    }
}
