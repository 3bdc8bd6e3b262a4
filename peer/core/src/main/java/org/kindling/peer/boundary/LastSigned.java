package org.kindling.peer.boundary;

import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Vote;

/**
 * Persisted record of what a validator key has signed.
 *
 * @param source latest source slot
 * @param target latest target slot
 * @param hasTwin whether a second signer with the same key was detected
 */
public record LastSigned(Slot source, Slot target, boolean hasTwin) {
    /** State of a key that has never signed. */
    public static final LastSigned NOTHING = new LastSigned(Slot.GENESIS, Slot.GENESIS, false);

    /** Whether neither slot of this vote is later than the recorded one. */
    public boolean covers(Vote.Content content) {
        return !content.target().slot().isAfter(target)
                && !content.source().slot().isAfter(source);
    }

    /** Whether the other record has a later source or target. */
    public boolean isBehind(LastSigned other) {
        return other.target.isAfter(target) || other.source.isAfter(source);
    }

    /** The later slots of both records. */
    public LastSigned and(LastSigned other) {
        return new LastSigned(source.orLater(other.source), target.orLater(other.target), hasTwin || other.hasTwin);
    }

    /** This record extended by one vote. */
    public LastSigned and(Vote.Content content) {
        return new LastSigned(
                source.orLater(content.source().slot()),
                target.orLater(content.target().slot()),
                hasTwin);
    }

    /** This record after a second signer was detected. */
    public LastSigned withTwin() {
        return new LastSigned(source, target, true);
    }

    /** This record after the operator has confirmed that no second signer is left. */
    public LastSigned withoutTwin() {
        return new LastSigned(source, target, false);
    }
}
