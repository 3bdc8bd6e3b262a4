package org.kindling.tracker.directory.lease;

/**
 * A compact multiset of address keys for a million peers: two arrays with open addressing (linear probing).
 *
 * <p>The hash has a random seed. Rationale: an attacker who chooses addresses must not be able to cause collisions.
 *
 * <p>A key must not be 0, which marks an empty slot.
 */
public final class HostTally {
    private static final int SLOTS_MIN = 16;

    private final long seed;
    private long[] keys = new long[SLOTS_MIN];
    private int[] counts = new int[SLOTS_MIN];
    private int size;

    public HostTally(long seed) {
        this.seed = seed;
    }

    public int count(long key) {
        return counts[slot(key)];
    }

    /** The number of distinct keys. */
    public int size() {
        return size;
    }

    public void add(long key) {
        int slot = slot(key);
        if (keys[slot] == 0) {
            if (4L * (size + 1) > 3L * keys.length) {
                grow();
                slot = slot(key);
            }
            keys[slot] = key;
            size++;
        }
        counts[slot]++;
    }

    public void remove(long key) {
        int slot = slot(key);
        if (counts[slot] > 1) {
            counts[slot]--;
        } else if (counts[slot] == 1) {
            size--;
            close(slot);
        }
    }

    /** Moves back later entries of the probe sequence to close the gap (Knuth, vol. 3, §6.4, algorithm R). */
    private void close(int freed) {
        int gap = freed;
        int mask = keys.length - 1;
        for (int slot = (gap + 1) & mask; keys[slot] != 0; slot = (slot + 1) & mask) {
            int fromPreferred = (slot - preferredSlot(keys[slot])) & mask;
            int fromGap = (slot - gap) & mask;
            if (fromPreferred >= fromGap) {
                keys[gap] = keys[slot];
                counts[gap] = counts[slot];
                gap = slot;
            }
        }
        keys[gap] = 0;
        counts[gap] = 0;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldCounts = counts;
        keys = new long[2 * oldKeys.length];
        counts = new int[2 * oldKeys.length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldKeys[i] != 0) {
                int slot = slot(oldKeys[i]);
                keys[slot] = oldKeys[i];
                counts[slot] = oldCounts[i];
            }
        }
    }

    /** The slot of the key, or the empty slot where it belongs. */
    private int slot(long key) {
        int slot = preferredSlot(key);
        while (keys[slot] != key && keys[slot] != 0) {
            slot = (slot + 1) & (keys.length - 1);
        }
        return slot;
    }

    private int preferredSlot(long key) {
        return (int) HashMixer.of(seed ^ key) & (keys.length - 1);
    }
}
