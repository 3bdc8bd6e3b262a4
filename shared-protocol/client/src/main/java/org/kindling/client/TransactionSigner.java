package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

/** Signs a transaction with one key, nonce and expiry, and chooses its fee. Immutable. */
public final class TransactionSigner {
    /** Peers refuse transactions that are valid for more than a million blocks; the peer may be a few blocks behind. */
    public static final long LIFETIME_BLOCKS_MAX = 999_000;

    /** For peers that do not tell the block interval. */
    public static final long LIFETIME_BLOCKS_UNKNOWN = 1_000;

    /** A replacement pays this fraction more than the waiting transaction: a tenth. */
    private static final long REPLACEMENT_DIVISOR = 10;

    private static final long KIB = 1_024;

    private final Rules rules;
    private final KeyPair key;
    private final long nonce;
    private final Height expiry;
    private final long feeMin;

    /** @param blockIntervalMillis 0 if it is unknown */
    private record Rules(NetworkId network, int rulesId, long feePerKibMin, long blockIntervalMillis) {
        Height expiry(long height, Duration validFor) {
            return Height.of(height
                    + (blockIntervalMillis <= 0
                            ? LIFETIME_BLOCKS_UNKNOWN
                            : Math.min(LIFETIME_BLOCKS_MAX, validFor.toMillis() / blockIntervalMillis + 1)));
        }
    }

    private TransactionSigner(Rules rules, KeyPair key, long nonce, Height expiry, long feeMin) {
        this.rules = rules;
        this.key = key;
        this.nonce = nonce;
        this.expiry = expiry;
        this.feeMin = feeMin;
    }

    /**
     * The nonce follows those of all transactions of the key that the peer knows.
     *
     * @param validFor the transaction expires if it is in no block by then
     */
    public static TransactionSigner next(PeerClient peer, NetworkAnswer network, KeyPair key, Duration validFor)
            throws IOException {
        Rules rules = new Rules(
                network.id(),
                (int) network.branch(),
                network.feePerKibMin(),
                network.blockIntervalMillis().orElse(0L));
        long nonce = peer.account(Address.of(key.publicKey()).text(network.addressPrefix()))
                .nextNonce();
        return new TransactionSigner(rules, key, nonce, rules.expiry(peer.head().height(), validFor), 0);
    }

    /**
     * For a machine without a peer.
     *
     * @param height height of the chain, or an estimate
     */
    public static TransactionSigner offline(NetworkSpec spec, KeyPair key, long nonce, long height, Duration validFor) {
        Rules rules = new Rules(spec.id(), spec.rulesId(), spec.feePerKibMin().units(), spec.blockIntervalMillis());
        return new TransactionSigner(rules, key, nonce, rules.expiry(height, validFor), 0);
    }

    /** With another nonce, which may replace a waiting transaction or leave a gap. */
    public TransactionSigner withNonce(long other) {
        return new TransactionSigner(rules, key, other, expiry, 0);
    }

    /** With another last block. */
    public TransactionSigner withExpiry(long height) {
        return new TransactionSigner(rules, key, nonce, Height.of(height), 0);
    }

    /** In the place of a waiting transaction: with an earlier expiry, or a higher fee if there are fees. */
    public TransactionSigner replacing(long rivalFee, long rivalExpiry) {
        return rivalFee == 0 && rules.feePerKibMin() == 0
                ? withExpiry(Math.max(0, rivalExpiry - 1))
                : new TransactionSigner(
                        rules, key, nonce, expiry, rivalFee + Math.max(1, rivalFee / REPLACEMENT_DIVISOR));
    }

    /** With the next free nonce after this one, where {@code next} has the next free one of the key. */
    public TransactionSigner follower(TransactionSigner next) {
        return withNonce(Math.max(nonce + 1, next.nonce));
    }

    /** The lowest fee that a peer accepts for this payload. */
    public long lowestFee(Payload payload) {
        if (payload.isFree()) {
            return 0;
        }
        long feePerKib = Math.max(0, Math.min(Amount.MAX_UNITS, rules.feePerKibMin()));
        if (feePerKib == 0) {
            return feeMin;
        }
        long kibs = (sign(payload, Amount.of(feePerKib)).sizeBytes() + KIB - 1) / KIB;
        return Math.max(feeMin, feePerKib * kibs);
    }

    public Transaction sign(Payload payload, Amount fee) {
        return new TransactionBody(rules.network(), rules.rulesId(), key.publicKey(), nonce, fee, expiry, payload)
                .sign(key);
    }
}
