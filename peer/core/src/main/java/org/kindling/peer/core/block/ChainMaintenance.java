package org.kindling.peer.core.block;

import java.util.List;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.peer.core.transaction.FinalHeight;

/** Writes snapshots, freezes old blocks and frees the memory of the chain. */
public final class ChainMaintenance {
    /** Time after a new block in which other peers on this machine may still be busy with it. */
    private static final long TIDY_AFTER_MILLIS = 250;

    private final Chain chain;
    private final FinalHeight finalHeight;
    private final StorageRetry storage;
    private final PendingOperations operations;
    private final Outbox out;

    private long tidyMillis = Long.MAX_VALUE;

    public ChainMaintenance(
            Chain chain, FinalHeight finalHeight, StorageRetry storage, PendingOperations operations, Outbox out) {
        this.chain = chain;
        this.finalHeight = finalHeight;
        this.storage = storage;
        this.operations = operations;
        this.out = out;
    }

    void tipMoved(long nowMillis) {
        tidyMillis = Math.min(tidyMillis, nowMillis + TIDY_AFTER_MILLIS);
        writeDue();
    }

    public void tidy(long nowMillis) {
        if (nowMillis >= tidyMillis) {
            chain.tidy();
            tidyMillis = Long.MAX_VALUE;
        }
    }

    /** Writes the snapshot and the page of old blocks that are due. */
    public void writeDue() {
        chain.stateFileDue().ifPresent(this::save);
        freezeOldBlocks();
    }

    /** Saves the state, so that the next start has little to compute. */
    public void leave() {
        if (!storage.isBroken()) {
            chain.stateFileDueAtStop().ifPresent(this::save);
        }
    }

    private void save(Snapshot snapshot) {
        operations.expect(out.persist(List.of(finalHeight.entry(snapshot))), new PendingOperation.Housekeeping());
    }

    private void freezeOldBlocks() {
        if (storage.isBroken()) {
            return;
        }
        chain.freezer()
                .next()
                .ifPresent(page -> operations.expect(
                        out.persist(List.of(new StoredEntry.OldBlocks(page))), new PendingOperation.Freeze(page)));
    }

    public void logged(PendingOperation.Freeze operation) {
        chain.freezer().written(operation.page());
        freezeOldBlocks();
    }
}
