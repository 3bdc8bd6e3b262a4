package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabDisk;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.PeerWithoutDistances;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.Contradictions;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

/**
 * After an outage, a validator starts from a backup before its machine has set the clock.
 *
 * <p>Rationale: to that validator, the old votes that a stale follower has look as if they were cast since its start.
 */
public final class RestoredWithSlowClock extends Scenario {
    private static final int BEHIND_SLOTS_MIN = 2;
    private static final int BEHIND_SLOTS_MAX = 120;
    private static final int PAUSE_SLOTS_MAX = 30;
    private static final Duration CALM = Duration.ofMinutes(3);

    /** Within the time in which an empty disk is taken for a first start. */
    private static final int YOUNG_SLOTS_MAX = 20;

    private final Variant variant;

    /** What makes the start harder. */
    public enum Variant {
        NONE,
        /** The follower has the same slow clock, and does not tell which validators run. */
        EARLIER_RELEASE,
        /** Only a copy of the key is left, and the clock shows the first slots of the network; a link may come late. */
        COPIED_KEY
    }

    public RestoredWithSlowClock() {
        this(Variant.NONE);
    }

    public RestoredWithSlowClock(Variant variant) {
        super(
                "restored-with-slow-clock",
                4,
                "A validator starts from a backup with a clock that is behind, and is corrected later; it may sign no contradicting vote, and must vote again without help.");
        this.variant = variant;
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
        if (variant == Variant.EARLIER_RELEASE) {
            run.add(
                    run.participants().newcomer(simulation.peers().size(), trackers(), List.of()),
                    (setup, stored, now) -> new PeerWithoutDistances(new Peer(setup, stored, now)));
        }
        run.bootstrap(60, 0.05);
        LabPeer restored = simulation.peers().get(0);
        LabPeer follower = simulation.peers().get(simulation.peers().size() - 1);

        boolean isFollowerOlder = random.nextBoolean();
        if (isFollowerOlder) {
            simulation.crash(follower);
            pause(simulation, random);
        }
        LabDisk.Backup backup = restored.disk().backup();
        Duration backedUp = simulation.elapsed();
        if (random.nextBoolean()) {
            simulation.crash(restored);
        }
        pause(simulation, random);
        if (!isFollowerOlder) {
            simulation.crash(follower);
        }
        if (!restored.isAlive()) {
            simulation.start(restored);
        }
        pause(simulation, random);
        simulation.living().forEach(simulation::crash);
        OrphanedPayments orphans = new OrphanedPayments(run);
        orphans.noteThoseOf(restored);
        restored.disk().restoreWithRecord(backup);
        if (variant == Variant.COPIED_KEY) {
            restored.disk().startFromCopiedKeys();
        }

        List<LabPeer> slow = isFollowerSlow(random) ? List.of(restored, follower) : List.of(restored);
        Duration behind = behind(simulation.elapsed(), backedUp, random);
        slow.forEach(peer -> peer.setClockAhead(behind.negated()));
        startBoth(restored, follower, random);
        correctLater(simulation, random, slow, behind);
        orphans.findDestroyed();

        run.expect(
                simulation.runUntil(() -> ValidatorsLoseDisks.doAllVote(run), Slots.of(1), CALM),
                "not all validators vote again: " + ValidatorsLoseDisks.waits(run));
        run.measure("destroyedPayments", orphans.repeatDestroyed());
        run.expectAgreement();
        run.expect(contradictions.validators().isEmpty(), "contradicting votes of " + contradictions.validators());
        run.expectFault("disk-restored");
    }

    private void startBoth(LabPeer restored, LabPeer follower, SplittableRandom random) {
        Simulation simulation = restored.simulation();
        if (variant == Variant.COPIED_KEY && random.nextBoolean()) {
            simulation.start(restored);
            pause(simulation, random);
        }
        simulation.start(follower);
        if (!restored.isAlive()) {
            simulation.start(restored);
        }
    }

    private boolean isFollowerSlow(SplittableRandom random) {
        return variant == Variant.NONE ? random.nextBoolean() : variant == Variant.EARLIER_RELEASE;
    }

    /** A machine that is restored as a whole continues at the time of its image. */
    private Duration behind(Duration now, Duration backedUp, SplittableRandom random) {
        if (variant == Variant.COPIED_KEY) {
            return now.minus(Slots.of(random.nextInt(YOUNG_SLOTS_MAX)));
        }
        return random.nextBoolean()
                ? now.minus(backedUp)
                : Slots.of(random.nextInt(BEHIND_SLOTS_MIN, BEHIND_SLOTS_MAX));
    }

    /** The other validators return before or after that. */
    private static void correctLater(
            Simulation simulation, SplittableRandom random, List<LabPeer> slow, Duration behind) {
        pause(simulation, random);
        if (random.nextInt(3) == 0) {
            startOthers(simulation);
            pause(simulation, random);
        }
        boolean isRestart = random.nextBoolean();
        slow.forEach(peer -> correct(peer, behind, isRestart));
        pause(simulation, random);
        startOthers(simulation);
    }

    private static void pause(Simulation simulation, SplittableRandom random) {
        simulation.run(Slots.of(2 + random.nextDouble() * PAUSE_SLOTS_MAX));
    }

    private static void correct(LabPeer peer, Duration behind, boolean isRestart) {
        peer.setClockAhead(Duration.ZERO);
        if (isRestart) {
            peer.simulation().crash(peer);
            peer.simulation().start(peer);
        } else {
            peer.wakeAfter(behind);
        }
    }

    private static void startOthers(Simulation simulation) {
        simulation.peers().stream().filter(peer -> !peer.isAlive()).forEach(simulation::start);
    }
}
