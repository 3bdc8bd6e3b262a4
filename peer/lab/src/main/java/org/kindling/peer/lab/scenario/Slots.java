package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;

/** Slots and final checkpoints of a simulated network whose validators take turns. */
public final class Slots {
    /** Length of one slot. */
    public static final long MILLIS = 2_000;

    private Slots() {}

    public static Duration of(long slots) {
        return Duration.ofMillis(slots * MILLIS);
    }

    /** This many slots, or a part of one. */
    public static Duration of(double part) {
        return Duration.ofMillis((long) (part * MILLIS));
    }

    /** The number of the slot at this time. */
    public static long at(Instant time) {
        return Duration.between(Simulation.ORIGIN, time).toMillis() / MILLIS;
    }

    /** How many slots this time lasts. */
    public static double in(Duration time) {
        return time.toMillis() / (double) MILLIS;
    }

    /** The latest finality of an honest peer. */
    public static PeerView.Finality latest(ScenarioRun run) {
        return latest(run.honest());
    }

    /** The latest finality of one of these peers. */
    public static PeerView.Finality latest(List<LabPeer> peers) {
        return peers.stream()
                .map(peer -> peer.view().orElseThrow().finality())
                .reduce((one, other) -> other.last().slot().isAfter(one.last().slot()) ? other : one)
                .orElseThrow();
    }

    /** Whether every honest peer still has this final block on its best chain. */
    public static boolean isStillFinal(ScenarioRun run, PeerView.Finality earlier) {
        return run.honest().stream().allMatch(peer -> holds(peer, earlier));
    }

    public static void expectStillFinal(ScenarioRun run, PeerView.Finality earlier) {
        run.expect(isStillFinal(run, earlier), "a final block is no longer on every best chain");
    }

    /** Runs until a later checkpoint is final; false if none is within the limit. */
    public static boolean awaitFinalAfter(ScenarioRun run, PeerView.Finality earlier, Duration poll, Duration limit) {
        return run.simulation()
                .runUntil(() -> latest(run).last().slot().isAfter(earlier.last().slot()), poll, limit);
    }

    /** Whether this peer still has this final block on its best chain. */
    public static boolean holds(LabPeer peer, PeerView.Finality earlier) {
        return peer.view()
                .orElseThrow()
                .headerAt(earlier.lastHeight())
                .filter(header -> header.id().equals(earlier.last().block()))
                .isPresent();
    }
}
