package org.kindling.client.light;

import java.io.IOException;

/** Private debts hide the next payment of a watch, because it also pays others. All before it were passed on. */
public final class UnprovablePaymentException extends IOException {
    private static final long serialVersionUID = 1L;

    UnprovablePaymentException(String cursor) {
        super("the payment at " + cursor + " also pays others, and debts are private, so it cannot be proven; watch"
                + " with a second handler, which gets the own part as the word of a peer");
    }
}
