package org.kindling.peer.lab.scenario.discovery;

import java.util.List;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.identity.Endpoint;

public final class JoinsByDnsAlone extends Scenario {
    private static final Seed SEED = Seed.dns("seed.lab");
    private static final int LISTED = 4;

    public JoinsByDnsAlone() {
        super(
                "joins-by-dns-alone",
                50,
                "All peers start with empty disks and no tracker; a DNS seed that lists four of them must make them one network.");
    }

    @Override
    public List<String> trackers() {
        return List.of();
    }

    @Override
    public List<Seed> seeds() {
        return List.of(SEED);
    }

    @Override
    public void execute(ScenarioRun run) {
        List<Endpoint> listed = run.simulation().peers().stream()
                .limit(LISTED)
                .map(peer -> peer.plan().endpoint())
                .toList();
        run.simulation().seeds().publish(SEED, listed, List.of());
        ColdStart.of(run);
    }
}
