package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.time.Instant;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.ledger.Voting;

public final class ValidatorsSplit extends Scenario {
    private static final int CHECKPOINTS_TO_ONE_HEAD_MAX = 2;
    private static final Duration POLL = Duration.ofMillis(100);

    public ValidatorsSplit() {
        super(
                "validators-split",
                10,
                "A partition splits the validators into two halves for five minutes; neither may finalise, and once it heals there must be one tip within two checkpoints.",
                Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 1);
        simulation.run(Slots.of(10));
        simulation.network().split(index -> index % 2);
        simulation.run(Slots.of(2));
        PeerView.Finality before = Slots.latest(run);
        simulation.run(Duration.ofMinutes(5));
        run.expect(run.tips() > 1, "the halves did not fork");
        PeerView.Finality during = Slots.latest(run);
        run.expect(during.last().equals(before.last()), "half of the validators finalised " + during.last());
        simulation.network().heal();

        run.measure("reunitedSeconds", run.awaitOneComponent(Duration.ofMinutes(2)));
        Instant from = simulation.now();
        boolean isOne = simulation.runUntil(() -> run.tips() == 1, POLL, Duration.ofMinutes(5));
        long toOneHead = Slots.at(simulation.now()) - Slots.at(from);
        run.measure("checkpointsToOneHead", toOneHead);
        run.expect(
                isOne && toOneHead <= CHECKPOINTS_TO_ONE_HEAD_MAX,
                "the peers agree on one tip only after " + toOneHead + " checkpoints");
        boolean isFinal = Slots.awaitFinalAfter(run, before, POLL, Duration.ofMinutes(5));
        run.measure("checkpointsToFinal", Slots.at(simulation.now()) - Slots.at(from));
        run.expect(isFinal, "after the partition nothing becomes final");
        Slots.expectStillFinal(run, before);
        run.expectAgreement();
        run.expectFault("partition");
    }
}
