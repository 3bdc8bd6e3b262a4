package org.kindling.tracker.directory.lease;

import org.kindling.tracker.directory.lease.PackedRows.Field;

/** A compact multiset of address keys: 15 bytes for each key, with room for a million. */
public final class HostTally {
    private static final Field KEY = Field.START.then(Long.SIZE);

    private final long seed;
    private final Field count;
    private final HashedRows rows;

    /** @param totalMax of all counts together */
    public HostTally(int totalMax, long seed) {
        this.seed = seed;
        this.count = KEY.thenUpTo(totalMax);
        this.rows = new HashedRows(totalMax, count, row -> HashMixer.of(seed ^ key(row)));
    }

    public int count(long key) {
        return countIn(row(key));
    }

    /** The number of distinct keys. */
    public int size() {
        return rows.size();
    }

    public void add(long key) {
        int row = row(key);
        long before = countIn(row);
        if (row == PackedRows.NONE) {
            row = rows.add();
            rows.write(row, KEY, key);
            rows.index(row);
        }
        rows.write(row, count, before + 1);
    }

    public void remove(long key) {
        int row = row(key);
        long before = countIn(row);
        if (before > 1) {
            rows.write(row, count, before - 1);
        } else if (before == 1) {
            rows.remove(row);
        }
    }

    private int row(long key) {
        return rows.find(HashMixer.of(seed ^ key), row -> key(row) == key);
    }

    private long key(int row) {
        return rows.read(row, KEY);
    }

    private int countIn(int row) {
        return row == PackedRows.NONE ? 0 : (int) rows.read(row, count);
    }
}
