package org.kindling.protocol.file;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;

/** Computes both hashes of a file in one pass over its bytes. Not thread-safe. */
public final class FileHasher {

    private final MessageDigest whole = Hash.digest();
    private final List<Hash> pieces = new ArrayList<>();
    private final byte[] piece = new byte[Content.PIECE_BYTES];
    private int filled;
    private long size;

    /** Adds the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    public FileHasher add(byte[] bytes, int from, int to) {
        size += to - from;
        Check.argument(size <= Content.BYTES_MAX, "a file has at most %s bytes", Content.BYTES_MAX);
        whole.update(bytes, from, to - from);
        for (int next = from; next < to; ) {
            if (filled == piece.length) {
                pieces.add(HashTree.ofSlice(piece, filled, Content.PIECE_LEVEL).top());
                filled = 0;
            }
            int count = Math.min(to - next, piece.length - filled);
            System.arraycopy(bytes, next, piece, filled, count);
            filled += count;
            next += count;
        }
        return this;
    }

    /** Ends the file; this hasher cannot be used again. */
    public FileEntry finish(String name) {
        Content shape = new Content(size, Hash.ZERO);
        Hash root = Hash.ZERO;
        if (size > 0) {
            pieces.add(HashTree.ofSlice(piece, filled, shape.piece(0).level()).top());
            root = HashTree.ofPieces(pieces, shape.height()).top();
        }
        return new FileEntry(name, Hash.of(whole.digest()), new Content(size, root));
    }
}
