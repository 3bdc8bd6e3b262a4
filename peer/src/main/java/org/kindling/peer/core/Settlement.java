package org.kindling.peer.core;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Snapshot;
import org.kindling.peer.boundary.StoredEntry;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;

/** How much of the best chain is settled, so that what it does to own transactions counts as irreversible. */
final class Settlement {
    /** Without validators, a block with so many on top of it counts as final. */
    static final int DEPTH = 64;

    /** Without validators, own transactions in so many blocks return after a reorganisation. */
    private static final int FOLLOWED_DEPTH = 4_096;

    /** The snapshot by which the disk removes own transactions, once it is settled. */
    private @Nullable Hash base;

    private long baseHeight;

    /** Height of the last settled block. */
    static long height(PeerComponents components) {
        if (!components.setup.spec().voting().isOn()) {
            return Math.max(0, components.chain.height().value() - DEPTH);
        }
        PeerView.Finality finality = components.finality.view();
        return components.chain.isOnBestChain(finality.last().block())
                ? finality.lastHeight().value()
                : 0;
    }

    /** Height up to which included transactions are not followed any more. */
    static long forgottenHeight(PeerComponents components) {
        return components.setup.spec().voting().isOn()
                ? height(components)
                : components.chain.height().value() - FOLLOWED_DEPTH;
    }

    /** Starts with the newest snapshot on disk. */
    void startAt(Snapshot snapshot) {
        base = snapshot.block();
        baseHeight = snapshot.height().value();
    }

    /** The entry that writes this snapshot of the best chain. */
    StoredEntry entry(Snapshot snapshot, PeerComponents components) {
        Optional<Hash> earlier = Optional.ofNullable(base).filter(components.chain::isOnBestChain);
        long settled = height(components);
        if (earlier.isEmpty() || baseHeight <= settled) {
            startAt(snapshot);
        }
        return new StoredEntry.StateSnapshot(snapshot, earlier, Height.of(settled));
    }
}
