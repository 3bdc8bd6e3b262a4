package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;

public final class CapsuleAlone extends Scenario {
    private static final int NEWCOMERS = 5;
    private static final Duration SETTLING = Duration.ofSeconds(20);
    private static final double JOINED_SECONDS_MAX = 10;

    public CapsuleAlone() {
        super(
                "capsule-alone",
                50,
                "The tracker is down from the start; with a capsule that names four doors every peer must join and have the chain within 10 seconds.");
    }

    @Override
    public int doors() {
        return ScenarioRun.DOORS;
    }

    @Override
    public void execute(ScenarioRun run) {
        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        List<LabPeer> founders = List.copyOf(run.simulation().peers());
        run.bootstrap(5, 1);
        run.expectJoined("founders", founders, JOINED_SECONDS_MAX);

        List<LabPeer> newcomers = run.join(NEWCOMERS);
        run.simulation().run(SETTLING);
        run.expectJoined("newcomers", newcomers, JOINED_SECONDS_MAX);
        run.expect(run.components() == 1, "the peers form " + run.components() + " components");
        run.expectAgreement();
        run.expectFault("tracker-silent");
    }
}
