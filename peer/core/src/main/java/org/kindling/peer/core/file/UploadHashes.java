package org.kindling.peer.core.file;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.HashTree;

/**
 * The hashes of the pieces that an upload has written, so that its end need not read them again. Used only by tasks
 * that run alone for their content.
 */
final class UploadHashes {
    /** By piece; null for one that came in several parts, or before an interruption. */
    private final List<@Nullable Hash> tops = new ArrayList<>();

    private Bytes pending = Bytes.EMPTY;
    private long pendingOffset;

    /** Forgets the pieces from this byte on. */
    void forget(long offset) {
        tops.subList((int) Math.min(tops.size(), offset / Content.PIECE_BYTES), tops.size())
                .clear();
        pending = Bytes.EMPTY;
    }

    /** The file now ends with these bytes. */
    void written(long offset, Bytes bytes) {
        forget(offset);
        pending = bytes.size() < Content.PIECE_BYTES ? Bytes.EMPTY : bytes;
        pendingOffset = offset;
    }

    /** Hashes the whole pieces among the bytes that were written last. */
    void catchUp() {
        int from = Math.floorMod(-pendingOffset, Content.PIECE_BYTES);
        for (int to = from + Content.PIECE_BYTES; to <= pending.size(); from = to, to += Content.PIECE_BYTES) {
            while (tops.size() < (pendingOffset + from) / Content.PIECE_BYTES) {
                tops.add(null);
            }
            tops.add(HashTree.ofSlice(pending.unwrap(), from, to, Content.PIECE_LEVEL)
                    .top());
        }
        pending = Bytes.EMPTY;
    }

    @Nullable
    Hash top(int piece) {
        return piece < tops.size() ? tops.get(piece) : null;
    }
}
