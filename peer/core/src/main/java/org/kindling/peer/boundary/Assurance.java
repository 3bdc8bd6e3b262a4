package org.kindling.peer.boundary;

/** Degree of finality of a block on the best chain and of everything in it. */
public enum Assurance {
    /** On the best chain; a heavier branch can still replace it, which is less likely the deeper the block lies. */
    AVAILABLE,
    /**
     * More than two thirds of the voting weight is for this block or for one above it: nothing else can become final
     * unless a third breaks the rules.
     */
    JUSTIFIED,
    /** Irreversible. */
    FINAL,
    /** A contradicting block is final elsewhere: no guarantee holds until operators have decided. */
    CONFLICT
}
