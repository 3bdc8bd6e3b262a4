package org.kindling.protocol.ledger;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MerkleTree;

/**
 * The transactions of a block as an immutable list, which computes their size, root and short ids at most once.
 *
 * <p>Rationale: a template and its block share one list. Each further pass over the transactions is a cache miss for
 * each of them.
 */
public final class TransactionList extends AbstractList<Transaction> implements RandomAccess {
    private final Transaction[] transactions;
    private final int sizeBytes;
    /** Computed on first use, because blocks from the own disk are read without it. */
    private volatile @Nullable Hash root;
    /** Computed on first use, because a block that is only passed on needs no ids. */
    private volatile long @Nullable [] shortIds;

    private TransactionList(Transaction[] transactions) {
        this.transactions = transactions;
        int bytes = 0;
        for (Transaction transaction : transactions) {
            bytes += transaction.sizeBytes();
        }
        this.sizeBytes = bytes;
    }

    /** The list itself if it is of this class, otherwise a copy. */
    public static TransactionList of(List<Transaction> transactions) {
        return transactions instanceof TransactionList list
                ? list
                : new TransactionList(transactions.toArray(new Transaction[0]));
    }

    /** The total size of the canonical encodings. */
    public int sizeBytes() {
        return sizeBytes;
    }

    /** The RFC 9162 root over the ids. */
    public Hash root() {
        Hash known = root;
        if (known == null) {
            byte[] leaves = new byte[transactions.length * Hash.SIZE];
            for (int i = 0; i < transactions.length; i++) {
                transactions[i].writeLeafHash(leaves, i * Hash.SIZE);
            }
            known = MerkleTree.rootOfLeafHashes(leaves);
            root = known;
        }
        return known;
    }

    /** The {@link Transaction#shortId} of each, as a new array. */
    public long[] shortIds() {
        long[] known = shortIds;
        if (known == null) {
            known = new long[transactions.length];
            for (int i = 0; i < known.length; i++) {
                known[i] = transactions[i].shortId();
            }
            shortIds = known;
        }
        return known.clone();
    }

    @Override
    public Transaction get(int index) {
        return transactions[index];
    }

    @Override
    public int size() {
        return transactions.length;
    }

    /** Rationale: the inherited iterator makes two virtual calls for each element. */
    @Override
    public Iterator<Transaction> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < transactions.length;
            }

            @Override
            public Transaction next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return transactions[next++];
            }
        };
    }
}
