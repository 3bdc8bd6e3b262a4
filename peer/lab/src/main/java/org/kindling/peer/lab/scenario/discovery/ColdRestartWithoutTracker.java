package org.kindling.peer.lab.scenario.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.fault.Crashes;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.protocol.ledger.BlockHeader;

public final class ColdRestartWithoutTracker extends Scenario {
    private static final Duration OUTAGE = Duration.ofMinutes(1);
    /** After this long a payment is checked and its write to disk has begun, so that the crash can interrupt it. */
    private static final Duration WRITE_BEGUN = Duration.ofMillis(3);

    private static final double RECOVERY_SECONDS_MAX = 30;

    public ColdRestartWithoutTracker() {
        super(
                "cold-restart-without-tracker",
                40,
                "All peers crash at once and restart without the tracker; they must find each other from their own disks within 30 seconds, and no synced block may be lost.");
    }

    @Override
    public void execute(ScenarioRun run) {
        run.bootstrap(10, 1);
        run.simulation().run(Duration.ofSeconds(45));

        run.tracker().setBehaviour(LabTracker.Behaviour.DOWN);
        run.paymentLoad().payAllAtOnce();
        run.simulation().run(WRITE_BEGUN);
        Crashes.ofAll(run.simulation());
        Map<Integer, List<BlockHeader>> onDisk = new TreeMap<>();
        for (LabPeer peer : run.simulation().peers()) {
            onDisk.put(peer.index(), peer.disk().storedState().headers());
        }
        run.simulation().run(OUTAGE);
        Crashes.shuffledStopped(run.simulation()).forEach(run.simulation()::start);
        double recoverySeconds = run.awaitOneComponent(Duration.ofMinutes(2));
        run.measure("recoverySeconds", recoverySeconds);
        run.expect(
                recoverySeconds <= RECOVERY_SECONDS_MAX,
                "the peers formed one component only after " + recoverySeconds + " s, at most " + RECOVERY_SECONDS_MAX);
        onDisk.forEach(
                (index, headers) -> expectAll(run, run.simulation().peers().get(index), headers));
        run.measure(
                "blocksOnDisk",
                onDisk.values().stream().mapToInt(List::size).max().orElse(0));
        run.expectAgreement();
        run.expectFault("tracker-silent");
        run.expectFault("peer-killed");
        run.expectFault("disk-tail-lost");
    }

    private static void expectAll(ScenarioRun run, LabPeer peer, List<BlockHeader> headers) {
        PeerView view = peer.view().orElseThrow();
        for (BlockHeader header : headers) {
            run.expect(view.block(header.id()).isPresent(), peer + " has lost " + header);
        }
        long highest = headers.stream()
                .mapToLong(header -> header.height().value())
                .max()
                .orElse(0);
        long now = view.head().height().value();
        run.expect(now >= highest, peer + " had height " + highest + " on disk and restarted at height " + now);
    }
}
