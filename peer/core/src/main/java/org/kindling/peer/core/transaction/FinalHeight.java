package org.kindling.peer.core.transaction;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.voting.Finality;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** How much of the best chain is final, so that what it does to own transactions counts as irreversible. */
public final class FinalHeight {
    /** Without validators, a block with so many on top of it counts as final. */
    static final int DEPTH = 64;

    /** Without validators, own transactions in so many blocks return after a reorganisation. */
    private static final int FOLLOWED_DEPTH = 4_096;

    private final NetworkSpec spec;
    private final Chain chain;
    private final Finality finality;

    /** The snapshot by which the disk removes own transactions, once it is final. */
    private @Nullable Hash base;

    private long baseHeight;

    public FinalHeight(NetworkSpec spec, Chain chain, Finality finality) {
        this.spec = spec;
        this.chain = chain;
        this.finality = finality;
    }

    /** Height of the last final block. */
    public long height() {
        if (!spec.voting().isOn()) {
            return Math.max(0, chain.height().value() - DEPTH);
        }
        PeerView.Finality view = finality.view();
        return chain.isOnBestChain(view.last().block()) ? view.lastHeight().value() : 0;
    }

    /** Height up to which included transactions are not followed any more. */
    long forgottenHeight() {
        return spec.voting().isOn() ? height() : chain.height().value() - FOLLOWED_DEPTH;
    }

    /** Starts with the newest snapshot on disk. */
    public void startAt(Snapshot snapshot) {
        base = snapshot.block();
        baseHeight = snapshot.height().value();
    }

    /** The entry that writes this snapshot of the best chain. */
    public StoredEntry entry(Snapshot snapshot) {
        Optional<Hash> earlier = Optional.ofNullable(base).filter(chain::isOnBestChain);
        long last = height();
        if (earlier.isEmpty() || baseHeight <= last) {
            startAt(snapshot);
        }
        return new StoredEntry.StateSnapshot(snapshot, earlier, Height.of(last));
    }

    /** The latest final checkpoint on disk. */
    Checkpoint lastFinal() {
        return finality.persisted().last();
    }
}
