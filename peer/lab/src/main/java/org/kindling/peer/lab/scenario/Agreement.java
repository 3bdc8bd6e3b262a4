package org.kindling.peer.lab.scenario;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.scenario.setup.SimulatedPayments;
import org.kindling.protocol.crypto.Hash;

/**
 * The final check of scenarios with payments: payments stop, every acknowledged payment is included, mining stops, and
 * all honest peers have the same tip. Where validators vote, finality must advance first ({@link FreshFinality}).
 *
 * <p>Two blocks of the same height compete until one of them is extended. So mining stops while there is one tip, and
 * resumes if another block was in flight.
 */
final class Agreement {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int ROUNDS_MAX = 5;

    private final ScenarioRun run;

    private Agreement(ScenarioRun run) {
        this.run = run;
    }

    static void reach(ScenarioRun run) {
        new Agreement(run).reach();
    }

    private void reach() {
        if (run.participants().spec().voting().isOn()) {
            run.measure("checkpointsToFreshFinality", FreshFinality.expect(run));
        }
        SimulatedPayments paymentLoad = run.paymentLoad();
        paymentLoad.stop();
        boolean isIncluded = run.simulation()
                .runUntil(
                        () -> missing().isEmpty(),
                        run.interval(),
                        run.interval().multipliedBy(60));
        run.expect(isIncluded, "an acknowledged transaction is not in the ledger: " + missing());
        settle();
        run.expect(run.tips() == 1, "with mining stopped there are still " + run.tips() + " tips");
        run.honest().stream()
                .findFirst()
                .flatMap(LabPeer::view)
                .flatMap(ProofFromFounders::fault)
                .ifPresent(fault -> run.expect(false, fault));
        for (LabPeer peer : run.honest()) {
            paymentLoad.firstSurplus(peer.view().orElseThrow()).ifPresent(surplus -> run.expect(false, surplus));
        }
        run.measure("components", run.components());
        run.measure("height", run.factRecorder().height());
        run.measure("transactions", paymentLoad.acknowledged());
        run.expect(paymentLoad.acknowledged() > 0, "no transaction was acknowledged");
    }

    private void settle() {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            run.simulation()
                    .runUntil(() -> run.tips() == 1, POLL, run.interval().multipliedBy(20));
            run.stopMining();
            run.simulation().run(run.interval());
            if (run.tips() == 1) {
                return;
            }
            run.startMining();
        }
    }

    /**
     * The first missing payment, if there is one. Asks one honest peer for each tip, since peers with the same tip have
     * the same state.
     */
    private Optional<String> missing() {
        Set<Hash> asked = new LinkedHashSet<>();
        for (LabPeer peer : run.honest()) {
            PeerView view = peer.view().orElseThrow();
            if (asked.add(view.head().block())) {
                Optional<String> missing = run.paymentLoad().firstMissing(view);
                if (missing.isPresent()) {
                    return missing;
                }
            }
        }
        return Optional.empty();
    }
}
