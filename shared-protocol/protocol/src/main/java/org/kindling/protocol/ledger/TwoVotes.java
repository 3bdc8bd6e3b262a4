package org.kindling.protocol.ledger;

import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Slashing evidence: two votes of one validator that no honest validator signs both, verifiable without any other state
 * (the two slashing conditions of Buterin and Griffith 2017 §2).
 *
 * @param first the surrounding vote or, for two votes with the same target slot, the one with the lesser digest
 */
public record TwoVotes(Vote first, Vote second) {
    public TwoVotes {
        Check.argument(first.validator().equals(second.validator()), "the votes are of different validators");
        Check.argument(
                first.content().network().equals(second.content().network())
                        && first.content().rulesId() == second.content().rulesId(),
                "the votes are for different networks or branches");
        Check.argument(
                isDouble(first, second) || first.content().surrounds(second.content()), "the votes do not conflict");
        Check.argument(
                !isDouble(first, second)
                        || LedgerCodec.voteDigest(first.content()).compareTo(LedgerCodec.voteDigest(second.content()))
                                < 0,
                "the votes are in the wrong order");
    }

    /**
     * Whether these votes together break a voting rule. Votes of different validators or under different rules never
     * do.
     */
    public static boolean isGuilt(Vote one, Vote other) {
        return one.validator().equals(other.validator())
                && one.content().network().equals(other.content().network())
                && one.content().rulesId() == other.content().rulesId()
                && (isDouble(one, other)
                        || one.content().surrounds(other.content())
                        || other.content().surrounds(one.content()));
    }

    /** The canonical form of two votes for which {@link #isGuilt} holds. */
    public static TwoVotes of(Vote one, Vote other) {
        boolean isInOrder = isDouble(one, other)
                ? LedgerCodec.voteDigest(one.content()).compareTo(LedgerCodec.voteDigest(other.content())) < 0
                : one.content().surrounds(other.content());
        return isInOrder ? new TwoVotes(one, other) : new TwoVotes(other, one);
    }

    /** The validator that signed both. */
    public PublicKey validator() {
        return first.validator();
    }

    private static boolean isDouble(Vote one, Vote other) {
        return one.target().slot().equals(other.target().slot())
                && !one.content().equals(other.content());
    }
}
