package org.kindling.peer.boundary.file;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.ledger.Height;

/**
 * A file as the records of a chain describe it.
 *
 * @param attachedTo the id of a payment's transaction or of a request
 * @param added its sender is the owner
 * @param isRelisted whether it was erased before; it keeps its place among the files
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record ListedFile(
        Hash id, FileEntry entry, Optional<Hash> attachedTo, Act added, Optional<Removal> removal, boolean isRelisted) {

    /** A file that is listed for the first time. */
    public ListedFile(Hash id, FileEntry entry, Optional<Hash> attachedTo, Act added, Optional<Removal> removal) {
        this(id, entry, attachedTo, added, removal, /* isRelisted= */ false);
    }

    /**
     * A record in the chain.
     *
     * @param sender the first key of its account
     * @param timeMillis of its block
     */
    public record Act(PublicKey sender, Hash transaction, Height height, long timeMillis) {}

    /**
     * @param act the latest record that has changed it
     * @param isImposed whether only an administrator can restore the file
     * @param erasureMillis the file is erased from the first block of this time on
     * @param votes the administrators that want it erased at once
     */
    public record Removal(Act act, boolean isImposed, long erasureMillis, List<PublicKey> votes) {}

    /** The first key of the account that has added it. */
    public PublicKey owner() {
        return added.sender();
    }

    /** Whether it counts as erased in the block with this height and time. */
    public boolean isErasedAt(Height height, long timeMillis) {
        return removal.filter(
                        removed -> !removed.act().height().isAbove(height) && removed.erasureMillis() <= timeMillis)
                .isPresent();
    }

    public ListedFile with(Optional<Removal> other) {
        return new ListedFile(id, entry, attachedTo, added, other, isRelisted);
    }
}
