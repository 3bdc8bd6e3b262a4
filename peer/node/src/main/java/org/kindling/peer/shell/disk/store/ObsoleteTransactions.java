package org.kindling.peer.shell.disk.store;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.storage.DroppedTransaction;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Finds own transactions that can be removed from the {@link OwnLog}: dropped ones, and those whose nonce was used, or
 * which had expired, in both the newest state file and an earlier one that is final.
 *
 * <p>Rationale: a state file is saved about every thousand blocks, so the log, which each start reads, stays short.
 *
 * <p>A search looks at a few transactions after each write. Rationale: votes wait for the disk, too.
 */
final class ObsoleteTransactions {
    private static final int CHECKED_AT_ONCE = 500;

    private Set<Hash> obsoleteBefore = new HashSet<>();
    /** The block of the state file in which these are obsolete. */
    private Optional<Hash> base = Optional.empty();

    private Height baseHeight = Height.GENESIS;
    private List<DroppedTransaction> dropped = List.of();
    private @Nullable Search search;

    /** Compares the transactions in the log with this state file. */
    private static final class Search {
        private final Snapshot snapshot;
        private final List<Hash> ids;
        private final Map<Address, Long> nonces = new HashMap<>();
        private final Set<Hash> obsolete = new HashSet<>();
        private int checked;

        Search(Snapshot snapshot, List<Hash> ids) {
            this.snapshot = snapshot;
            this.ids = ids;
        }

        boolean isDone() {
            return checked == ids.size();
        }

        void check(OwnLog own) throws IOException {
            int end = Math.min(ids.size(), checked + CHECKED_AT_ONCE);
            check(own.find(ids.subList(checked, end)));
            checked = end;
        }

        void check(List<Transaction> transactions) {
            for (Transaction transaction : transactions) {
                long nextNonce = nonces.computeIfAbsent(
                        transaction.sender(),
                        sender -> snapshot.state().account(sender).nonce());
                if (transaction.body().nonce() < nextNonce
                        || transaction.body().expiry().compareTo(snapshot.height()) < 0) {
                    obsolete.add(transaction.id());
                }
            }
        }
    }

    /** Uses this state file as the one that later ones are compared with. */
    void note(Snapshot snapshot, List<Transaction> own) {
        Search first = new Search(snapshot, List.of());
        first.check(own);
        obsoleteBefore = first.obsolete;
        startAt(snapshot);
    }

    private void startAt(Snapshot snapshot) {
        base = Optional.of(snapshot.block());
        baseHeight = snapshot.height();
    }

    /** Replaces the list of dropped transactions. */
    void dropped(List<DroppedTransaction> latest) {
        dropped = latest;
    }

    /** Starts to remove from the log what is obsolete in this state file and was in an earlier, final one. */
    void forget(StoredEntry.StateSnapshot entry, OwnLog own) throws IOException {
        while (search != null) {
            proceed(own);
        }
        if (base.isEmpty() || !base.equals(entry.earlier())) {
            obsoleteBefore = new HashSet<>();
        } else if (baseHeight.isAbove(entry.finalHeight())) {
            return;
        }
        startAt(entry.snapshot());
        search = new Search(entry.snapshot(), own.ids());
    }

    /** Continues the removal, if there is one. */
    void proceed(OwnLog own) throws IOException {
        Search current = search;
        if (current == null) {
            return;
        }
        current.check(own);
        if (current.isDone()) {
            search = null;
            obsoleteBefore.retainAll(current.obsolete);
            dropped.stream().map(DroppedTransaction::id).filter(own::contains).forEach(obsoleteBefore::add);
            own.forget(obsoleteBefore);
            current.obsolete.removeAll(obsoleteBefore);
            obsoleteBefore = current.obsolete;
        }
    }
}
