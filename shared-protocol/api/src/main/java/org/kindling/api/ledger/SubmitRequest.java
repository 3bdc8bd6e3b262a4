package org.kindling.api.ledger;

import java.util.Base64;
import org.kindling.protocol.ledger.LedgerCodec;
import org.kindling.protocol.ledger.Transaction;

/**
 * A signed transaction.
 *
 * @param transaction its canonical bytes in Base64
 */
public record SubmitRequest(String transaction) {
    public static SubmitRequest of(Transaction transaction) {
        return new SubmitRequest(Base64.getEncoder().encodeToString(LedgerCodec.encode(transaction)));
    }
}
