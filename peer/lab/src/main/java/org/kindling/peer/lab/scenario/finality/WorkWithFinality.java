package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import org.kindling.peer.lab.scenario.FinalityDelays;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;

public final class WorkWithFinality extends Scenario {
    private static final int BLOCKS = 120;
    private static final double PACE_MIN = 0.7;
    private static final double INTERVALS_TO_FINAL_MAX = 7;

    public WorkWithFinality() {
        super(
                "work-with-finality",
                20,
                "Miners make blocks and validators vote on them; blocks must come at 70 % of the nominal rate at least, and 95 % of them must be final within seven intervals.");
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return ConsensusSetup.byWorkWithVotes(Math.max(4, peers / 2));
    }

    @Override
    public void execute(ScenarioRun run) {
        FinalityDelays finalityDelays = new FinalityDelays();
        run.simulation().addListener(finalityDelays);
        run.bootstrap(5, 0.2);
        finalityDelays.begin();
        long before = run.height();
        Duration time = ScenarioRun.INTERVAL.multipliedBy(BLOCKS);
        run.simulation().run(time);
        double pace = (run.height() - before) / (double) BLOCKS;
        run.measure("pace", pace);
        run.expect(pace >= PACE_MIN, "blocks come at " + pace + " of the nominal rate");
        finalityDelays.report(run, "intervals", ScenarioRun.INTERVAL, INTERVALS_TO_FINAL_MAX);
        run.expectAgreement();
    }
}
