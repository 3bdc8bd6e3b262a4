package org.kindling.protocol.membership;

import java.nio.ByteBuffer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.NetworkId;

/**
 * The statement of a validator key that a peer carries it: that peer makes its blocks and votes.
 *
 * <p>Rationale: the ledger counts the validator key, but links are made with the node key.
 *
 * @param node the node key of the peer; equal to {@code validator} if the peer has no other key
 * @param sinceMillis when the peer started, Unix time; of two statements of one validator the later one counts
 */
public record Carrier(PublicKey node, PublicKey validator, long sinceMillis, Signature signature) {
    /** The length of the encoding: both keys, the time in eight bytes, the signature. */
    public static final int SIZE = 2 * PublicKey.SIZE + Long.BYTES + Signature.SIZE;

    private static final byte[] TAG = {4};

    public Carrier {
        ExactNumber.require(sinceMillis, "time");
    }

    /** Signs the statement with the validator key. */
    public static Carrier of(NetworkId network, PublicKey node, KeyPair validator, long sinceMillis) {
        return new Carrier(
                node, validator.publicKey(), sinceMillis, validator.sign(digest(network, node, sinceMillis)));
    }

    /**
     * Decodes a statement without verifying its signature.
     *
     * @throws IllegalArgumentException if the bytes are not exactly one statement
     */
    public static Carrier decode(Bytes encoded) {
        Check.argument(encoded.size() == SIZE, "a carrier statement of %s bytes, not %s", encoded.size(), SIZE);
        return new Carrier(
                new PublicKey(encoded.slice(0, PublicKey.SIZE)),
                new PublicKey(encoded.slice(PublicKey.SIZE, 2 * PublicKey.SIZE)),
                ByteBuffer.wrap(encoded.toArray()).getLong(2 * PublicKey.SIZE),
                new Signature(encoded.slice(SIZE - Signature.SIZE, SIZE)));
    }

    /** All bytes of the statement. */
    public Bytes encoded() {
        return Bytes.wrap(ByteBuffer.allocate(SIZE)
                .put(node.toArray())
                .put(validator.toArray())
                .putLong(sinceMillis)
                .put(signature.bytes().toArray())
                .array());
    }

    /** Verifies the signature for this network. */
    public boolean isTrulySigned(NetworkId network, SignatureRule rule) {
        return rule.accepts(validator, digest(network, node, sinceMillis), signature);
    }

    private static Hash digest(NetworkId network, PublicKey node, long sinceMillis) {
        byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(sinceMillis).array();
        return Hash.tagged(Domain.MEMBERSHIP, TAG, network.hash().toArray(), node.toArray(), time);
    }
}
