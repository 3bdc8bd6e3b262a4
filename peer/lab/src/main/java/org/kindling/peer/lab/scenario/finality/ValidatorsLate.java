package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.FreshFinality;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

/**
 * The seed selects one of six lengths, so that 600 consecutive seeds test each length a hundred times.
 */
public final class ValidatorsLate extends Scenario {
    private static final int[] SLOTS = {10, 30, 50, 150, 1_000, 10_000};
    private static final int CHECKPOINTS_TO_FINAL_MAX = 3;
    private static final double SLOT_SHARE = 0.9;

    private final Consumer<ScenarioRun> begin;
    private final Consumer<ScenarioRun> end;

    /**
     * @param begin injects the fault
     * @param end ends it
     */
    private ValidatorsLate(String name, String sentence, Consumer<ScenarioRun> begin, Consumer<ScenarioRun> end) {
        super(name, 6, sentence);
        this.begin = begin;
        this.end = end;
    }

    /** Every computation takes nine tenths of a slot, so that blocks and votes are late. */
    public static ValidatorsLate bySlowComputation() {
        return new ValidatorsLate(
                "validators-slow",
                "For 10 to 10,000 slots every computation takes nearly a slot; afterwards a newcomer and a returning peer must know within three checkpoints what is final.",
                run -> run.simulation().peers().forEach(peer -> peer.slowDown(Slots.of(SLOT_SHARE))),
                run -> run.simulation().peers().forEach(peer -> peer.slowDown(Duration.ZERO)));
    }

    /** Half of the validators are suspended, with their links open. */
    public static ValidatorsLate bySuspension() {
        return new ValidatorsLate(
                "validators-silent",
                "For 10 to 10,000 slots half of the validators are suspended; afterwards a newcomer and a returning peer must know within three checkpoints what is final.",
                run -> validators(run).stream()
                        .filter(peer -> peer.index() % 2 == 0)
                        .forEach(LabPeer::suspend),
                run -> validators(run).stream().filter(LabPeer::isSuspended).forEach(LabPeer::resume));
    }

    private static List<LabPeer> validators(ScenarioRun run) {
        return run.simulation()
                .peers()
                .subList(0, validators(run.simulation().peers().size()));
    }

    private static int validators(int peers) {
        return Math.max(4, peers * 2 / 3);
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(validators(peers), Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 0.2);
        LabPeer returning = simulation.peers().get(simulation.peers().size() - 1);
        simulation.crash(returning);
        long slots = SLOTS[(int) Math.floorMod(simulation.seed(), (long) SLOTS.length)];
        run.measure("slots", slots);
        begin.accept(run);
        simulation.run(Slots.of(slots));
        end.accept(run);
        simulation.run(Slots.of(2));
        simulation.start(returning);
        long checkpoints = FreshFinality.expect(run);
        run.measure("checkpointsToFinal", checkpoints);
        run.expect(
                checkpoints <= CHECKPOINTS_TO_FINAL_MAX,
                "it takes " + checkpoints + " checkpoints until all peers know a new final one");
        run.expectAgreement();
    }
}
