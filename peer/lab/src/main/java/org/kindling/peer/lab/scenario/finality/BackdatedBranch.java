package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.UnfinalBlocks;
import org.kindling.protocol.ledger.Voting;

/**
 * The coalition makes its chain meanwhile, behind a partition. Rationale: such a chain looks the same as one that is
 * made afterwards, since only the block itself says when it was made.
 */
public final class BackdatedBranch extends Scenario {
    private static final int SLOTS = 60;
    private static final double BACKING_MAX = 0.5;
    private static final Duration POLL = Duration.ofMillis(100);

    public BackdatedBranch() {
        super(
                "backdated-branch",
                10,
                "Four of five validators are away, and half of all return with a chain for the slots they missed; final blocks must stay, and the replaced ones must have had a low backing.",
                Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 1);
        simulation.run(Slots.of(10));
        List<LabPeer> all = Crashes.shuffledRunning(simulation);
        int survivors = Math.max(1, all.size() / 5);
        int coalition = all.size() / 2;
        partition(simulation, all.subList(survivors, survivors + coalition));
        all.subList(survivors + coalition, all.size()).forEach(simulation::crash);
        simulation.run(Slots.of(2));
        PeerView.Finality before = Slots.latest(run);
        simulation.run(Slots.of(SLOTS));

        UnfinalBlocks unfinal = UnfinalBlocks.above(before.lastHeight(), all.get(0));
        simulation.network().heal();
        run.awaitOneComponent(Duration.ofMinutes(2));
        boolean isOneTip = simulation.runUntil(() -> run.tips() == 1, POLL, Duration.ofMinutes(2));
        run.expect(isOneTip, "the peers do not agree on one tip");
        run.measure("depthAboveFinal", unfinal.takenBack());
        run.measure("backingBefore", unfinal.backing());
        run.expect(unfinal.takenBack() > 0, "the coalition replaced no block");
        run.expect(unfinal.backing() <= BACKING_MAX, "a replaced block had a backing of " + unfinal.backing());
        Slots.expectStillFinal(run, before);
        restartValidators(run, before);
        run.expectFault("partition");
    }

    private static void partition(Simulation simulation, List<LabPeer> coalition) {
        Set<Integer> members = new LinkedHashSet<>();
        coalition.forEach(peer -> members.add(peer.index()));
        simulation.network().split(index -> members.contains(index) ? 1 : 0);
    }

    private static void restartValidators(ScenarioRun run, PeerView.Finality before) {
        Simulation simulation = run.simulation();
        Crashes.shuffledStopped(simulation).forEach(simulation::start);
        boolean isFinal = Slots.awaitFinalAfter(run, before, POLL, Duration.ofMinutes(5));
        run.expect(isFinal, "with all validators running, nothing becomes final");
        Slots.expectStillFinal(run, before);
        run.expectAgreement();
    }
}
