package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.FrozenPage;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.measure.Slots;
import org.kindling.protocol.ledger.Voting;

/** Few states are kept, so that blocks are frozen early, and the reunion reverts frozen ones. */
public final class ValidatorsApartForLong extends Scenario {
    private static final int STATES_KEPT = 16;
    private static final int SLOTS_MAX = 8 * FrozenPage.BLOCKS;
    private static final int CRASHES = 3;
    private static final double SLOTS_BETWEEN_CRASHES_MAX = 4;

    public ValidatorsApartForLong() {
        super(
                "validators-apart-for-long",
                4,
                "Two halves of the validators are apart until each has moved blocks that are not final out of memory; peers crash before and during the reunion, and finality must resume on one branch.",
                Voting.Stall.WAIT);
    }

    @Override
    public Limits limits() {
        Limits standard = Limits.standard();
        return standard.withChain(standard.chain().with(to -> to.statesKept = STATES_KEPT));
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("faults");
        run.bootstrap(10, 0.05);
        simulation.run(Slots.of(10));

        simulation.network().split(index -> index % 2);
        simulation.run(Slots.of(2));
        PeerView.Finality before = Slots.latest(run);
        long pages = 1 + random.nextInt(2);
        boolean isFrozen = simulation.runUntil(
                () -> run.honest().stream()
                        .allMatch(peer -> peer.disk().frozen().height() >= pages * FrozenPage.BLOCKS),
                Slots.of(1),
                Slots.of(SLOTS_MAX));
        run.expect(isFrozen, "blocks stay in memory while nothing becomes final");
        run.expect(Slots.latest(run).last().equals(before.last()), "half of the validators finalised a checkpoint");
        restartOne(simulation, random);

        simulation.network().heal();
        run.measure("reunitedSeconds", run.awaitOneComponent(Duration.ofMinutes(2)));
        for (int i = 0; i < CRASHES; i++) {
            restartOne(simulation, random);
        }
        boolean isFinal = simulation.runUntil(
                () -> Slots.latest(run).last().slot().isAfter(before.last().slot()),
                Slots.of(1),
                Duration.ofMinutes(5));
        run.expect(isFinal, "after the partition nothing becomes final");
        restartOne(simulation, random);

        run.expect(Slots.isStillFinal(run, before), "a final block is no longer on every best chain");
        run.expectAgreement();
        long frozenIds = run.honest().stream()
                .map(peer -> peer.disk().frozen().id(FrozenPage.BLOCKS))
                .distinct()
                .count();
        run.expect(frozenIds == 1, "the frozen blocks of the abandoned branch are not replaced");
        run.expectFault("partition");
    }

    private static void restartOne(Simulation simulation, SplittableRandom random) {
        simulation.run(Slots.of(random.nextDouble() * SLOTS_BETWEEN_CRASHES_MAX));
        List<LabPeer> living = simulation.living();
        LabPeer peer = living.get(random.nextInt(living.size()));
        simulation.crash(peer);
        simulation.run(Slots.of(0.5));
        simulation.start(peer);
    }
}
