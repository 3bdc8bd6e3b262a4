package org.kindling.peer.shell.disk.index;

import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;

/**
 * The upper levels of the Merkle tree over the block ids, so that the path of a block takes O(log n) reads.
 *
 * <p>A node is written when its last leaf is added, which also replaces the nodes of an abandoned branch.
 */
record HistoryNodes(IndexTables tables) {
    /** Lower nodes are computed from the ids: the table has one entry for 8 blocks. */
    private static final int LOWEST_LEVEL = 4;

    /** Must follow {@link IndexTables#putBlock}. */
    void added(BlockHeader header) {
        long leaves = header.height().value() + 1;
        if (header.height().value() == 1) {
            tables.putNode(0, 0, header.parent());
        }
        for (int level = LOWEST_LEVEL; level <= Long.numberOfTrailingZeros(leaves); level++) {
            long from = leaves - (1L << level);
            tables.putNode(level, from, joined(from, leaves));
        }
    }

    /** The siblings of a block in the tree of the first {@code size} blocks, lowest first (RFC 9162 §2.1.3.1). */
    List<Hash> path(long height, long size) {
        List<Hash> siblings = new ArrayList<>();
        long from = 0;
        long until = size;
        while (until - from > 1) {
            long split = split(from, until);
            if (height < split) {
                siblings.add(0, root(split, until));
                until = split;
            } else {
                siblings.add(0, root(from, split));
                from = split;
            }
        }
        return siblings;
    }

    private Hash root(long from, long until) {
        long count = until - from;
        if (count == 1) {
            return MountainRange.leafHash(
                    from == 0 ? tables.node(0, 0) : tables.blockAt(from).orElseThrow());
        }
        int level = Long.numberOfTrailingZeros(count);
        return Long.bitCount(count) == 1 && level >= LOWEST_LEVEL ? tables.node(level, from) : joined(from, until);
    }

    private Hash joined(long from, long until) {
        long split = split(from, until);
        return MountainRange.join(root(from, split), root(split, until));
    }

    private static long split(long from, long until) {
        return from + Long.highestOneBit(until - from - 1);
    }
}
