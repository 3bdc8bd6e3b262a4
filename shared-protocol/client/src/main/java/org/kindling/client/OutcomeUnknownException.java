package org.kindling.client;

import java.io.IOException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Transaction;

/**
 * A transaction was sent, and the peer has neither accepted nor refused it for certain. It may still be executed.
 *
 * <p>Do not pay again: pass {@link #transaction} to {@link KindlingClient#repeat}.
 * The cause is the failure of the last attempt.
 */
public final class OutcomeUnknownException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Transaction transaction;

    public OutcomeUnknownException(Transaction transaction, IOException cause) {
        super(cause.getMessage() + "; transaction " + transaction.id().hex() + " may still have been accepted", cause);
        this.transaction = transaction;
    }

    public Hash id() {
        return transaction.id();
    }

    /** The signed transaction. */
    public Transaction transaction() {
        return transaction;
    }
}
