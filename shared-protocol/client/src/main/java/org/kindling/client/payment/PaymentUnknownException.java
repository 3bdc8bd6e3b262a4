package org.kindling.client.payment;

import java.io.IOException;

/** A payment with an id is not known to be final. The same call is safe at any time, and tells the outcome. */
public final class PaymentUnknownException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String id;

    public PaymentUnknownException(String id, Throwable cause) {
        super(cause.getMessage() + "; the payment " + id + " may still be made; repeat it with the same id", cause);
        this.id = id;
    }

    private PaymentUnknownException(String id) {
        super("the payment " + id
                + " is being cancelled, which is certain once that is final; a further call with this id would pay it");
        this.id = id;
    }

    /** The owner has cancelled its transaction, so the call sends no other. */
    public static PaymentUnknownException cancelled(String id) {
        return new PaymentUnknownException(id);
    }

    public boolean isCancelled() {
        return getCause() == null;
    }

    public String id() {
        return id;
    }
}
