package org.kindling.peer.lab.scenario.finality;

import java.time.Duration;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.Slots;
import org.kindling.peer.lab.scenario.setup.ConsensusSetup;
import org.kindling.protocol.ledger.Voting;

/**
 * Rationale: a machine with an empty clock battery starts with a wrong time and corrects it a little later. No other
 * validator can tell the only one that its clock is wrong.
 */
public final class ClockAhead extends Scenario {
    private static final Duration AHEAD = Duration.ofHours(1);
    /** Restarts, the time to find a new link, and the time from a block to its finality. */
    private static final Duration MARGIN = Slots.of(60);

    public ClockAhead() {
        super(
                "clock-ahead",
                3,
                "The only validator makes blocks with its clock an hour ahead until the clock is corrected; it must say how long the chain pauses, and continue then without help.",
                Voting.Stall.WAIT);
    }

    @Override
    public ConsensusSetup consensusSetup(int peers) {
        return new ConsensusSetup(1, Slots.MILLIS, Voting.Stall.WAIT);
    }

    @Override
    public void execute(ScenarioRun run) {
        Simulation simulation = run.simulation();
        run.bootstrap(10, 0.05);
        LabPeer validator = simulation.peers().get(0);
        restart(simulation, validator, AHEAD);
        simulation.run(Slots.of(20));
        run.expect(pauseMillis(simulation, validator) == 0, "it reports a pause while it makes blocks");

        restart(simulation, validator, Duration.ZERO);
        simulation.run(Slots.of(5));
        PeerView.Head last = validator.view().orElseThrow().head();
        long pauseMillis = pauseMillis(simulation, validator);
        run.measure("pauseMinutes", pauseMillis / 60_000.0);
        run.expect(
                Math.abs(pauseMillis - AHEAD.toMillis()) < MARGIN.toMillis(),
                "it reports a pause of " + Duration.ofMillis(pauseMillis));

        simulation.run(Duration.ofMillis(pauseMillis).minus(Slots.of(5)));
        run.expect(validator.view().orElseThrow().head().equals(last), "the chain grows during the pause");
        boolean isFinal = simulation.runUntil(
                () -> run.honest().stream().allMatch(peer -> isFinalAbove(peer, last)), Slots.of(1), MARGIN);
        run.expect(isFinal, "after the pause no new block becomes final on every peer");
        run.expect(pauseMillis(simulation, validator) == 0, "it still reports a pause");
        run.expectAgreement();
    }

    private static void restart(Simulation simulation, LabPeer peer, Duration ahead) {
        simulation.crash(peer);
        peer.setClockAhead(ahead);
        simulation.start(peer);
    }

    /** How long the chain still pauses according to this peer, whose clock is right; 0 if it does not. */
    private static long pauseMillis(Simulation simulation, LabPeer peer) {
        long until = peer.view().orElseThrow().pausedUntilMillis();
        return until == 0 ? 0 : until - simulation.now().toEpochMilli();
    }

    private static boolean isFinalAbove(LabPeer peer, PeerView.Head last) {
        return peer.view().orElseThrow().finality().lastHeight().compareTo(last.height()) > 0;
    }
}
