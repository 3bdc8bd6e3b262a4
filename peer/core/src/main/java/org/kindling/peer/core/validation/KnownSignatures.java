package org.kindling.peer.core.validation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Transaction;

/**
 * Signatures that were recently found valid, so that a block need not check them again.
 *
 * <p>Keyed by id and signature together. Rationale: an id does not cover the signature, so a valid transaction proves
 * nothing about another signature under the same id. Transactions themselves are not kept: one can have 64 KiB, an
 * entry has about 300 bytes.
 */
public final class KnownSignatures {
    private record Known(Hash id, Signature signature) {
        static Known of(Transaction transaction) {
            return new Known(transaction.id(), transaction.signature());
        }

        /** Rationale: the id alone is random enough, and the generated methods of records are slow at first. */
        @Override
        public int hashCode() {
            return id.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Known that && id.equals(that.id) && signature.equals(that.signature);
        }
    }

    /** After {@link #tidy}, at most one in so many entries belongs to a transaction in a block. */
    private static final int ENTRIES_PER_INCLUDED = 4;

    private final Set<Known> known;
    private final int includedMax;
    /** By block, the oldest first. Rationale for leaving out empty blocks: no limit would count them. */
    private final Deque<List<Known>> included = new ArrayDeque<>();

    private int includedCount;
    /** Checked blocks whose transactions are not in {@link #known} yet. */
    private final List<List<Transaction>> fresh = new ArrayList<>();

    /** Keeps at most {@code most} entries and removes the oldest first. */
    public KnownSignatures(int most) {
        this.known = BoundedMap.set(most);
        this.includedMax = most / ENTRIES_PER_INCLUDED;
    }

    /** Adds a transaction from a checked batch. */
    public void add(VerifiedTransaction verified) {
        known.add(Known.of(verified.transaction()));
    }

    /**
     * Adds the transactions of a block whose body is valid, when they are needed or at the next {@link #tidy}.
     * Rationale: the block is still waiting to be applied.
     */
    public void addChecked(List<Transaction> transactions) {
        if (!transactions.isEmpty()) {
            fresh.add(transactions);
        }
    }

    private void addFresh() {
        for (List<Transaction> transactions : fresh) {
            List<Known> all = transactions.stream().map(Known::of).toList();
            known.addAll(all);
            included.addLast(all);
            includedCount += all.size();
        }
        fresh.clear();
    }

    /**
     * Removes those of older blocks. Rationale: only a reorganisation asks for them again, and they are most of the
     * signatures that a busy peer sees.
     */
    public void tidy() {
        addFresh();
        while (includedCount > includedMax) {
            List<Known> oldest = included.removeFirst();
            oldest.forEach(known::remove);
            includedCount -= oldest.size();
        }
    }

    /**
     * The transactions whose signature still needs a check, in the same order. Failures always do, because a copy
     * with the same id and signature may lack the failed transaction.
     */
    public List<Transaction> unknown(List<Transaction> transactions) {
        if (transactions.isEmpty()) {
            return transactions;
        }
        addFresh();
        if (known.isEmpty()) {
            return transactions;
        }
        return transactions.stream()
                .filter(transaction -> transaction.body().isFailure() || !known.contains(Known.of(transaction)))
                .toList();
    }
}
