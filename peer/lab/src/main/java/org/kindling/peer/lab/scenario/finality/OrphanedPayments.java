package org.kindling.peer.lab.scenario.finality;

import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.SimulatedPayments;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/**
 * Payments whose peer has lost the disk on which it acknowledged them. The payer repeats only those of which a fault
 * has destroyed the last copy; all others must reach the ledger by themselves.
 */
final class OrphanedPayments {
    private final Simulation simulation;
    private final SimulatedPayments payers;
    private final Map<Transaction, LabPeer> orphaned = new LinkedHashMap<>();
    private final Map<Transaction, LabPeer> destroyed = new LinkedHashMap<>();

    OrphanedPayments(ScenarioRun run) {
        this.simulation = run.simulation();
        this.payers = run.paymentLoad();
    }

    /** Before the disk of this peer is replaced. A write can survive the crash without being acknowledged. */
    void noteThoseOf(LabPeer peer) {
        peer.disk().storedState().ownTransactions().stream()
                .filter(payment -> !payers.isPending(payment))
                .forEach(payment -> orphaned.put(payment, peer));
    }

    /** As soon as all peers run again. */
    void findDestroyed() {
        orphaned.forEach((payment, peer) -> {
            if (simulation.living().stream().noneMatch(any -> has(any, payment))) {
                destroyed.put(payment, peer);
            }
        });
    }

    private static boolean has(LabPeer peer, Transaction payment) {
        PeerView view = peer.view().orElseThrow();
        return view.waiting(payment.id()).isPresent()
                || view.account(Address.of(payment.body().sender())).nonce()
                        > payment.body().nonce()
                || peer.disk().storedState().ownTransactions().contains(payment);
    }

    /** Submits them again, and returns their number. */
    int repeatDestroyed() {
        destroyed.forEach((payment, peer) -> simulation.submit(peer, payment));
        return destroyed.size();
    }
}
