package org.kindling.localnet.show;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.kindling.api.json.JsonInline;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.process.Await;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.compare.Censors;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Transaction;

/** An account that pays while validators leave it out. Changes are made by one thread; any can read the state. */
final class CensoredPayer {
    private final LocalNetwork network;
    private final Address address;

    /** When each payment since the last change of the censors was submitted, until it is final or has failed. */
    private final Map<Hash, Double> waiting = new HashMap<>();

    private volatile Censors censors = Censors.NONE;
    private int finalised;
    private double longestWait;

    /** @param longestWait in seconds, also of a payment that still waits */
    record State(@JsonInline Censors censors, int finalised, int waiting, long longestWait) {}

    CensoredPayer(LocalNetwork network, Address address) {
        this.network = network;
        this.address = address;
    }

    Censors censors() {
        return censors;
    }

    /** Returns when all running peers behave so. Further censors begin a new count. */
    void setCensors(Censors next) {
        for (LocalPeer peer : next.equals(censors) ? List.<LocalPeer>of() : network.running()) {
            Function<PeerView, Censors> change = view -> {
                next.of(peer.number(), address).applyTo(view);
                return next;
            };
            peer.inJvm().ifPresent(running -> Await.result(running.node().ask(change), peer + " does not answer"));
        }
        synchronized (this) {
            if (next.omitting() > censors.omitting()) {
                waiting.clear();
                finalised = 0;
                longestWait = 0;
            }
            censors = next;
        }
    }

    /** Payments of other accounts are ignored. */
    synchronized void submitted(Transaction payment, double second) {
        if (payment.sender().equals(address)) {
            waiting.put(payment.id(), second);
        }
    }

    synchronized void failed(Hash payment) {
        waiting.remove(payment);
    }

    synchronized State update(Set<Hash> newlyFinal, double now) {
        waiting.values().forEach(submitted -> longestWait = Math.max(longestWait, now - submitted));
        newlyFinal.forEach(payment -> finalised += waiting.remove(payment) == null ? 0 : 1);
        return new State(censors, finalised, waiting.size(), Math.round(longestWait));
    }
}
