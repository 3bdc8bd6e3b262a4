package org.kindling.peer.core.operation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.StorageFault;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.discovery.selfaddress.OwnRecord;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;

/**
 * Handles a disk that refuses writes: the peer serves existing data, accepts and produces nothing, and retries.
 *
 * <p>Blocks that could not be written are kept and written first once the disk works again. Until then no other blocks
 * are requested, so their number is bounded by those in flight. Rationale: a peer must recover from an hour with a full
 * disk without a manual restart. A log whose sync failed refuses all later writes by itself, so a retry cannot
 * hide a loss.
 */
public final class StorageRetry {
    /** Well within the ten seconds after which a disk with free space must be in use again. */
    private static final long RETRY_MILLIS = 5_000;

    private final OwnRecord ownRecord;
    private final PendingOperations operations;
    private final Outbox out;
    private final Map<Hash, Block> unwritten = new LinkedHashMap<>();
    private final List<PendingOperation.Write> postponed = new ArrayList<>();
    private long retryAtMillis = Long.MAX_VALUE;
    private boolean isBroken;

    public StorageRetry(OwnRecord ownRecord, PendingOperations operations, Outbox out) {
        this.ownRecord = ownRecord;
        this.operations = operations;
        this.out = out;
    }

    /** Whether the disk refuses writes. */
    public boolean isBroken() {
        return isBroken;
    }

    /** Handles a refused write. */
    public void failed(StorageFault cause, String reason, long nowMillis) {
        if (!isBroken) {
            isBroken = true;
            out.report(new Fact.StorageFailed(cause, reason));
        }
        if (retryAtMillis == Long.MAX_VALUE) {
            retryAtMillis = nowMillis + RETRY_MILLIS;
        }
    }

    /** Keeps an unwritten block, and the operation that continues after its write. */
    public void postpone(Block block, PendingOperation.Write write) {
        if (unwritten.putIfAbsent(block.id(), block) == null) {
            postponed.add(write);
        }
    }

    public void wake(long nowMillis) {
        if (nowMillis < retryAtMillis) {
            return;
        }
        retryAtMillis = Long.MAX_VALUE;
        List<StoredEntry> entries = new ArrayList<>();
        unwritten.values().forEach(block -> entries.add(new StoredEntry.CheckedBlock(block)));
        StoredEntry.RecordSequence probe = ownRecord.furtherReservation();
        entries.add(probe);
        Token token = out.persist(entries);
        operations.expect(token, new PendingOperation.TryDiskAgain(probe.sequence()));
    }

    /**
     * Resumes normal operation.
     *
     * @return postponed operations in their original order
     */
    public List<PendingOperation.Write> recovered(PendingOperation.TryDiskAgain attempt) {
        ownRecord.reserved(attempt.sequence());
        isBroken = false;
        out.report(new Fact.StorageRecovered(unwritten.size()));
        List<PendingOperation.Write> resumed = List.copyOf(postponed);
        unwritten.clear();
        postponed.clear();
        return resumed;
    }

    public long nextDeadline() {
        return isBroken ? retryAtMillis : Long.MAX_VALUE;
    }
}
