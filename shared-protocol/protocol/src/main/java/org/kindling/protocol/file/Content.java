package org.kindling.protocol.file;

import java.nio.ByteBuffer;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;

/**
 * The bytes of a file, named by their number and by the root of their hash tree (BEP 52).
 *
 * <p>Rationale: a root alone is ambiguous, because a file of 64 bytes can equal two leaves of another one.
 *
 * @param root zeros for an empty file
 */
public record Content(long size, Hash root) {

    /** A leaf of the tree covers so many bytes. */
    public static final int BLOCK_BYTES = 16 * 1024;

    /** The level of the tree whose nodes cover one piece; leaves have level 0. */
    public static final int PIECE_LEVEL = 4;

    /** The unit that a peer has or lacks. */
    public static final int PIECE_BYTES = BLOCK_BYTES << PIECE_LEVEL;

    /** 64 GiB. */
    public static final long BYTES_MAX = 64L << 30;

    /** The first 16 bytes of a hash of size and root, by which peers name a content to each other. */
    public record Id(long high, long low) {}

    public Content {
        Check.argument(size >= 0 && size <= BYTES_MAX, "a file has at most %s bytes, not %s", BYTES_MAX, size);
        Check.argument(size > 0 || root.equals(Hash.ZERO), "an empty file has no root");
    }

    public Id id() {
        Hash hash = Hash.tagged(
                Domain.CONTENT, ByteBuffer.allocate(Long.BYTES).putLong(size).array(), root.toArray());
        return new Id(hash.bytes().longAt(0), hash.bytes().longAt(Long.BYTES));
    }

    public int blocks() {
        return (int) ((size + BLOCK_BYTES - 1) / BLOCK_BYTES);
    }

    public int pieces() {
        return (int) ((size + PIECE_BYTES - 1) / PIECE_BYTES);
    }

    /** The level of the root. */
    public int height() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(1, blocks()) - 1);
    }

    /** The slice that is one whole piece. */
    public Slice piece(int index) {
        return new Slice(Math.min(PIECE_LEVEL, height()), index);
    }

    public boolean contains(Slice slice) {
        return slice.level() <= height() && slice.offset() < size;
    }

    /** The number of bytes in a slice; the last one may be short. */
    public int length(Slice slice) {
        return (int) Math.min(BLOCK_BYTES << slice.level(), size - slice.offset());
    }
}
