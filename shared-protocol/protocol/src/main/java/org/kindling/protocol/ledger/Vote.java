package org.kindling.protocol.ledger;

import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;

/**
 * A validator's signed vote for a link from a source to a target checkpoint (Buterin and Griffith 2017 §2).
 *
 * <p>A validator must never sign two votes with the same target slot, nor a vote that {@linkplain Content#surrounds
 * surrounds} another.
 */
public final class Vote {
    /** The longest encoding. */
    public static final int BYTES_MAX = 512;

    /**
     * The signed content, identical for all validators that agree.
     *
     * @param branch the rule set, see {@link NetworkSpec#rulesId}
     * @param source a justified checkpoint
     * @param target a later checkpoint of the same branch
     */
    public record Content(NetworkId network, int branch, Checkpoint source, Checkpoint target) {
        public Content {
            Check.argument(branch >= 0, "branch %s is negative", branch);
            Check.argument(
                    target.slot().isAfter(source.slot()),
                    "the target %s is not later than its source %s",
                    target,
                    source);
        }

        /** The number of the rule set: {@link #branch} under a name that does not also mean a fork. */
        public int rulesId() {
            return branch;
        }

        /** Whether the source is before the other's source and the target after the other's target. */
        public boolean surrounds(Content other) {
            return other.source().slot().isAfter(source.slot())
                    && target.slot().isAfter(other.target().slot());
        }

        /** Rationale: the generated method is slow without the optimising compiler. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Content that
                    && target.equals(that.target)
                    && source.equals(that.source)
                    && branch == that.branch
                    && network.equals(that.network);
        }

        @Override
        public int hashCode() {
            return 31 * source.hashCode() + target.hashCode();
        }

        /** Signs the content as a validator. */
        public Vote sign(KeyPair validator) {
            return new Vote(this, validator.publicKey(), validator.sign(LedgerCodec.voteDigest(this)));
        }
    }

    private final Content content;
    private final PublicKey validator;
    private final Signature signature;
    /** Computed on first use. */
    private volatile @Nullable Hash hash;

    /** A vote as received; {@link #isTrulySigned} verifies the signature. */
    public Vote(Content content, PublicKey validator, Signature signature) {
        this.content = content;
        this.validator = validator;
        this.signature = signature;
    }

    /** The signed content. */
    public Content content() {
        return content;
    }

    /** The validator that the vote names, unverified. */
    public PublicKey validator() {
        return validator;
    }

    /** The signature over the digest of the content. */
    public Signature signature() {
        return signature;
    }

    /** The source checkpoint. */
    public Checkpoint source() {
        return content.source();
    }

    /** The target checkpoint. */
    public Checkpoint target() {
        return content.target();
    }

    /** The plain hash of its encoding. */
    Hash hash() {
        Hash known = hash;
        if (known == null) {
            known = Hash.sha256(LedgerCodec.encode(this));
            hash = known;
        }
        return known;
    }

    /** The first eight bytes of the SHA-256 of its encoding, big-endian. */
    public long shortId() {
        return hash().bytes().longAt(0);
    }

    /** Verifies the signature. */
    public boolean isTrulySigned(SignatureRule rule) {
        Hash digest = LedgerCodec.voteDigest(content);
        return rule.accepts(validator, digest, signature);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Vote that
                && content.equals(that.content)
                && validator.equals(that.validator)
                && signature.equals(that.signature);
    }

    @Override
    public int hashCode() {
        return signature.hashCode();
    }

    @Override
    public String toString() {
        return "vote " + content.source() + " -> " + content.target() + " of " + validator;
    }
}
