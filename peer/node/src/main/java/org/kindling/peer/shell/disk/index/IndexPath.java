package org.kindling.peer.shell.disk.index;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.kindling.peer.shell.disk.blocks.BlockPlaces;
import org.kindling.protocol.crypto.Hash;

/**
 * The path from the indexed chain to another one: down to their last common block, then up.
 *
 * <p>The rest of the path is kept, and for a longer chain only the blocks above it are read. Rationale: a rebuild
 * indexes all blocks a few at a time, and walking down from the tip each time would take quadratic time.
 */
final class IndexPath {
    private final Function<Hash, Optional<BlockPlaces.Entry>> blocks;
    private final Deque<Hash> ahead = new ArrayDeque<>();
    private long fork;

    /** @param blocks looks up a block in the tree, if it is in the log */
    IndexPath(Function<Hash, Optional<BlockPlaces.Entry>> blocks) {
        this.blocks = blocks;
    }

    /**
     * Finds the path to this tip.
     *
     * @param indexedHeight height of the last indexed block
     * @param indexed the block of the indexed chain at a height
     * @return whether there is one; false if a block on the way down from the tip is not in the block log
     */
    boolean isFound(Hash tip, long indexedHeight, LongFunction<Optional<Hash>> indexed) {
        Hash end = ahead.isEmpty() ? Hash.ZERO : ahead.getLast();
        Deque<Hash> found = new ArrayDeque<>();
        Hash at = tip;
        while (!at.equals(end)) {
            Optional<BlockPlaces.Entry> entry = blocks.apply(at);
            if (entry.isEmpty()) {
                forget();
                return false;
            }
            long height = entry.get().height();
            if (height <= indexedHeight
                    && indexed.apply(height).filter(at::equals).isPresent()) {
                begin(height, found);
                return true;
            }
            found.push(at);
            if (height == 1) {
                begin(0, found);
                return true;
            }
            at = entry.get().parent();
        }
        ahead.addAll(found);
        return true;
    }

    private void begin(long newFork, Deque<Hash> blocksAhead) {
        ahead.clear();
        ahead.addAll(blocksAhead);
        fork = newFork;
    }

    /** Height of the last common block; 0 is genesis, which all chains share. */
    long fork() {
        return fork;
    }

    /** The next block to index, if there is one. */
    Optional<Hash> next() {
        return Optional.ofNullable(ahead.peekFirst());
    }

    /** The block to index after the next one, if there is one. */
    Optional<Hash> afterNext() {
        return ahead.stream().skip(1).findFirst();
    }

    /** The next block has been indexed. */
    void advance() {
        ahead.removeFirst();
        fork++;
    }

    /** Drops the path; it must be found again. */
    void forget() {
        ahead.clear();
    }
}
