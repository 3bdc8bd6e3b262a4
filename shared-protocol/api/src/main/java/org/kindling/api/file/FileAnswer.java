package org.kindling.api.file;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.file.FileEntry;
import org.kindling.protocol.identity.NodeId;

/**
 * A file of the ledger, and its copies as one peer knows them.
 *
 * @param name a relative path with slashes; chosen by the owner, and not unique
 * @param root of its hash tree (BEP 52)
 * @param owner an address
 * @param ownerKey the first key of that account
 * @param attachedTo the id of a payment's transaction or of a request; absent for a document
 * @param transaction the record that has added it
 * @param storedBytes at this peer
 * @param copies those that this peer has verified, its own included
 * @param holders the linked peers that have passed an audit; empty at the public listener
 * @param claimed the linked peers that say they have it whole, those audited included
 * @param refusal why this peer does not store it
 */
public record FileAnswer(
        Hash id,
        String name,
        long size,
        Hash sha256,
        Hash root,
        String owner,
        PublicKey ownerKey,
        Optional<Hash> attachedTo,
        Hash transaction,
        Instant time,
        State state,
        Optional<Removal> removal,
        long storedBytes,
        boolean isWhole,
        int copies,
        List<NodeId> holders,
        int claimed,
        boolean tooFew,
        Optional<FileObstacle> refusal) {

    /** A removed file can still be restored. */
    public enum State {
        PRESENT,
        REMOVED,
        ERASED,
        UNKNOWN
    }

    /**
     * @param by the address of the account that has last changed it
     * @param erasure from this time on it cannot be restored
     * @param votes the administrators that want it erased at once
     */
    public record Removal(
            String by,
            Hash transaction,
            Instant time,
            Instant erasure,
            boolean restorableByOwner,
            List<PublicKey> votes,
            int votesNeeded) {}

    /** @throws IllegalArgumentException if no file can have these fields */
    public FileEntry entry() {
        return new FileEntry(name, sha256, new Content(size, root));
    }

    /** The copies that other peers have proven to this one. */
    public int otherCopies() {
        return copies - (isWhole ? 1 : 0);
    }
}
