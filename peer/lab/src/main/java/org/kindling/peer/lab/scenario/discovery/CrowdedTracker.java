package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class CrowdedTracker extends Scenario {
    private static final Duration START_WINDOW = Duration.ofSeconds(1);
    /** Longer than any peer waits for a place. */
    private static final Duration WAITING = Duration.ofMinutes(17);

    private static final double LINKS_P95_SECONDS_MAX = 3;

    public CrowdedTracker() {
        super(
                "crowded-tracker",
                50,
                "All peers start within a second, and the only tracker has room for half of them; the others wait for a place, and 95 % of all must have eight links within 3 seconds.");
    }

    @Override
    public void execute(ScenarioRun run) {
        int room = run.simulation().peers().size() / 2;
        run.tracker().limitCapacity(room);
        run.startPeers(run.simulation().peers(), START_WINDOW);
        run.stopMining();
        run.simulation().run(WAITING);

        run.expectLinks(run.honest(), LINKS_P95_SECONDS_MAX);
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.measure("listed", run.tracker().members());
        run.expect(
                run.tracker().members() == room,
                "the tracker lists " + run.tracker().members());
        long lost = run.factRecorder().trackersLost();
        run.expect(lost == 0, lost + " times a peer considered the crowded tracker lost");
        run.measure("trackerCalls", run.tracker().calls());
    }
}
