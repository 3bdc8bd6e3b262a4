package org.kindling.peer.boundary.file;

/** Why a peer does not store or deliver a content. */
public enum FileRefusal {
    /** No file of the ledger has it, as far as this peer has read the blocks, or all that had it are erased. */
    UNLISTED,
    /** The quota is 0. */
    NOT_STORING,
    /** The files of its owner would exceed their share of the quota. */
    SHARE_FULL,
    QUOTA_FULL,
    /** The rest of the disk is reserved for the ledger. */
    DISK_FULL,
    /** {@link FileStatus.Space#failure} has the reason. */
    DISK_FAILED,
    /** Neither this peer nor a linked one has that piece. */
    UNAVAILABLE,
    /** The uploaded bytes do not have the root; they are discarded. */
    WRONG_CONTENT,
    /** Too many requests are open. */
    BUSY
}
