package org.kindling.peer.core.transaction;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.peer.core.operation.PendingOperation;
import org.kindling.peer.core.operation.PendingOperations;
import org.kindling.peer.core.operation.StorageRetry;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Transaction;

/** Follows own transactions until they are final or dropped, and announces the waiting ones again. */
public final class OwnTransactionTracker {
    private static final long REMIND_MILLIS = 10_000;
    /** Least time between two writes of the list of dropped transactions. */
    private static final long SAVE_DROPPED_MILLIS = 1_000;

    private final OwnTransactions own;
    private final VoidTransactions voided;
    private final OverdueTransactions overdue;
    private final FinalHeight finalHeight;
    private final Chain chain;
    private final Mempool mempool;
    private final Gossip gossip;
    private final StorageRetry storage;
    private final PendingOperations operations;
    private final Outbox out;

    private @Nullable Checkpoint lastFinal;
    private long nextSaveMillis;

    private long nextReminderMillis;

    public OwnTransactionTracker(
            OwnTransactions own,
            FinalHeight finalHeight,
            Chain chain,
            Mempool mempool,
            Gossip gossip,
            StorageRetry storage,
            PendingOperations operations,
            Outbox out,
            long nowMillis) {
        this.own = own;
        this.voided = new VoidTransactions(own, chain, mempool, nowMillis);
        this.overdue = new OverdueTransactions(own, chain, mempool);
        this.finalHeight = finalHeight;
        this.chain = chain;
        this.mempool = mempool;
        this.gossip = gossip;
        this.storage = storage;
        this.operations = operations;
        this.out = out;
        this.nextReminderMillis = nowMillis + REMIND_MILLIS;
    }

    /** Also called after every step, when the mempool and the chain agree again. */
    public void wake(long nowMillis) {

        boolean isReminderDue = nowMillis >= nextReminderMillis;
        boolean isChanged = own.isSearching(chain) || own.isReviewDue() || isReminderDue;
        if (storage.isBroken()) {

            own.saveFailed();
        }
        if (own.isSearching(chain)) {
            own.search(chain);
        }
        if (own.isReviewDue() || isReminderDue) {
            gossip.announceAgain(own.review(chain, mempool, nowMillis, out), out);
        }
        List<Transaction> allRemoved = mempool.takeRemoved();
        for (Transaction removed : allRemoved) {
            own.removed(removed, chain, mempool, nowMillis, out);
            if (!mempool.contains(removed.id())) {
                gossip.forgetRemoved(removed.id());
            }
        }
        Checkpoint checkpoint = finalHeight.lastFinal();
        if (isChanged || !checkpoint.equals(lastFinal)) {
            gossip.announceAgain(voided.review(allRemoved, nowMillis), out);
            lastFinal = checkpoint;
            own.forgetFinal(finalHeight.height(), finalHeight.forgottenHeight(), out);
        }
        if (isSaveDue() && nowMillis >= nextSaveMillis) {
            nextSaveMillis = nowMillis + SAVE_DROPPED_MILLIS;
            operations.expect(
                    out.persist(List.of(new StoredEntry.Dropped(own.saveDropped()))),
                    new PendingOperation.Housekeeping());
        }
        if (isReminderDue) {
            nextReminderMillis = nowMillis + REMIND_MILLIS;
            gossip.announceAgain(own.nextToAnnounce(Gossip.ANNOUNCED_MAX, mempool), out);
            gossip.announceAgain(overdue.nextToAnnounce(nowMillis), out);
        }
    }

    private boolean isSaveDue() {
        return own.isDroppedUnsaved() && !storage.isBroken();
    }

    public long nextDeadlineMillis() {
        if (own.isSearching(chain) || own.isReviewDue()) {
            return 0;
        }
        return isSaveDue() ? Math.min(nextSaveMillis, nextReminderMillis) : nextReminderMillis;
    }
}
