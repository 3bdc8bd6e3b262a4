package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class TrackerDies extends Scenario {
    private static final Duration WITHOUT = Duration.ofMinutes(3);

    public TrackerDies() {
        super(
                "tracker-dies",
                50,
                "The tracker goes down for good; blocks and payments must continue, newcomers must join with a capsule, and no peer may need a tracker.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(5, 1);

        LifeWithoutTracker.execute(run, run.tracker(), WITHOUT, run::join);
    }
}
