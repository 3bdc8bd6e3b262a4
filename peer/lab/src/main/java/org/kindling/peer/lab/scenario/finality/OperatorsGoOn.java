package org.kindling.peer.lab.scenario.finality;

import java.util.Comparator;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Voting;

public final class OperatorsGoOn extends Scenario {
    private static final double SHARE = 0.8;
    private static final int STUCK_SLOTS = 15;
    private static final int SLOTS_TO_FINAL_MAX = 6;

    public OperatorsGoOn() {
        super(
                "operators-go-on",
                10,
                "Four of five validators crash for good, and finality stops; two of three operators sign a recovery, and the others must finalise within six slots.",
                Voting.Stall.OPERATOR);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 1);
        simulation.run(Slots.of(10));
        List<LabPeer> crashed = Crashes.atRandom(simulation, SHARE);
        simulation.run(Slots.of(STUCK_SLOTS));
        PeerView.Finality before = Slots.latest(run);
        run.expect(before.isStalled(), "no peer reports that finality has stalled");

        LabPeer peer = run.honest().get(0);
        Payload goOn = new Payload.GoOn(signed(run, before, crashed));
        boolean isOrdered = simulation.runUntil(() -> run.paymentLoad().submit(peer, goOn), Slots.of(1), Slots.of(10));
        run.expect(isOrdered, "the recovery could not be submitted");
        long from = Slots.at(simulation.now());
        boolean isFinal = Slots.awaitFinalAfter(run, before, Slots.of(1), Slots.of(100));

        long slots = Slots.at(simulation.now()) - from;
        run.measure("slotsToFinal", slots);
        run.expect(
                isFinal && slots <= SLOTS_TO_FINAL_MAX, "the other validators finalise only after " + slots + " slots");
        Slots.expectStillFinal(run, before);
        run.expectAgreement();
        run.expectFault("peer-killed");
    }

    private static Recovery signed(ScenarioRun run, PeerView.Finality stuck, List<LabPeer> crashed) {
        List<PublicKey> absent = crashed.stream()
                .map(peer -> peer.plan().key().publicKey())
                .sorted()
                .toList();
        Recovery.Content content = new Recovery.Content(
                run.participants().spec().id(), run.participants().spec().rulesId(), stuck.last(), absent);
        List<Recovery.Approval> approvals = run.participants().operators().stream()
                .limit(2)
                .map(content::sign)
                .sorted(Comparator.comparing(Recovery.Approval::operator))
                .toList();
        return new Recovery(content, approvals);
    }
}
