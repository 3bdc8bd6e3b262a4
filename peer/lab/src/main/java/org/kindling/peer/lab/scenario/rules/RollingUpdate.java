package org.kindling.peer.lab.scenario.rules;

import java.util.List;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Forecast;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.measure.FactCount;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;

public final class RollingUpdate extends Scenario {
    private static final int PAUSE_SLOTS_MAX = 3;
    private static final int FROM_BLOCKS = 60;

    private final RuleSet first;

    public RollingUpdate() {
        this(RuleSet.FIRST);
    }

    private RollingUpdate(RuleSet first) {
        super(
                "rolling-update",
                4,
                "Under payments an upgrade is approved, and the validators are updated one by one; it takes effect at the stated height without a long pause of finality, and the last validator stops signing until it is updated too.",
                Voting.Stall.WAIT);
        this.first = first;
    }

    /** The seeds begin with each earlier version in turn. */
    @Override
    public Scenario drawn(long seed) {
        return new RollingUpdate(new RuleSet(1 + Math.floorMod(seed, RuleSet.LATEST_VERSION - 1), 0));
    }

    @Override
    public NetworkSpec spec(NetworkSpec usual) {
        return usual.with(first);
    }

    @Override
    public PeerPlan founder(PeerPlan usual) {
        return usual.with(to -> to.rulesVersionMax = first.version());
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(5, 1);
        List<LabPeer> peers = simulation.peers();
        int enough = Forecast.needed(peers.size());
        Height from = Height.of(run.height() + FROM_BLOCKS + 10L * enough);
        peers.forEach(
                peer -> RuleCommands.approve(peers.get(0), peer.plan().validator(), RuleCommands.resting(0), from));
        for (LabPeer peer : peers.subList(0, enough)) {
            simulation.run(Slots.of(10));
            update(peer);
        }
        PeerView view = peers.get(0).view().orElseThrow();
        simulation.run(Slots.of(10));
        run.expect(
                view.rules().proposals().stream()
                        .anyMatch(proposal -> proposal.unready().size() == peers.size() - enough),
                "the status does not name the validators that are not ready: " + view.rules());
        long pause = 0;
        long pauseMax = 0;
        for (int slot = 0; slot < FROM_BLOCKS + 40; slot++) {
            Checkpoint before = view.finality().last();
            simulation.run(Slots.of(1));
            pause = view.finality().last().equals(before) ? pause + 1 : 0;
            pauseMax = Math.max(pauseMax, pause);
            boolean isEarly =
                    view.rules().sequence() > 0 && from.isAbove(view.finality().lastHeight());
            run.expect(!isEarly, "the upgrade took effect before block " + from + " was final");
        }
        run.measure("pauseSlotsMax", pauseMax);
        run.expect(pauseMax <= PAUSE_SLOTS_MAX, "finality paused for " + pauseMax + " slots");
        run.expect(view.rules().active().version() == RuleSet.LATEST_VERSION, "the upgrade did not take effect");
        peers.subList(enough, peers.size()).forEach(late -> expectStopped(run, late));
        run.expectAgreement();
    }

    private static void expectStopped(ScenarioRun run, LabPeer late) {
        PeerView view = late.view().orElseThrow();
        run.expect(view.rules().versionNeeded() == RuleSet.LATEST_VERSION, late + " does not ask for an update");
        LastSigned signed = view.ownValidator().signed();
        Hash head = view.head().block();
        FactCount closed = FactCount.of(run.simulation(), Fact.LinkClosed.class);
        run.simulation().run(Slots.of(10));
        // Each end of a pair may try once, and both report the end of the link.
        run.expect(
                closed.count() <= 4L * run.simulation().peers().size(),
                late + " and the others keep dialling each other: " + closed.count() + " links closed");
        run.expect(
                view.ownValidator().signed().equals(signed)
                        && view.head().block().equals(head),
                late + " still signs");
        update(late);
    }

    private static void update(LabPeer peer) {
        peer.simulation().crash(peer);
        peer.update();
        peer.simulation().start(peer);
    }
}
