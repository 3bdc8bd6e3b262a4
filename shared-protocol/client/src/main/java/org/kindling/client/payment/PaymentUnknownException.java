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

    public String id() {
        return id;
    }
}
