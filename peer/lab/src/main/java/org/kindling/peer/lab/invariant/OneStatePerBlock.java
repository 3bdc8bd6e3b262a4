package org.kindling.peer.lab.invariant;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.invariant.Invariants.NewTips;
import org.kindling.protocol.crypto.Hash;

/**
 * INV-002: every peer has the same state after the same block, whatever reorganisations led there, and the header of
 * the block names its root.
 */
final class OneStatePerBlock implements Invariant {
    private final Map<Hash, Hash> roots = new HashMap<>();

    @Override
    public String name() {
        return "INV-002 one state per block";
    }

    @Override
    public Optional<String> afterStep(ObservedStep observedStep) {
        return NewTips.in(observedStep).flatMap(view -> check(view, view.head()));
    }

    private Optional<String> check(PeerView view, PeerView.Head head) {
        Hash known = roots.putIfAbsent(head.block(), head.stateRoot());
        if (known != null && !known.equals(head.stateRoot())) {
            return Optional.of("has state " + head.stateRoot().shortHex() + " after block " + head.height()
                    + ", another peer has " + known.shortHex());
        }
        boolean isNamed = view.header(head.block())
                .map(header -> header.stateRoot().equals(head.stateRoot()))
                .orElse(false);
        return isNamed
                ? Optional.empty()
                : Optional.of("has a state root that differs from the one in its tip's header");
    }
}
