package org.kindling.peer.lab.scenario.finality;

import org.kindling.peer.lab.scenario.FinalityDelays;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

public final class ValidatorsDecide extends Scenario {
    private static final int SLOTS = 120;
    private static final double SLOTS_TO_FINAL_MAX = 2;
    private static final double PACE_MIN = 0.95;

    public ValidatorsDecide() {
        super(
                "validators-decide",
                20,
                "All validators take turns and vote; nearly every slot must have a block, and 95 % of the blocks must be final within two slots.");
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(Math.max(4, peers / 2), Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        FinalityDelays finalityDelays = new FinalityDelays();
        run.simulation().addListener(finalityDelays);
        run.bootstrap(5, 1);
        finalityDelays.begin();
        long before = run.height();
        run.simulation().run(Slots.of(SLOTS));
        double pace = (run.height() - before) / (double) SLOTS;
        run.measure("pace", pace);
        run.expect(pace >= PACE_MIN, "only " + pace + " of the slots have a block");
        finalityDelays.report(run, "slots", Slots.of(1), SLOTS_TO_FINAL_MAX);
        run.expectAgreement();
    }
}
