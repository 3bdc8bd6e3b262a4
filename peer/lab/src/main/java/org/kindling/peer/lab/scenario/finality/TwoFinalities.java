package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.VotingFact;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Voting;

/**
 * No protocol prevents this conflict; the scenario checks that it is detected.
 */
public final class TwoFinalities extends Scenario {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration LINK_TIMEOUT = Duration.ofMinutes(1);

    private final Voting.Stall stall;

    /** The validators that each honest peer reports for double votes. */
    private static final class DoubleVoteReports implements StepListener {
        private final Map<Integer, Set<PublicKey>> reported = new TreeMap<>();

        @Override
        public void reported(ObservedStep observedStep, Fact fact) {
            if (fact instanceof VotingFact.Guilty guilty) {
                of(observedStep.peer()).add(guilty.validator());
            }
        }

        Set<PublicKey> of(LabPeer peer) {
            return reported.computeIfAbsent(peer.index(), any -> new LinkedHashSet<>());
        }
    }

    private TwoFinalities(String name, Voting.Stall stall, String sentence) {
        super(name, 10, sentence, stall);
        this.stall = stall;
    }

    public static TwoFinalities byFalseValidators() {
        return new TwoFinalities(
                "too-many-false-validators",
                Voting.Stall.WAIT,
                "A third to half of the validators vote on both sides of a partition, and both sides finalise; once it heals every peer must report the conflict and name these validators.");
    }

    public static TwoFinalities byLeak() {
        return new TwoFinalities(
                "validators-leak-apart",
                Voting.Stall.LEAK,
                "A partition lasts until the weight of the absent has leaked and both sides finalise; once it heals every peer must report the conflict, and no validator may be accused.");
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        DoubleVoteReports reports = new DoubleVoteReports();
        simulation.addListener(reports);
        run.bootstrap(10, 1);
        simulation.run(Slots.of(10));
        List<LabPeer> all = Crashes.shuffledRunning(simulation);
        int liars = stall == Voting.Stall.LEAK ? 0 : tooMany(run);
        List<LabPeer> left = new ArrayList<>();
        List<LabPeer> right = new ArrayList<>();
        for (int i = liars; i < all.size(); i++) {
            (i % 2 == 0 ? left : right).add(all.get(i));
        }
        split(run, all.subList(0, liars), right);
        PeerView.Finality ours = finalise(run, left);
        PeerView.Finality theirs = finalise(run, right);
        if (simulation.random().stream("links outlive the cut").nextBoolean()) {
            simulation.run(LINK_TIMEOUT);
        }

        simulation.network().heal();
        awaitConflictReports(run);
        run.expect(
                left.stream().allMatch(peer -> Slots.holds(peer, ours)),
                "a peer on one side has replaced its final blocks");
        run.expect(
                right.stream().allMatch(peer -> Slots.holds(peer, theirs)),
                "a peer on the other side has replaced its final blocks");
        long reported = run.honest().stream()
                .mapToLong(peer -> reports.of(peer).size())
                .min()
                .orElse(0);
        run.measure("falseValidators", liars);
        run.measure("named", reported);
        run.expect(
                liars == 0 ? reported == 0 : 3 * reported >= all.size(),
                reported + " of " + liars + " validators that voted twice are reported");
        run.expectFault("partition");
    }

    /** At least a third of the validators, at most half. */
    private static int tooMany(ScenarioRun run) {
        int all = run.simulation().peers().size();
        int least = (all + 2) / 3;
        return least + run.simulation().random().stream("false validators").nextInt(all / 2 - least + 1);
    }

    /** Puts half of the honest peers on each side, the Byzantine validators on one, and their clones on the other. */
    private void split(ScenarioRun run, List<LabPeer> liars, List<LabPeer> right) {
        Simulation simulation = run.simulation();
        simulation.faultCounts().count(liars.isEmpty() ? "weight-leaks-apart" : "third-votes-twice");
        Set<Integer> side = new LinkedHashSet<>();
        right.forEach(peer -> side.add(peer.index()));
        simulation.network().split(index -> side.contains(index) ? 1 : 0);
        simulation.run(Slots.of(4));
        for (LabPeer liar : liars) {
            run.untrustedPeers().add(liar);
            LabPeer clone = run.addClone(liar, right);
            side.add(clone.index());
            simulation.start(clone);
        }
    }

    private static PeerView.Finality finalise(ScenarioRun run, List<LabPeer> side) {
        Simulation simulation = run.simulation();
        long finalBefore = Slots.latest(side).last().slot().value();
        boolean isFinal = simulation.runUntil(
                () -> Slots.latest(side).last().slot().value() > finalBefore + 1, POLL, Duration.ofMinutes(10));
        run.expect(isFinal, "one side finalised nothing");
        return Slots.latest(side);
    }

    private static void awaitConflictReports(ScenarioRun run) {
        Simulation simulation = run.simulation();
        Duration from = simulation.elapsed();
        boolean isNoticed = simulation.runUntil(
                () -> run.honest().stream().allMatch(TwoFinalities::hasConflict), POLL, Duration.ofMinutes(3));
        run.measure("noticedSeconds", ScenarioRun.seconds(simulation.elapsed().minus(from)));
        long unaware = run.honest().stream().filter(peer -> !hasConflict(peer)).count();
        run.expect(isNoticed, unaware + " peers do not notice the conflict");
        simulation.run(Slots.of(20));
    }

    private static boolean hasConflict(LabPeer peer) {
        return peer.view().orElseThrow().finality().hasConflict();
    }
}
