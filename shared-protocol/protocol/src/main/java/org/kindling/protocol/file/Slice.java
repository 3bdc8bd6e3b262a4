package org.kindling.protocol.file;

import org.kindling.protocol.Check;

/**
 * The bytes below one node of a hash tree, from one block up to one piece.
 *
 * @param index among the nodes of that level, from 0
 */
public record Slice(int level, int index) {

    public Slice {
        Check.argument(level >= 0 && level <= Content.PIECE_LEVEL, "a slice of level %s", level);
        Check.argument(index >= 0 && index < (Content.BYTES_MAX / Content.BLOCK_BYTES) >> level, "slice %s", index);
    }

    /** The position of its first byte in the file. */
    public long offset() {
        return ((long) index << level) * Content.BLOCK_BYTES;
    }

    /** The piece that contains it. */
    public int piece() {
        return index >> (Content.PIECE_LEVEL - level);
    }
}
