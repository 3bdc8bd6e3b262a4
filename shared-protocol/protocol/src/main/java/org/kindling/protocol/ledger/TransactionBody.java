package org.kindling.protocol.ledger;

import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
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
 * @param expiry the last height at which it may be included
 * @param payload the operation; payments and fee together are at most {@link Amount#MAX}
 */
public record TransactionBody(
        NetworkId network, int branch, PublicKey sender, long nonce, Amount fee, Height expiry, Payload payload) {
    public TransactionBody {
        Check.argument(branch >= 0, "branch %s is negative", branch);
        ExactNumber.require(nonce, "nonce");
        if (!fee.canHold(payload.units())) {
            throw new IllegalArgumentException(
                    "payments of " + payload.units() + " plus a fee of " + fee + " exceed the maximum amount");
        }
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
     * @throws IllegalArgumentException if the key is not the sender's
     */
    public Transaction sign(KeyPair key) {
        Check.argument(key.publicKey().equals(sender), "the key pair is not the sender's");
        byte[] encoded = LedgerCodec.encode(this);
        return new Transaction(this, key.sign(LedgerCodec.transactionId(encoded, 0, encoded.length)), encoded);
    }
}
