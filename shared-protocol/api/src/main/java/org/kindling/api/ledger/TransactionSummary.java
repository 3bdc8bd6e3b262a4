package org.kindling.api.ledger;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A transaction.
 *
 * @param expiry the last height at which a block may include it; from 10^12 on a time in Unix milliseconds
 * @param reference of a payment: what it is for, as its sender says; also of the transaction that stores this text
 * @param expiresAt the expiry, if it is a time
 * @param signedBy the keys that have signed, unless that is the first key of the account alone
 */
public record TransactionSummary(
        Hash id,
        String sender,
        long nonce,
        long fee,
        long expiry,
        int sizeBytes,
        @JsonInline PayloadSummary payload,
        Optional<String> reference,
        Optional<Instant> expiresAt,
        Optional<List<PublicKey>> signedBy,
        Optional<BookingSummary> booking) {
    /** A transaction without a booking. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public TransactionSummary(
            Hash id,
            String sender,
            long nonce,
            long fee,
            long expiry,
            int sizeBytes,
            PayloadSummary payload,
            Optional<String> reference,
            Optional<Instant> expiresAt,
            Optional<List<PublicKey>> signedBy) {
        this(id, sender, nonce, fee, expiry, sizeBytes, payload, reference, expiresAt, signedBy, Optional.empty());
    }

    /** The payments of a transfer; none for any other payload. */
    public List<PayloadSummary.Payment> payments() {
        return payload instanceof PayloadSummary.Transfer transfer ? transfer.payments() : List.of();
    }
}
