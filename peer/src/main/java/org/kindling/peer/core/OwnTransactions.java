package org.kindling.peer.core;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.DropReason;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Outbox;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.core.chain.state.StateTrie;
import org.kindling.peer.core.mempool.Mempool;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

/**
 * Tracks transactions submitted here: waiting, included, or dropped with the reason.
 *
 * <p>Rationale: an acknowledged submission is on disk and on its way, but not included. If another transaction of the
 * same sender uses the nonce, for instance while this peer was isolated, the payment is void, and clients must be able
 * to see that.
 *
 * <p>When a long branch is abandoned, a sender may have more waiting transactions than the mempool takes. The remaining
 * ones are kept here and retried.
 */
final class OwnTransactions {
    /**
     * Upper bound for remembered ids of included transactions; the oldest are removed first. Rationale: at full load
     * this covers an abandoned branch of more than two minutes.
     */
    private static final int INCLUDED_MAX = 65_536;
    /** Upper bound for remembered dropped transactions; the oldest are removed first. */
    private static final int DROPPED_MAX = 4_096;

    private static final int FILTER_BITS = 1 << 14;

    private static final List<Fault> TOO_EARLY =
            List.of(Fault.TOO_MANY_PENDING, Fault.NONCE_TOO_FAR, Fault.MEMPOOL_FULL);

    private final Map<Hash, Transaction> waiting = new LinkedHashMap<>();
    private final Set<Hash> included = BoundedMap.set(INCLUDED_MAX);
    private final Map<Hash, DropReason> dropped = new BoundedMap<>(DROPPED_MAX);

    void add(Transaction transaction) {
        waiting.put(transaction.id(), transaction);
    }

    /**
     * Handles a transaction of an earlier run that the mempool refused: it is retried later, or it is included or void.
     */
    void notRestored(Transaction transaction, Verdict verdict, StateTrie state, Height next) {
        if (isTooEarly(verdict)) {
            add(transaction);
        } else {
            dropped.put(transaction.id(), reason(transaction, verdict, state, next));
        }
    }

    private static boolean isTooEarly(Verdict verdict) {
        return verdict.refusal().filter(TOO_EARLY::contains).isPresent();
    }

    /**
     * The next waiting transactions to announce again, only those that the mempool can serve. Each call rotates the
     * order.
     */
    List<Hash> nextToAnnounce(int most, Mempool mempool) {
        List<Transaction> selected = waiting.values().stream()
                .filter(transaction -> mempool.contains(transaction.id()))
                .limit(most)
                .toList();
        for (Transaction transaction : selected) {
            waiting.remove(transaction.id());
            waiting.put(transaction.id(), transaction);
        }
        return selected.stream().map(Transaction::id).toList();
    }

    /** Why it was dropped, if it was. */
    Optional<DropReason> dropped(Hash transaction) {
        return Optional.ofNullable(dropped.get(transaction));
    }

    /**
     * Follows a change of the best chain; called after the mempool has followed it.
     *
     * @return those that were waiting and that the adopted blocks include
     */
    List<Hash> tipMoved(List<Block> adopted, List<Block> abandoned) {
        for (Block block : abandoned) {
            for (Transaction transaction : block.transactions()) {
                if (included.remove(transaction.id())) {
                    waiting.put(transaction.id(), transaction);
                }
            }
        }
        if (waiting.isEmpty()) {
            return List.of();
        }
        BitSet candidates = new BitSet(FILTER_BITS);
        waiting.values().forEach(transaction -> candidates.set(filterBit(transaction.shortId())));
        List<Hash> found = new ArrayList<>();
        for (Block block : adopted) {
            long[] shortIds = block.shortIds();
            for (int i = 0; i < shortIds.length; i++) {
                if (candidates.get(filterBit(shortIds[i]))) {
                    Hash id = block.transactions().get(i).id();
                    if (waiting.remove(id) != null) {
                        found.add(id);
                    }
                }
            }
        }
        included.addAll(found);
        return found;
    }

    /** Rationale: most transactions of a block were submitted elsewhere; their full ids need not be read. */
    private static int filterBit(long shortId) {
        return (int) shortId & (FILTER_BITS - 1);
    }

    /** Offers all waiting transactions to the mempool again, and drops those that can no longer be included. */
    void readmitAll(Mempool mempool, StateTrie state, Height next, Outbox out) {
        for (Transaction transaction : new ArrayList<>(waiting.values())) {
            Verdict verdict = mempool.readmit(transaction, state, next);
            if (verdict.refusal().isPresent() && !isTooEarly(verdict)) {
                DropReason reason = reason(transaction, verdict, state, next);
                waiting.remove(transaction.id());
                dropped.put(transaction.id(), reason);
                out.report(new Fact.SubmissionDropped(transaction.id(), reason));
            }
        }
    }

    /** A used nonce comes first: it says that the sender has made another payment. */
    private static DropReason reason(Transaction transaction, Verdict verdict, StateTrie state, Height next) {
        long nonce = transaction.body().nonce();
        Height expiry = transaction.body().expiry();
        Fault fault = verdict.refusal().orElse(Fault.CONFLICTING_TRANSACTION);
        if (nonce < state.account(transaction.sender()).nonce()) {
            fault = Fault.NONCE_USED;
        } else if (expiry.compareTo(next) < 0) {
            fault = Fault.TRANSACTION_EXPIRED;
        }
        return new DropReason(fault, nonce, expiry);
    }
}
