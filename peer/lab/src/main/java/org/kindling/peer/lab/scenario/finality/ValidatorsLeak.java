package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.time.Instant;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.ledger.Voting;

public final class ValidatorsLeak extends Scenario {
    private static final double SHARE = 0.8;
    private static final int SLOTS_MAX = 80;

    public ValidatorsLeak() {
        super(
                "validators-leak",
                10,
                "Four of five validators crash for good, and the weight of the absent leaks; within 80 slots the others must finalise again.",
                Voting.Stall.LEAK);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 1);
        simulation.run(Slots.of(10));
        Crashes.atRandom(simulation, SHARE);
        Instant crashTime = simulation.now();
        simulation.run(Slots.of(2));
        PeerView.Finality before = Slots.latest(run);

        boolean isFinal = Slots.awaitFinalAfter(run, before, Slots.of(1), Slots.of(300));

        double slots = Slots.in(Duration.between(crashTime, simulation.now()));
        run.measure("slotsToFinal", slots);
        run.expect(isFinal && slots <= SLOTS_MAX, "the remaining fifth finalises again only after " + slots + " slots");
        Slots.expectStillFinal(run, before);
        run.expectAgreement();
        run.expectFault("peer-killed");
    }
}
