package org.kindling.protocol.ledger;

import org.kindling.protocol.Check;

/** One payment of a transfer. The amount is above zero. */
public record Payment(Address to, Amount amount) {
    public Payment {
        Check.argument(!amount.isZero(), "a payment of zero units");
    }
}
