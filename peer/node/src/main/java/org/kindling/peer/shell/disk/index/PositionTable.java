package org.kindling.peer.shell.disk.index;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.shell.disk.ChainPosition;
import org.kindling.protocol.ledger.Height;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.Serializer;

/**
 * Finds positions in the chain by a key of 64 bits; a key may have many.
 *
 * <p>New entries are gathered in memory, in buckets by the first bits of their keys. Once there are many, each bucket
 * is appended to its last {@link PositionChunk} on disk. Answers contain both. Rationale: an operation of MapDB takes
 * about 20 microseconds, for one entry as for a hundred.
 *
 * <p>On disk: bucket (2), first position (8) → chunk. Chunks are small, because a chunk that grows is written anew.
 */
final class PositionTable {
    private static final int BUCKET_BITS = 10;
    private static final int CHUNK_BYTES_MAX = 8 * 1_024;

    private static final int INDEX_BITS = 24;
    private static final long INDEX_MAX = (1L << INDEX_BITS) - 1;
    private static final long HEIGHT_MAX = Long.MAX_VALUE >>> INDEX_BITS;

    private final BTreeMap<byte[], byte[]> chunks;
    private final int gatheredMax;
    private final PositionChunk[] buckets = new PositionChunk[1 << BUCKET_BITS];
    private int gathered;
    /** No entry on disk is later than this; unknown at first. */
    private long writtenTo = Long.MAX_VALUE;

    /** @param gatheredMax maximum number of entries in memory, each of 16 bytes and as many in reserve */
    PositionTable(DB file, String name, int gatheredMax) {
        this.chunks = file.treeMap(name, Serializer.BYTE_ARRAY, Serializer.BYTE_ARRAY)
                .valuesOutsideNodesEnable()
                .createOrOpen();
        this.gatheredMax = gatheredMax;
        clear();
    }

    private void clear() {
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            buckets[bucket] = PositionChunk.empty();
        }
        gathered = 0;
    }

    /** Adds a position that is not before any other in the table. */
    void add(long key, ChainPosition position) {
        if (gathered == gatheredMax) {
            write();
        }
        buckets[bucket(key)].add(key, packed(position));
        gathered++;
    }

    /** The positions of a key before another position, newest first. */
    List<ChainPosition> find(long key, ChainPosition before, int max) {
        List<Long> found = new ArrayList<>();
        int bucket = bucket(key);
        long end = packed(before);
        buckets[bucket].find(key, end, max, found);
        Iterator<Map.Entry<byte[], byte[]>> written =
                chunks.descendingEntryIterator(chunkKey(bucket, 0), true, chunkKey(bucket, end), false);
        while (found.size() < max && written.hasNext()) {
            PositionChunk.wrap(written.next().getValue()).find(key, end, max, found);
        }
        return found.stream().map(PositionTable::unpacked).toList();
    }

    /** The positions of a key from one position on and before another, oldest first. */
    List<ChainPosition> findFrom(long key, ChainPosition from, ChainPosition before, int max) {
        List<Long> found = new ArrayList<>();
        int bucket = bucket(key);
        long start = packed(from);
        long end = packed(before);
        if (start <= writtenTo && start < end) {
            Map.Entry<byte[], byte[]> first = chunkBefore(bucket, start);
            if (first != null) {
                PositionChunk.wrap(first.getValue()).findFrom(key, start, end, max, found);
            }
            Iterator<byte[]> later = chunks.valueIterator(chunkKey(bucket, start), true, chunkKey(bucket, end), false);
            while (found.size() < max && later.hasNext()) {
                PositionChunk.wrap(later.next()).findFrom(key, start, end, max, found);
            }
        }
        buckets[bucket].findFrom(key, start, end, max, found);
        return found.stream().map(PositionTable::unpacked).toList();
    }

    /** Removes all positions from this height on. */
    void removeFrom(long height) {
        long first = packed(new ChainPosition(new Height(height), 0));
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            gathered -= buckets[bucket].removeFrom(first) / PositionChunk.ENTRY_BYTES;
            if (first <= writtenTo) {
                removeWritten(bucket, first);
            }
        }
        writtenTo = Math.min(writtenTo, first - 1);
    }

    private void removeWritten(int bucket, long first) {
        Map.Entry<byte[], byte[]> last = chunkBefore(bucket, Long.MAX_VALUE);
        while (last != null && firstPosition(last) >= first) {
            chunks.remove(last.getKey());
            last = chunkBefore(bucket, firstPosition(last));
        }
        if (last != null) {
            PositionChunk left = PositionChunk.wrap(last.getValue());
            if (left.removeFrom(first) > 0) {
                chunks.put(last.getKey(), left.toArray());
            }
        }
    }

    /** Writes what is gathered in memory. */
    void write() {
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            PositionChunk added = buckets[bucket];
            if (added.size() > 0) {
                write(bucket, added);
                writtenTo = Math.max(writtenTo, added.positionAt(added.size() - PositionChunk.ENTRY_BYTES));
            }
        }
        clear();
    }

    private void write(int bucket, PositionChunk added) {
        Map.Entry<byte[], byte[]> last = chunkBefore(bucket, Long.MAX_VALUE);
        if (last != null && last.getValue().length + added.size() <= CHUNK_BYTES_MAX) {
            PositionChunk longer = PositionChunk.wrap(last.getValue());
            longer.addAll(added, 0, added.size());
            chunks.put(last.getKey(), longer.toArray());
            return;
        }
        for (int from = 0; from < added.size(); from += CHUNK_BYTES_MAX) {
            PositionChunk part = PositionChunk.empty();
            part.addAll(added, from, Math.min(added.size(), from + CHUNK_BYTES_MAX));
            chunks.put(chunkKey(bucket, part.positionAt(0)), part.toArray());
        }
    }

    /** The last chunk of the bucket that begins before this position. */
    private Map.@Nullable Entry<byte[], byte[]> chunkBefore(int bucket, long position) {
        Map.Entry<byte[], byte[]> found = chunks.lowerEntry(chunkKey(bucket, position));
        return found == null || ByteBuffer.wrap(found.getKey()).getShort() != bucket ? null : found;
    }

    private static long firstPosition(Map.Entry<byte[], byte[]> chunk) {
        return ByteBuffer.wrap(chunk.getKey()).getLong(Short.BYTES);
    }

    private static byte[] chunkKey(int bucket, long firstPosition) {
        return ByteBuffer.allocate(Short.BYTES + Long.BYTES)
                .putShort((short) bucket)
                .putLong(firstPosition)
                .array();
    }

    private static int bucket(long key) {
        return (int) (key >>> Long.SIZE - BUCKET_BITS);
    }

    /** In the same order; {@link ChainPosition#END} becomes the largest one. */
    private static long packed(ChainPosition position) {
        return Math.min(position.height().value(), HEIGHT_MAX) << INDEX_BITS | Math.min(position.index(), INDEX_MAX);
    }

    private static ChainPosition unpacked(long position) {
        return new ChainPosition(new Height(position >>> INDEX_BITS), (int) (position & INDEX_MAX));
    }
}
