package org.kindling.peer.lab.scenario.finality;

import java.math.BigInteger;
import java.time.Duration;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.UnfinalBlocks;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Height;

/**
 * For each attempt a new attacker joins, mines behind a partition and returns with its branch.
 */
public final class MajorityAttack extends Scenario {
    private static final int[] BLOCKS_WANTED = {1, 2, 4, 8, 16};
    private static final Duration TIMEOUT = ScenarioRun.INTERVAL.multipliedBy(60);
    private static final Duration POLL = Duration.ofSeconds(1);

    private final int percent;
    private final boolean hasVotes;

    private MajorityAttack(String name, int percent, boolean hasVotes) {
        super(
                name,
                10,
                "A miner with " + percent
                        + " % of the hash rate publishes heavier secret branches; no final block may be replaced, and a control run without votes measures how deep the attack reaches.");
        this.percent = percent;
        this.hasVotes = hasVotes;
    }

    public static MajorityAttack ofHalf() {
        return new MajorityAttack("majority-attack", 51, true);
    }

    public static MajorityAttack ofTwoThirds() {
        return new MajorityAttack("two-thirds-attack", 67, true);
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return hasVotes ? ConsensusSetup.byWorkWithVotes(peers) : ConsensusSetup.BY_WORK;
    }

    @Override
    public void execute(ScenarioRun run) {
        long withoutVotes = deepest(run.controlRun(new MajorityAttack(name(), percent, false)));
        long withVotes = deepest(run);
        run.measure("depthWithoutVotes", withoutVotes);
        run.measure("depthWithVotes", withVotes);
        run.expect(withoutVotes > 0, "the attacker replaced no block in the control run without votes");
        run.expect(Slots.latest(run).lastHeight().value() > BLOCKS_WANTED.length, "hardly anything became final");
        run.expectAgreement();
        run.expectFault("secret-branch");
    }

    /** @return the most blocks replaced at once */
    private long deepest(ScenarioRun run) {
        run.bootstrap(5, 0.2);
        long deepest = 0;
        for (int wanted : BLOCKS_WANTED) {
            deepest = Math.max(deepest, attack(run, wanted));
        }
        return deepest;
    }

    private long attack(ScenarioRun run, int wanted) {
        Simulation simulation = run.simulation();
        LabPeer witness = run.honest().get(0);
        LabPeer attacker = run.addMiner(percent / 100.0);
        simulation.start(attacker);
        simulation.runUntil(() -> view(attacker).head().equals(view(witness).head()), POLL, ScenarioRun.INTERVAL);
        Height fork = view(attacker).head().height();
        simulation.network().split(index -> index == attacker.index() ? 1 : 0);
        simulation.instruct(attacker, new Instruction.StartMining());
        long enough = fork.value() + wanted;
        simulation.runUntil(
                () -> view(witness).head().height().value() >= enough && isHeavier(attacker, witness), POLL, TIMEOUT);

        PeerView.Finality finality = view(witness).finality();
        UnfinalBlocks unfinalBlocks = UnfinalBlocks.above(fork, witness);
        if (isHeavier(attacker, witness)) {
            simulation.faultCounts().count("secret-branch");
        }
        simulation.network().heal();
        publishBranch(run, attacker);
        run.expect(
                !finality.isOn() || Slots.isStillFinal(run, finality),
                "a final block is no longer on every best chain");
        return unfinalBlocks.takenBack();
    }

    /** Restarts the attacker, so that it sends its branch to all its neighbours at once. */
    private static void publishBranch(ScenarioRun run, LabPeer attacker) {
        Simulation simulation = run.simulation();
        simulation.crash(attacker);
        simulation.start(attacker);
        simulation.instruct(attacker, new Instruction.StartMining());
        simulation.run(ScenarioRun.INTERVAL);
        simulation.crash(attacker);
    }

    private static PeerView view(LabPeer peer) {
        return peer.view().orElseThrow();
    }

    private static boolean isHeavier(LabPeer one, LabPeer other) {
        BigInteger work = view(other).head().work();
        return view(one).head().work().compareTo(work) > 0;
    }
}
