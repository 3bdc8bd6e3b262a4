package org.kindling.client;

import java.io.IOException;
import org.kindling.client.payment.Outcome;
import org.kindling.protocol.crypto.Hash;

/** A transaction has not reached its {@link WaitTarget}. */
public final class NotConfirmedException extends IOException implements Outcome.Stated {
    private static final long serialVersionUID = 1L;

    /** Why the wait has ended. */
    public enum Reason {
        /** The transaction is void or was replaced; the message says why. */
        DROPPED,
        /** Contradicting blocks are final; the operators of the network must decide. */
        CONFLICT,
        /** The time is over, or the peer refuses to tell. The transaction may still be executed. */
        TIMED_OUT
    }

    private final Reason reason;
    private final transient Hash id;

    NotConfirmedException(Reason reason, Hash id, String what) {
        super("transaction " + id.hex() + " " + what);
        this.reason = reason;
        this.id = id;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public Outcome outcome() {
        return reason == Reason.DROPPED ? Outcome.NOT_MADE : Outcome.UNKNOWN;
    }

    public Hash id() {
        return id;
    }
}
