package org.kindling.api.ledger;

import java.util.Base64;
import java.util.Optional;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Transaction;

/**
 * A signed transaction.
 *
 * @param transaction its canonical bytes in Base64
 * @param attempt the epoch of the listener and 16 random hex digits; all requests with it get one verdict
 */
public record SubmitRequest(String transaction, Optional<String> attempt) {
    /** Without an attempt. */
    public SubmitRequest(String transaction) {
        this(transaction, Optional.empty());
    }

    public static SubmitRequest of(Transaction transaction) {
        return new SubmitRequest(Base64.getEncoder().encodeToString(LedgerCodec.encode(transaction)));
    }
}
