package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.time.Duration;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds and signs the next transaction of a wallet. */
public final class OwnTransaction {
    private static final Logger LOG = LoggerFactory.getLogger(OwnTransaction.class);

    /** Peers refuse transactions that are valid for more than a million blocks; the peer may be a few blocks behind. */
    static final long LIFETIME_BLOCKS_MAX = 999_000;
    /** For peers that do not tell the block interval. */
    private static final long LIFETIME_BLOCKS_UNKNOWN = 1_000;

    private static final long KIB = 1_024;

    private final JsonNode rules;
    private final KeyPair key;
    private final long nonce;
    private final Height expiry;

    private final long feeMin;

    private OwnTransaction(JsonNode rules, KeyPair key, long nonce, Height expiry) {
        this(rules, key, nonce, expiry, 0);
    }

    private OwnTransaction(JsonNode rules, KeyPair key, long nonce, Height expiry, long feeMin) {
        this.feeMin = feeMin;
        this.rules = rules;
        this.key = key;
        this.nonce = nonce;
        this.expiry = expiry;
    }

    /**
     * The nonce follows those of all transactions of the wallet that the peer knows.
     *
     * @param validFor the transaction expires if it is in no block by then
     */
    public static OwnTransaction next(ApiClient client, KeyPair key, Duration validFor) throws IOException {
        JsonNode rules = client.read("/v1/network");
        if (!rules.has("blockIntervalMillis")) {
            LOG.warn(
                    "this peer is too old to tell its block interval, so the transaction expires after {} blocks and"
                            + " --valid-for has no effect",
                    LIFETIME_BLOCKS_UNKNOWN);
        }
        String owner =
                Address.of(key.publicKey()).text(rules.path("addressPrefix").asText());
        return new OwnTransaction(
                rules,
                key,
                client.read("/v1/accounts/" + owner).path("nextNonce").asLong(),
                Height.of(client.read("/v1/head").path("height").asLong() + blocks(rules, validFor)));
    }

    /**
     * A transaction for a machine without a peer.
     *
     * @param height height of the chain, or an estimate
     */
    public static OwnTransaction offline(NetworkSpec spec, KeyPair key, long nonce, long height, Duration validFor) {
        JsonNode rules = JsonNodeFactory.instance
                .objectNode()
                .put("id", spec.id().hex())
                .put("branch", spec.branch())
                .put("feePerKibMin", spec.feePerKibMin().units())
                .put("blockIntervalMillis", spec.blockIntervalMillis());
        return new OwnTransaction(rules, key, nonce, Height.of(height + blocks(rules, validFor)));
    }

    private static long blocks(JsonNode rules, Duration time) {
        long intervalMillis = rules.path("blockIntervalMillis").asLong();
        return intervalMillis == 0
                ? LIFETIME_BLOCKS_UNKNOWN
                : Math.min(LIFETIME_BLOCKS_MAX, time.toMillis() / intervalMillis + 1);
    }

    /** The same transaction with another nonce, which may replace a waiting transaction or leave a gap. */
    OwnTransaction withNonce(long other) {
        return new OwnTransaction(rules, key, other, expiry);
    }

    /** The same transaction with another last block. */
    OwnTransaction withExpiry(long height) {
        return new OwnTransaction(rules, key, nonce, Height.of(height));
    }

    /** This transaction in the place of a waiting one: with an earlier expiry, or a higher fee if there are fees. */
    OwnTransaction replacing(long rivalFee, long rivalExpiry) {
        return rivalFee == 0 && rules.path("feePerKibMin").asLong() == 0
                ? new OwnTransaction(rules, key, nonce, Height.of(Math.max(0, rivalExpiry - 1)))
                : new OwnTransaction(
                        rules, key, nonce, expiry, Limits.standard().mempool().replacementFee(rivalFee));
    }

    /** The next free nonce after this transaction, where {@code next} is the next free one of the wallet. */
    OwnTransaction follower(OwnTransaction next) {
        return withNonce(Math.max(nonce + 1, next.nonce));
    }

    /**
     * Signs the transaction with the lowest fee that the peer accepts.
     *
     * @param feeMax fails if that fee is higher
     */
    public Transaction signWithFeeAtMost(long feeMax, Payload payload) {
        if (payload.isFree()) {
            return signWithFee(0, payload);
        }
        long feePerKib = rules.path("feePerKibMin").asLong();
        long kibs = (signWithFee(feePerKib, payload).sizeBytes() + KIB - 1) / KIB;
        long fee = Math.max(feeMin, feePerKib * kibs);
        if (fee > feeMax) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the peer asks for a fee of " + fee + " units and --max-fee is " + feeMax
                            + "; nothing was sent; to pay this fee, raise --max-fee");
        }
        return signWithFee(fee, payload);
    }

    Transaction signWithFee(long fee, Payload payload) {
        return new TransactionBody(
                        new NetworkId(Hash.fromHex(rules.path("id").asText())),
                        rules.path("branch").asInt(),
                        key.publicKey(),
                        nonce,
                        StakeTransactions.amount(fee),
                        expiry,
                        payload)
                .sign(key);
    }
}
