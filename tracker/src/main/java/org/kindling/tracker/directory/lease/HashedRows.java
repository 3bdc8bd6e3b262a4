package org.kindling.tracker.directory.lease;

import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * Rows that are found by a hash, in chains of two on average. The table grows by one bucket at a time (linear hashing).
 *
 * <p>The hash needs a random seed. Rationale: attackers choose addresses and info-hashes.
 */
public final class HashedRows extends PackedRows {
    private final IntToLongFunction hashOfRow;
    private final Field next;
    private final Field head;
    private final PackedRows buckets;

    public HashedRows(int rowsMax, Field last, IntToLongFunction hashOfRow) {
        super(rowsMax, last.thenUpTo(rowsMax));
        this.hashOfRow = hashOfRow;
        this.next = last.thenUpTo(rowsMax);
        this.head = Field.START.thenUpTo(rowsMax);
        this.buckets = new PackedRows(rowsMax, head);
    }

    /** A row, or {@link #NONE}. */
    public int find(long hash, IntPredicate isWanted) {
        int row = size() == 0 ? NONE : buckets.link(bucket(hash), head);
        while (row != NONE && !isWanted.test(row)) {
            row = link(row, next);
        }
        return row;
    }

    /** Must follow {@link #add}, once the row has its hash. */
    public void index(int added) {
        if (size() > 2L * buckets.size()) {
            int fresh = buckets.add();
            buckets.link(fresh, head, NONE);
            int split = fresh - Integer.highestOneBit(fresh);
            int row = buckets.link(split, head);
            buckets.link(split, head, NONE);
            while (row != NONE) {
                int after = link(row, next);
                chain(row);
                row = after;
            }
        }
        chain(added);
    }

    @Override
    public void remove(int row) {
        long hash = hashOfRow.applyAsLong(row);
        if (buckets.link(bucket(hash), head) == row) {
            buckets.link(bucket(hash), head, link(row, next));
        } else {
            link(find(hash, before -> link(before, next) == row), next, link(row, next));
        }
        super.remove(row);
    }

    private void chain(int row) {
        int bucket = bucket(hashOfRow.applyAsLong(row));
        link(row, next, buckets.link(bucket, head));
        buckets.link(bucket, head, row);
    }

    private int bucket(long hash) {
        int half = Integer.highestOneBit(buckets.size());
        int bucket = (int) hash & (2 * half - 1);
        return bucket < buckets.size() ? bucket : bucket - half;
    }
}
