package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import java.time.Instant;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.protocol.ledger.Voting;

public final class ValidatorsRestart extends Scenario {
    private static final int BLOCKS = 110;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int SLOTS_TO_FINAL_MAX = 10;

    public ValidatorsRestart() {
        super(
                "validators-restart",
                5,
                "All validators crash at once after a hundred blocks; they must restart from their snapshots, keep every final checkpoint and finalise more within ten slots.",
                Voting.Stall.LEAK);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(BLOCKS, 1);
        PeerView.Finality before = Slots.latest(run);
        Crashes.ofAll(simulation);
        for (LabPeer peer : simulation.peers()) {
            run.expect(peer.disk().storedState().snapshot().isPresent(), peer + " has written no snapshot");
        }
        simulation.run(Slots.of(3));

        Crashes.shuffledStopped(simulation).forEach(simulation::start);

        Slots.expectStillFinal(run, before);
        Instant restartTime = simulation.now();
        boolean isFinal = simulation.runUntil(
                () -> Slots.latest(run)
                        .last()
                        .slot()
                        .isAfter(before.last().slot().plus(3)),
                POLL,
                Duration.ofMinutes(2));
        double slots = Slots.in(Duration.between(restartTime, simulation.now()));
        run.measure("slotsToFinal", slots);
        run.expect(
                isFinal && slots <= SLOTS_TO_FINAL_MAX,
                "no new checkpoint is final " + slots + " slots after the start");
        run.expectAgreement();
        run.expectFault("peer-killed");
    }
}
