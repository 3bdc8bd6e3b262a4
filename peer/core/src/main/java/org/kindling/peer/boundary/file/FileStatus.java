package org.kindling.peer.boundary.file;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.file.Content;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Height;

/** The files of a peer between two steps. */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public interface FileStatus {

    /** With fewer copies, one lost disk loses a file. */
    int COPIES_MIN = 2;

    /** Oldest first, with the removed and the erased ones. The list is immutable, and may be kept. */
    List<ListedFile> all();

    Optional<ListedFile> find(Hash id);

    /** The height up to which {@link #all} follows the chain; genesis until the chain has a file. */
    Height height();

    boolean isErased(ListedFile file);

    Copies copies(Content content);

    Space space();

    /** Why this peer would not store so many further bytes of this owner. */
    Optional<FileRefusal> refusal(PublicKey owner, long bytes);

    /** What the files of this owner take here, and may take. */
    Share share(PublicKey owner);

    Activity activity();

    /**
     * Where a content is.
     *
     * @param storedBytes here, verified or uploaded
     * @param checked the linked peers that have passed their latest audit
     * @param claimed the linked peers that say they have it whole, and have failed no audit; those checked included
     * @param refusal why this peer does not store it
     */
    record Copies(long storedBytes, boolean isWhole, List<NodeId> checked, int claimed, Optional<FileRefusal> refusal) {

        /** The copies that this peer has verified, its own included. */
        public int count() {
            return checked.size() + (isWhole ? 1 : 0);
        }

        /** A peer that lacks the content audits slowly, and believes its links meanwhile. */
        public boolean areTooFew() {
            return (isWhole ? count() : claimed) < COPIES_MIN;
        }
    }

    /**
     * @param usedBytes of the quota, by whole and by begun contents
     * @param isDiskFull whether free space has fallen to the reserve
     * @param failure why the disk has refused work on files lately
     */
    record Space(
            long quotaBytes,
            long usedBytes,
            long shareBytes,
            long reserveBytes,
            boolean isDiskFull,
            Optional<String> failure) {}

    record Share(long usedBytes, long limitBytes) {}

    /**
     * Counters since the start.
     *
     * @param partners linked peers that exchange files
     * @param damaged how often a stored content was found damaged or missing
     * @param isChecking whether a requested check, or any audit, is under way
     */
    record Activity(
            int partners,
            long sentBytes,
            long receivedBytes,
            long auditsPassed,
            long auditsFailed,
            long damaged,
            boolean isChecking) {}
}
