package org.kindling.protocol.ledger;

import org.jspecify.annotations.Nullable;
import org.kindling.protocol.ExactNumber;

/**
 * The state of one address.
 *
 * @param nonce the number of transactions sent so far; the next one must carry exactly this number
 */
public record Account(Amount balance, long nonce) {
    /** The state of an address that has never been used. */
    public static final Account EMPTY = new Account(Amount.ZERO, 0);

    public Account {
        ExactNumber.require(nonce, "nonce");
    }

    /** Rationale: the generated method is slow without the optimising compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Account that && nonce == that.nonce && balance.units() == that.balance.units();
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(balance.units()) + Long.hashCode(nonce);
    }
}
