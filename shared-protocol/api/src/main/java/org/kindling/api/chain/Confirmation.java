package org.kindling.api.chain;

/** How far a transaction or a block is confirmed. */
public enum Confirmation {
    /** A transaction that is in no block yet. */
    PENDING,
    /** On the best chain, but a heavier fork may replace it. */
    AVAILABLE,
    /** More than two thirds of the voting weight have voted for it. */
    JUSTIFIED,
    /** Cannot be reverted. */
    FINAL,
    /** A contradicting block is final elsewhere. */
    CONFLICT,
    /** A transaction that was submitted to this peer, is no longer pending and is in no block. */
    DROPPED,
    /** A value of a later release. */
    UNKNOWN
}
