package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.lab.engine.LabDisk;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Contradictions;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

/**
 * A validator signs for the future beside a follower with the same fast clock. Then it starts from a backup with a
 * right clock, while only other validators can be reached. With an odd seed, the only one of them that has heard the
 * vote is cut off until the restored one has voted again; no peer with a right clock may then prove the contradiction.
 */
public final class RestoredAfterFastClock extends Scenario {
    private static final int AHEAD_SLOTS_MIN = 200;
    private static final int AHEAD_SLOTS_MAX = 300;
    private static final Duration PHASE = Slots.of(40);
    private static final Duration CALM = Duration.ofMinutes(3);

    public RestoredAfterFastClock() {
        super(
                "restored-after-fast-clock",
                5,
                "A validator signs with a clock that is ahead, and then starts from a backup with a right one; it may not be proven guilty, and must vote again when that time has come.");
    }

    /** The last peer only follows. */
    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(peers - 1, Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("faults");
        Contradictions contradictions = new Contradictions();
        simulation.addListener(contradictions);
        run.bootstrap(60, 0.05);
        LabPeer restored = simulation.peers().get(0);
        LabPeer follower = simulation.peers().get(simulation.peers().size() - 1);
        LabDisk.Backup backup = restored.disk().backup();
        Duration ahead = Slots.of(random.nextInt(AHEAD_SLOTS_MIN, AHEAD_SLOTS_MAX));

        LastSigned future = signAhead(run, List.of(restored, follower), ahead);
        simulation.crash(restored);
        boolean isHeardLate = simulation.seed() % 2 != 0;
        simulation.network().split(index -> isHeardLate && (index == 1 || index == follower.index()) ? 1 : 0);
        simulation.run(PHASE.dividedBy(2));

        simulation.network().split(index -> index == follower.index() ? 2 : isHeardLate && index == 1 ? 1 : 0);
        OrphanedPayments orphans = new OrphanedPayments(run);
        orphans.noteThoseOf(restored);
        if (random.nextBoolean()) {
            restored.disk().restoreWithRecord(backup);
        } else {
            restored.disk().startFromCopiedKeys();
        }
        restart(restored, Duration.ZERO);
        simulation.run(PHASE);
        LastSigned signed = restored.view().orElseThrow().ownValidator().signed();
        run.expect(
                signed.source().isAfter(future.source()) == isHeardLate,
                "it has signed " + signed + " after " + future);
        restart(follower, Duration.ZERO);
        simulation.network().heal();
        simulation.run(PHASE);
        if (restored.view().orElseThrow().ownValidator().hasTwin()) {
            ValidatorsLoseDisks.takeOver(run, restored);
        }
        orphans.findDestroyed();
        simulation.run(ahead);

        run.expect(
                simulation.runUntil(() -> ValidatorsLoseDisks.doAllVote(run), Slots.of(1), CALM),
                "not all validators vote again: " + ValidatorsLoseDisks.waits(run));
        run.measure("destroyedPayments", orphans.repeatDestroyed());
        run.expectAgreement();
        run.expect(contradictions.validators().isEmpty(), "contradicting votes of " + contradictions.validators());
    }

    /** The first of the two is the validator. */
    private static LastSigned signAhead(ScenarioRun run, List<LabPeer> two, Duration ahead) {
        Simulation simulation = run.simulation();
        simulation.network().split(index -> two.contains(simulation.peers().get(index)) ? 1 : 0);
        two.forEach(peer -> restart(peer, ahead));
        simulation.run(PHASE);
        LastSigned signed = two.get(0).view().orElseThrow().ownValidator().signed();
        run.expect(
                run.participants().spec().beginOf(signed.target())
                        > simulation.now().plus(PHASE).toEpochMilli(),
                "the validator has signed nothing for the future: " + signed);
        return signed;
    }

    private static void restart(LabPeer peer, Duration ahead) {
        if (peer.isAlive()) {
            peer.simulation().crash(peer);
        }
        peer.setClockAhead(ahead);
        peer.simulation().start(peer);
    }
}
