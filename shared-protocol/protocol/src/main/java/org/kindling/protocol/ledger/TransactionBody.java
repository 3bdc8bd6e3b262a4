package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;

/**
 * The unsigned part of a transaction.
 *
 * @param network the network it is valid in (replay protection)
 * @param branch the rule set of that network, changed at every upgrade that splits the rules
 * @param nonce the number of transactions the sender has sent before
 * @param fee paid to the producer of the block that includes it
 * @param expiry the last height at which it may be included, or the last time; see {@link #validUntil}
 * @param payload the operation; payments and fee together are at most {@link Amount#MAX}
 * @param signers the keys that sign for the sender's account; empty if its first key does. Rationale: the signatures
 *     can be verified without the state, and no other ones make a valid block invalid
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record TransactionBody(
        NetworkId network,
        int branch,
        PublicKey sender,
        long nonce,
        Amount fee,
        Height expiry,
        Payload payload,
        Optional<Signers> signers) {
    /** From version 2 of the rules on, an expiry of at least this is a time in Unix milliseconds. */
    public static final long TIME_MIN = 1_000_000_000_000L;

    public TransactionBody {
        Check.argument(branch >= 0, "branch %s is negative", branch);
        ExactNumber.require(nonce, "nonce");
        if (!fee.canHold(payload.units())) {
            throw new IllegalArgumentException(
                    "payments of " + payload.units() + " plus a fee of " + fee + " exceed the maximum amount");
        }
        Check.argument(
                signers.isEmpty() || !payload.isFree() || payload.equals(Payload.Configure.treasury(sender)),
                "this payload is signed by its sender alone");
    }

    /** A transaction that the sender's own key signs. */
    public TransactionBody(
            NetworkId network, int branch, PublicKey sender, long nonce, Amount fee, Height expiry, Payload payload) {
        this(network, branch, sender, nonce, fee, expiry, payload, Optional.empty());
    }

    /** What {@link #expiry} means. */
    public Expiry validUntil() {
        return Expiry.of(expiry.value());
    }

    /** Whether {@link #expiry} is a time. */
    public boolean expiresByTime() {
        return expiry.value() >= TIME_MIN;
    }

    /**
     * Whether this is the body of a {@link Transaction#failure}: the notarised transaction was not made. Rationale for
     * the expiry of 0: no block can include a signed transaction with it.
     */
    public boolean isFailure() {
        return expiry.value() == 0 && payload instanceof Payload.Notarisation;
    }

    /** Whether it names more signers than it needs, so that copies with one id can be signed by different keys. */
    public boolean hasSpareSigners() {
        return signers.isPresent()
                && signers.get().needed() < signers.get().keys().size();
    }

    /** The id of the transaction, which its signatures cover. */
    public Hash id() {
        byte[] encoded = LedgerCodec.encode(this);
        return LedgerCodec.transactionId(encoded, 0, encoded.length);
    }

    /** The signature of one of the {@link #signers}. */
    public Recovery.Approval approve(KeyPair signer) {
        return new Recovery.Approval(signer.publicKey(), signer.sign(id()));
    }

    /** The number of the rule set: {@link #branch} under a name that does not also mean a fork. */
    public int rulesId() {
        return branch;
    }

    /** The units that leave the sender's account: payments and fee. */
    public Amount cost() {
        return payload.units().plus(fee);
    }

    /**
     * Signs the transaction.
     *
     * @throws IllegalArgumentException if the key is not the sender's, or does not sign for it alone
     */
    public Transaction sign(KeyPair key) {
        if (signers.isPresent()) {
            return new Transaction(this, List.of(approve(key)));
        }
        Check.argument(key.publicKey().equals(sender), "the key pair is not the sender's");
        byte[] encoded = LedgerCodec.encode(this);
        return new Transaction(this, key.sign(LedgerCodec.transactionId(encoded, 0, encoded.length)), encoded);
    }
}
