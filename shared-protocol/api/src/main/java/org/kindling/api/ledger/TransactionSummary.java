package org.kindling.api.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.Hash;

/**
 * A transaction.
 *
 * @param expiry the last height at which a block may include it
 * @param reference of a payment: what it is for, as its sender says; also of the transaction that stores this text
 */
public record TransactionSummary(
        Hash id,
        String sender,
        long nonce,
        long fee,
        long expiry,
        int sizeBytes,
        @JsonInline PayloadSummary payload,
        Optional<String> reference) {
    /** The payments of a transfer; none for any other payload. */
    public List<PayloadSummary.Payment> payments() {
        return payload instanceof PayloadSummary.Transfer transfer ? transfer.payments() : List.of();
    }
}
