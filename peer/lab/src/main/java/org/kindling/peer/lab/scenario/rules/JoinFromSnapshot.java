package org.kindling.peer.lab.scenario.rules;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.SnapshotFact;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.ChunkForger;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.FactCount;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.VouchedBlock;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

public final class JoinFromSnapshot extends Scenario {
    private static final int BLOCKS = 120;
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration WORKS_MAX = Duration.ofSeconds(15);

    public JoinFromSnapshot() {
        super(
                "join-from-snapshot",
                4,
                "A newcomer first meets a peer that forges chunks, and is killed while it fetches the history; it works from a true snapshot within 15 seconds, and ends with all blocks. Another one, whose capsule names a false block, takes nothing for final.",
                Voting.Stall.WAIT);
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return usual.with(RuleCommands.resting(0));
    }

    @Override
    public Limits limits() {
        return RuleCommands.withEarlySnapshots(Limits.standard());
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        LabPeer honest = simulation.peers().get(0);
        LabPeer forger = run.addUntrusted(
                plan(run, honest),
                (setup, stored, now) -> new ChunkForger(new Peer(setup, stored, now), simulation.faultCounts()));
        run.bootstrap(BLOCKS, 0.2);
        Height height = honest.view().orElseThrow().finality().lastHeight();
        Hash block = honest.view().orElseThrow().finality().last().block();
        FactCount taken = FactCount.of(simulation, SnapshotFact.Taken.class);

        LabPeer newcomer = run.add(
                plan(run, forger).with(to -> to.vouched = Optional.of(new VouchedBlock(height, block))), Peer::new);
        simulation.start(newcomer);
        Duration from = simulation.elapsed();
        run.expect(simulation.runUntil(() -> taken.count() > 0, POLL, WORKS_MAX), "the newcomer takes no snapshot");
        run.measure("snapshotSeconds", ScenarioRun.seconds(simulation.elapsed().minus(from)));
        run.expect(newcomer.view().orElseThrow().history().hasGap(), "the newcomer has waited for the history");
        simulation.run(Duration.ofMillis(simulation.random().stream("kill").nextInt(1_500)));
        simulation.crash(newcomer);
        simulation.start(newcomer);
        newcomer.disk()
                .storedState()
                .base()
                .ifPresent(base -> run.expect(
                        !base.header()
                                .height()
                                .isAbove(newcomer.view().orElseThrow().head().height()),
                        "the newcomer restarts below its snapshot"));
        simulation.run(WORKS_MAX);
        RuleCommands.expectHistories(run);

        // What it has fetched around the snapshot must be on its disk.
        simulation.run(Slots.of(2));
        long before = newcomer.view().orElseThrow().finality().lastHeight().value();
        simulation.crash(newcomer);
        simulation.start(newcomer);
        long after = newcomer.view().orElseThrow().head().height().value();
        run.expect(after >= before, "the newcomer restarts at block " + after + ", and had " + before);

        expectMisledPeerStops(run, honest, height);
        run.expectAgreement();
        LedgerAudit.expectClean(run, newcomer);
        run.expectFault("chunk-forged");
    }

    private static PeerPlan plan(ScenarioRun run, LabPeer known) {
        return run.participants()
                .newcomer(
                        run.simulation().peers().size(),
                        List.of(new Door(known.node(), known.plan().endpoint())));
    }

    private static void expectMisledPeerStops(ScenarioRun run, LabPeer honest, Height height) {
        VouchedBlock other = new VouchedBlock(height, Hash.sha256(new byte[] {1}));
        LabPeer misled = run.addUntrusted(plan(run, honest).with(to -> to.vouched = Optional.of(other)), Peer::new);
        run.simulation().start(misled);
        run.simulation().run(WORKS_MAX.multipliedBy(4));
        PeerView view = misled.view().orElseThrow();
        run.expect(
                view.history().isContradicted() && view.finality().lastHeight().isGenesis(),
                "a chain without the block of the capsule is accepted: " + view.history() + ", " + view.finality());
        run.simulation().crash(misled);
    }
}
