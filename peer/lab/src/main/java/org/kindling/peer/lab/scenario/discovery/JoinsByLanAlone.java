package org.kindling.peer.lab.scenario.discovery;

import java.util.List;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class JoinsByLanAlone extends Scenario {
    public JoinsByLanAlone() {
        super(
                "joins-by-lan-alone",
                50,
                "All peers start with empty disks and no tracker on one local network; multicast alone must make them one network.");
    }

    @Override
    public List<String> trackers() {
        return List.of();
    }

    @Override
    public List<Seed> seeds() {
        return List.of(Seed.LAN);
    }

    @Override
    public void execute(ScenarioRun run) {
        run.simulation().seeds().shareLan();
        ColdStart.of(run);
    }
}
