package org.kindling.peer.core.mempool;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.core.chain.state.StakesInBlock;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Greedy selection of transactions for one block: repeatedly the highest fee rate among those whose nonce is next.
 *
 * <p>Only senders reached before the block is full are looked up. Rationale: a pool can hold far more senders than a
 * block has room for.
 */
final class Selection {
    private final StateTrie state;
    private final Height height;
    private final StakesInBlock stakes;
    private final int most;
    private final List<Transaction> chosen = new ArrayList<>();
    private final Map<Address, Cursor> cursors = new LinkedHashMap<>();
    private final PriorityQueue<WaitingTransaction> unblocked = new PriorityQueue<>(WaitingTransaction.BEST_FIRST);

    /** Failures wait for all others, which may bring what their transactions lack. Their room is kept. */
    private final Map<Hash, WaitingTransaction> failures = new LinkedHashMap<>();

    private boolean takesFailures;
    private int bytesLeft;

    /** State of one sender: its next nonce, and transactions encountered before their turn. */
    private static final class Cursor {
        private final Map<Long, WaitingTransaction> early = new LinkedHashMap<>();
        private long nonce;

        Cursor(long nonce) {
            this.nonce = nonce;
        }
    }

    Selection(StateTrie state, Height height, StakesInBlock stakes, int bytesMax, int most) {
        this.most = most;
        this.state = state;
        this.height = height;
        this.stakes = stakes;
        this.bytesLeft = bytesMax;
    }

    int bytesLeft() {
        return bytesLeft;
    }

    /** No nonce of this sender is ever next. */
    void omit(Address sender) {
        cursors.put(sender, new Cursor(-1));
    }

    /** Selects these before all others, even if that exceeds the size of the block up to {@code bytesMax}. */
    void prefer(List<WaitingTransaction> urgent, int bytesMax) {
        int extra = Math.max(0, bytesMax - bytesLeft);
        bytesLeft += extra;
        takesFailures = true;
        urgent.forEach(this::offer);
        takesFailures = false;
        bytesLeft -= extra;
    }

    List<Transaction> of(Collection<WaitingTransaction> bestFirst) {
        offerAll(bestFirst);
        takesFailures = true;
        for (WaitingTransaction failure : failures.values()) {
            bytesLeft += failure.sizeBytes();
            offerAll(List.of(failure));
        }
        return List.copyOf(chosen);
    }

    private void offerAll(Collection<WaitingTransaction> bestFirst) {
        Iterator<WaitingTransaction> remaining = bestFirst.iterator();
        WaitingTransaction candidate = next(remaining);
        while (chosen.size() < most) {
            WaitingTransaction unblockedBest = unblocked.peek();
            if (unblockedBest == null && candidate == null) {
                break;
            }
            boolean isUnblockedBetter = candidate == null
                    || (unblockedBest != null && WaitingTransaction.BEST_FIRST.compare(unblockedBest, candidate) < 0);
            if (isUnblockedBetter && unblockedBest != null) {
                unblocked.remove();
                offer(unblockedBest);
            } else if (candidate != null) {
                offer(candidate);
                candidate = next(remaining);
            }
        }
    }

    private static @Nullable WaitingTransaction next(Iterator<WaitingTransaction> remaining) {
        return remaining.hasNext() ? remaining.next() : null;
    }

    private void offer(WaitingTransaction waiting) {
        Cursor cursor = cursors.computeIfAbsent(waiting.sender(), sender -> new Cursor(stakes.firstNonce(sender)));
        if (waiting.nonce() != cursor.nonce) {
            cursor.early.put(waiting.nonce(), waiting);
            return;
        }
        boolean fits = chosen.size() < most && waiting.sizeBytes() <= bytesLeft && !waiting.isExpired(height, state);
        if (fits && waiting.isFailure() && !takesFailures) {
            bytesLeft -= failures.put(waiting.id(), waiting) == null ? waiting.sizeBytes() : 0;
            return;
        }
        if (!fits || !stakes.takePaid(waiting.transaction())) {
            return;
        }
        chosen.add(waiting.transaction());
        bytesLeft -= waiting.sizeBytes();
        cursor.nonce++;
        WaitingTransaction follower = cursor.early.remove(cursor.nonce);
        if (follower != null) {
            unblocked.add(follower);
        }
    }
}
