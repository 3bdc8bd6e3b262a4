package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.FrozenChain;
import org.kindling.peer.boundary.storage.FrozenPage;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.ledger.Voting;

/**
 * A stall of finality so long that blocks which are not final are frozen, and a reunion that reverts them.
 *
 * <p>Few states are kept, so that blocks are frozen early.
 */
public final class ValidatorsApartForLong extends Scenario {
    private static final int STATES_KEPT = 16;
    private static final int SLOTS_MAX = 8 * FrozenPage.BLOCKS;
    private static final int RETURN_SLOTS = 40;
    private static final int CRASHES = 3;
    private static final double SLOTS_BETWEEN_CRASHES_MAX = 4;

    private final boolean isLighterFinal;

    private ValidatorsApartForLong(String name, String fault, boolean isLighterFinal) {
        super(
                name,
                4,
                fault + "; peers crash before and during the reunion, and finality must resume on one branch.",
                Voting.Stall.WAIT);
        this.isLighterFinal = isLighterFinal;
    }

    public static ValidatorsApartForLong inHalves() {
        return new ValidatorsApartForLong(
                "validators-apart-for-long",
                "Two halves of the validators are apart until each has frozen blocks that are not final",
                false);
    }

    public static ValidatorsApartForLong returningApart() {
        return new ValidatorsApartForLong(
                "validators-return-apart",
                "One validator runs alone until it has frozen blocks that are not final, and the others return apart from it and finalise a lighter branch",
                true);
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

        simulation.network().split(index -> isLighterFinal ? Math.min(index, 1) : index % 2);
        List<LabPeer> absent = simulation.living().stream()
                .filter(peer -> isLighterFinal && peer.index() > 0)
                .toList();
        absent.forEach(simulation::crash);
        simulation.run(Slots.of(2));
        PeerView.Finality before = Slots.latest(run);
        long pages = 1L + random.nextInt(2);
        boolean isFrozen = awaitAll(run, peer -> peer.disk().frozen().height() >= pages * FrozenPage.BLOCKS);
        run.expect(isFrozen, "blocks stay in memory while nothing becomes final");
        run.expect(Slots.latest(run).last().equals(before.last()), "a minority finalised a checkpoint");
        absent.forEach(simulation::start);
        simulation.run(Slots.of(RETURN_SLOTS));
        run.expect(
                Slots.latest(run).last().equals(before.last()) != isLighterFinal,
                "only two thirds of the validators finalise, and they must");
        restartOne(simulation, random);

        simulation.network().heal();
        run.measure("reunitedSeconds", run.awaitOneComponent(Duration.ofMinutes(2)));
        for (int i = 0; i < CRASHES; i++) {
            restartOne(simulation, random);
        }
        boolean isFinal = Slots.awaitFinalAfter(run, before, Slots.of(1), Duration.ofMinutes(5));
        run.expect(isFinal, "after the partition nothing becomes final");
        restartOne(simulation, random);

        Slots.expectStillFinal(run, before);
        boolean isReplaced = awaitAll(run, ValidatorsApartForLong::hasFrozenItsBestChain);
        run.expect(isReplaced, "the frozen blocks of the abandoned branch are not replaced");
        restartOne(simulation, random);
        run.expectAgreement();
        run.expectFault("partition");
    }

    private static boolean awaitAll(ScenarioRun run, Predicate<LabPeer> condition) {
        Simulation simulation = run.simulation();
        return simulation.runUntil(
                () -> simulation.living().stream().allMatch(condition), Slots.of(1), Slots.of(SLOTS_MAX));
    }

    private static boolean hasFrozenItsBestChain(LabPeer peer) {
        FrozenChain frozen = peer.disk().frozen();
        return frozen.id(frozen.height())
                .filter(peer.view().orElseThrow()::isOnBestChain)
                .isPresent();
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
