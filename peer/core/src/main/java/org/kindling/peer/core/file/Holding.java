package org.kindling.peer.core.file;

import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.FileRefusal;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;

/** One content, and what this peer has of it. The {@link Shelf} changes its state. */
final class Holding {

    enum State {
        /** It takes no room. */
        ABSENT,
        /** Its room is reserved, and missing pieces are fetched. */
        PARTIAL,
        /** The disk verifies or syncs it. */
        CHECKING,
        WHOLE
    }

    /** Its place in sets of holdings; later files have higher ones. */
    final int index;

    final Content content;
    final Content.Id id;

    /** The verified pieces on disk, unless it is whole. */
    BitSet pieces = new BitSet(0);

    /** The pieces that are being fetched for the disk. */
    BitSet fetching = new BitSet(0);

    /** By piece whose fetching was broken off: how many of its first bytes are on the disk. */
    final Map<Integer, Integer> begun = new TreeMap<>();

    State state = State.ABSENT;

    /** Grows whenever transfers under way must no longer reach the disk. */
    int generation;

    /** How often it was deleted from the disk. */
    int drops;

    /** The owner of the first file that has it; null while no file has it. */
    @Nullable
    PublicKey owner;

    /** Why it was last refused room. */
    @Nullable
    FileRefusal refusal;

    /** Null until a client uploads it, and after each change of its state. */
    @Nullable
    UploadHashes uploadHashes;

    long uploadedBytes;
    long unsyncedBytes;

    /** When a slice of it last arrived. */
    long progressMillis;

    Holding(int index, Content content) {
        this.index = index;
        this.content = content;
        this.id = content.id();
    }

    boolean isListed() {
        return owner != null;
    }

    boolean isWhole() {
        return state == State.WHOLE;
    }

    boolean isKept() {
        return state != State.ABSENT;
    }

    /** Whether pieces may be fetched for it, if it has or gets room. */
    boolean isWanted() {
        return isListed() && (state == State.ABSENT || state == State.PARTIAL);
    }

    /** Whether this piece may be served. */
    boolean offers(int piece) {
        return isListed() && (isWhole() || pieces.get(piece));
    }

    long storedBytes() {
        long verified = (long) pieces.cardinality() * Content.PIECE_BYTES;
        return isWhole() ? content.size() : Math.min(content.size(), Math.max(verified, uploadedBytes));
    }
}
