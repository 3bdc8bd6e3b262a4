package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.List;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.protocol.ledger.Slot;

/**
 * The final check where validators vote: a newcomer joins the calm network, and then all honest peers, the newcomer
 * included, must finalise a checkpoint that is newer than its arrival.
 *
 * <p>Rationale: peers that counted the votes themselves hide a stuck finality. A newcomer knows only what the blocks
 * prove.
 */
public final class FreshFinality {
    private static final Duration POLL = Duration.ofMillis(250);
    /** Validators may have crashed a moment ago: reconnecting, and their silence after a restart, take some time. */
    private static final int CALM_INTERVALS = 30;

    private FreshFinality() {}

    /**
     * Records a failure if no such checkpoint is finalised.
     *
     * @return checkpoints from the moment every honest peer had all blocks until all agreed
     */
    public static long expect(ScenarioRun run) {
        Simulation simulation = run.simulation();
        Duration calm = run.interval().multipliedBy(CALM_INTERVALS);
        run.join(1);
        boolean haveAllBlocks =
                simulation.runUntil(() -> run.honest().stream().allMatch(peer -> isCaughtUp(run, peer)), POLL, calm);
        run.expect(haveAllBlocks, "a new or returning peer does not catch up with the chain");
        Slot from = run.participants().spec().slotAt(simulation.now().toEpochMilli());
        boolean isFinal = simulation.runUntil(() -> isFinalEverywhere(run, from), POLL, calm);
        long slots = run.participants()
                        .spec()
                        .slotAt(simulation.now().toEpochMilli())
                        .value()
                - from.value();
        run.expect(
                isFinal, "in a calm network no checkpoint after slot " + from + " is final everywhere: " + finals(run));
        return slots / run.participants().spec().voting().checkpointSlots();
    }

    private static boolean isCaughtUp(ScenarioRun run, LabPeer peer) {
        long height = peer.view().orElseThrow().head().height().value();
        return height > 0 && height >= run.height() - 1;
    }

    private static boolean isFinalEverywhere(ScenarioRun run, Slot from) {
        return run.honest().stream()
                .allMatch(peer -> !from.isAfter(
                        peer.view().orElseThrow().finality().last().slot()));
    }

    private static List<String> finals(ScenarioRun run) {
        return run.honest().stream()
                .map(peer ->
                        peer + " " + peer.view().orElseThrow().finality().last().slot())
                .toList();
    }
}
