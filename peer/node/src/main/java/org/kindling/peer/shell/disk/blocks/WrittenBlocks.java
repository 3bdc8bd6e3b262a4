package org.kindling.peer.shell.disk.blocks;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;

/**
 * The newest written blocks that are still in memory, for the index. Thread-safe.
 *
 * <p>Rationale: to read and decode a block takes longer than to index it. The references are weak, because the chain
 * keeps the newest blocks anyway.
 */
final class WrittenBlocks {
    private static final int BLOCKS_MAX = 64;

    private final Deque<Written> newest = new ArrayDeque<>();

    private record Written(Hash id, WeakReference<Block> block) {}

    synchronized void add(Block block) {
        if (newest.size() == BLOCKS_MAX) {
            newest.removeLast();
        }
        newest.addFirst(new Written(block.id(), new WeakReference<>(block)));
    }

    synchronized Optional<Block> find(Hash id) {
        for (Written written : newest) {
            if (written.id().equals(id)) {
                return Optional.ofNullable(written.block().get());
            }
        }
        return Optional.empty();
    }
}
