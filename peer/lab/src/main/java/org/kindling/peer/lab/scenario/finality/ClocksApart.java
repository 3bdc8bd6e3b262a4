package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.engine.StepListener;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.scenario.FinalityDelays;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Voting;

public final class ClocksApart extends Scenario {
    private static final int SLOTS = 50;
    private static final double PACE_MIN = 0.9;
    private static final double SLOTS_TO_FINAL_MAX = 8;
    private static final Duration POLL = Duration.ofMillis(100);

    /** Collects the peers that report a wrong clock. */
    private static final class ClockWarnings implements StepListener {
        private final Set<LabPeer> peers = new LinkedHashSet<>();

        @Override
        public void reported(ObservedStep observedStep, Fact fact) {
            if (fact instanceof Fact.ClockOff) {
                peers.add(observedStep.peer());
            }
        }
    }

    public ClocksApart() {
        super(
                "clocks-apart",
                10,
                "All clocks are off by up to half a slot, which must cost no slot; then two clocks are off by two slots and later by an hour: these validators must warn, and the others must not fork.",
                Voting.Stall.WAIT);
    }

    @Override
    public int doors() {
        return ScenarioRun.DOORS;
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        SplittableRandom random = simulation.random().stream("clocks");
        for (LabPeer peer : simulation.peers()) {
            peer.setClockAhead(Duration.ofMillis(random.nextLong(-Slots.MILLIS / 2, Slots.MILLIS / 2 + 1)));
        }
        FinalityDelays finalityDelays = new FinalityDelays();
        simulation.addListener(finalityDelays);
        run.bootstrap(5, 0.5);
        finalityDelays.begin();
        expectProgress(run, simulation.peers(), "paceWithin");
        // In fewer slots, one run of late blocks alone decides the 95th percentile.
        simulation.run(Slots.of(SLOTS));
        finalityDelays.report(run, "slots", Slots.of(1), SLOTS_TO_FINAL_MAX);

        skewTwoClocks(run, Slots.of(2), "paceBeyond");
        skewTwoClocks(run, Duration.ofHours(1), "paceByAnHour");
        skewedPeers(simulation).forEach(peer -> restart(simulation, peer, Duration.ZERO));
        PeerView.Finality before = Slots.latest(run);
        boolean areAllVoting = simulation.runUntil(() -> areAllBacking(run), POLL, Slots.of(30));
        run.expect(areAllVoting, "with correct clocks, a validator does not vote");
        Slots.expectStillFinal(run, before);
        run.expectAgreement();
    }

    private static List<LabPeer> skewedPeers(Simulation simulation) {
        List<LabPeer> all = simulation.peers();
        return all.subList(all.size() - 2, all.size());
    }

    /** Sets one clock ahead and one behind. These two peers start last, so they have many outbound links. */
    private static void skewTwoClocks(ScenarioRun run, Duration off, String figure) {
        Simulation simulation = run.simulation();
        ClockWarnings warnings = new ClockWarnings();
        simulation.addListener(warnings);
        restart(simulation, skewedPeers(simulation).get(0), off);
        restart(simulation, skewedPeers(simulation).get(1), off.negated());
        simulation.run(Slots.of(10));
        expectProgress(run, simulation.peers().subList(0, simulation.peers().size() - 2), figure);
        run.expect(
                warnings.peers.containsAll(skewedPeers(simulation)),
                "with clocks off by " + off + " only these peers warn: " + warnings.peers);
    }

    private static void restart(Simulation simulation, LabPeer peer, Duration ahead) {
        simulation.crash(peer);
        peer.setClockAhead(ahead);
        simulation.start(peer);
    }

    /** Expects a block in nearly every slot, advancing finality, and one chain among these peers. */
    private static void expectProgress(ScenarioRun run, List<LabPeer> peers, String figure) {
        Simulation simulation = run.simulation();
        LabPeer witness = peers.get(0);
        long from = height(witness);
        long finalFrom = Slots.latest(peers).last().slot().value();
        simulation.run(Slots.of(SLOTS));
        double pace = (height(witness) - from) / (double) SLOTS;
        run.measure(figure, pace);
        run.expect(pace >= PACE_MIN, figure + " is " + pace);
        long finalised = Slots.latest(peers).last().slot().value() - finalFrom;
        run.expect(finalised >= SLOTS / 2, "only " + finalised + " of " + SLOTS + " slots became final");
        boolean isOne = simulation.runUntil(() -> areOnOneChain(peers), POLL, Slots.of(10));
        run.expect(isOne, "the peers with correct clocks do not agree on one chain");
    }

    /**
     * Whether all these peers have the same chain, apart from the last two blocks, which a slow clock may consider too
     * early.
     */
    private static boolean areOnOneChain(List<LabPeer> peers) {
        PeerView witness = peers.get(0).view().orElseThrow();
        BlockHeader settled =
                witness.headerAt(Height.of(witness.head().height().value() - 2)).orElseThrow();
        return peers.stream().allMatch(peer -> peer.view().orElseThrow().isOnBestChain(settled.id()));
    }

    /** Whether all validators back the last final checkpoint. */
    private static boolean areAllBacking(ScenarioRun run) {
        PeerView view = run.honest().get(0).view().orElseThrow();
        return view.backing(view.finality().last().block()) == 1;
    }

    private static long height(LabPeer peer) {
        return peer.view().orElseThrow().head().height().value();
    }
}
