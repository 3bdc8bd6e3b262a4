package org.kindling.client.payment;

import java.io.IOException;
import org.kindling.protocol.crypto.Hash;

/** The account has used a payment id with other terms. This payment is not made. */
public final class IdReusedException extends IOException implements Outcome.Stated {
    private static final long serialVersionUID = 1L;

    private final transient Hash first;

    public IdReusedException(String id, Hash first) {
        super(
                "the id " + id + " belongs to transaction " + first.hex()
                        + ", which has another recipient, amount or purpose; nothing was paid; only if both are to be paid, give this one an id of its own");
        this.first = first;
    }

    /** The transaction that has the id. */
    public Hash first() {
        return first;
    }

    @Override
    public Outcome outcome() {
        return Outcome.NOT_MADE;
    }
}
