package org.kindling.peer.shell.disk.index;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Entries of (key, position), 8 bytes each, in the order of their positions; grows at its end.
 *
 * <p>Rationale: searching a few hundred entries one by one takes less time than reading them, and the newest entries
 * can be removed without looking at the others.
 */
final class PositionChunk {
    static final int ENTRY_BYTES = 2 * Long.BYTES;

    private static final int FIRST_BYTES = 8 * ENTRY_BYTES;

    private ByteBuffer entries;
    private int size;

    private PositionChunk(byte[] bytes) {
        this.entries = ByteBuffer.wrap(bytes);
        this.size = bytes.length;
    }

    static PositionChunk empty() {
        return new PositionChunk(new byte[0]);
    }

    /** The chunk with these bytes, which the caller must not use any more. */
    static PositionChunk wrap(byte[] bytes) {
        return new PositionChunk(bytes);
    }

    void add(long key, long position) {
        reserve(ENTRY_BYTES);
        entries.putLong(size, key).putLong(size + Long.BYTES, position);
        size += ENTRY_BYTES;
    }

    /** Appends entries of a later chunk. */
    void addAll(PositionChunk later, int from, int to) {
        reserve(to - from);
        entries.put(size, later.entries, from, to - from);
        size += to - from;
    }

    private void reserve(int bytes) {
        if (size + bytes > entries.capacity()) {
            int larger = Math.max(size + bytes, Math.max(FIRST_BYTES, 2 * entries.capacity()));
            entries = ByteBuffer.wrap(Arrays.copyOf(entries.array(), larger));
        }
    }

    /** Length in bytes. */
    int size() {
        return size;
    }

    /** The position in the entry that begins at this byte. */
    long positionAt(int offset) {
        return entries.getLong(offset + Long.BYTES);
    }

    /** Adds the positions of a key before another position to a list, newest first, until it has {@code max}. */
    void find(long key, long before, int max, List<Long> found) {
        for (int at = size - ENTRY_BYTES; at >= 0 && found.size() < max; at -= ENTRY_BYTES) {
            if (entries.getLong(at) == key && positionAt(at) < before) {
                found.add(positionAt(at));
            }
        }
    }

    /** Adds the positions of a key in a range to a list, oldest first, until it has {@code max}. */
    void findFrom(long key, long from, long before, int max, List<Long> found) {
        for (int at = 0; at < size && found.size() < max; at += ENTRY_BYTES) {
            if (entries.getLong(at) == key && positionAt(at) >= from && positionAt(at) < before) {
                found.add(positionAt(at));
            }
        }
    }

    /**
     * Removes the entries at this position and later ones.
     *
     * @return the number of bytes removed
     */
    int removeFrom(long position) {
        int before = size;
        while (size > 0 && positionAt(size - ENTRY_BYTES) >= position) {
            size -= ENTRY_BYTES;
        }
        return before - size;
    }

    byte[] toArray() {
        return Arrays.copyOf(entries.array(), size);
    }
}
