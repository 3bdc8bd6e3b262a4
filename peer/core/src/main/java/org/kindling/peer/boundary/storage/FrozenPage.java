package org.kindling.peer.boundary.storage;

import java.math.BigInteger;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;

/**
 * Consecutive blocks of the best chain that move to the {@link FrozenChain}. Replaces the pages from this height on, if
 * there are any.
 *
 * @param first height of the first block, one above a multiple of {@link #BLOCKS}
 * @param history range over all block ids from genesis to the last block of the page
 * @param sideBlocks blocks of other branches up to the end of the page that are still needed; all others are forgotten
 */
public record FrozenPage(long first, List<Entry> entries, MountainRange history, List<Hash> sideBlocks) {
    /** Number of blocks of a page. */
    public static final int BLOCKS = 256;

    /** @param work total weight of the chain from genesis up to and including this block */
    public record Entry(Hash id, BigInteger work) {}

    public FrozenPage {
        Check.argument(first % BLOCKS == 1, "no page begins at height %s", first);
        Check.argument(entries.size() == BLOCKS, "a page of %s blocks", entries.size());
        entries = List.copyOf(entries);
        sideBlocks = List.copyOf(sideBlocks);
    }

    /** Height of the last block. */
    public long last() {
        return first + BLOCKS - 1;
    }

    @Override
    public String toString() {
        return "page of heights " + first + " to " + last();
    }
}
