package org.kindling.peer.core.chain.entry;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;

/**
 * Addresses without a key that hold staked units, one per owner and validator.
 *
 * <p>Rationale: staked units remain ordinary balances in the state, so the sum of all balances is the supply, and an
 * account proof covers stakes.
 *
 * <p>The nonce of such an account is the number of staked units. Rationale: any account can pay to any address, and
 * such a payment must not change a stake.
 */
public final class Bond {

    private Bond() {}

    /** The address that holds the stake of this owner on this validator. */
    public static Address of(Address owner, PublicKey validator) {
        return EntryKind.STAKED.at(owner.bytes(), validator, 0);
    }

    /** The address that holds the stake of a founding validator on itself. */
    public static Address founding(PublicKey validator) {
        return of(Address.of(validator), validator);
    }

    /** The address that holds what this owner unstaked from this validator at this height, until it is withdrawn. */
    public static Address leaving(Address owner, PublicKey validator, Height unstaked) {
        return EntryKind.LEAVING.at(owner.bytes(), validator, unstaked.value());
    }

    /** The address that marks a slashed validator: its nonce is 1 after proof of guilt. */
    public static Address guilt(PublicKey validator) {
        return EntryKind.GUILT.at(Bytes.EMPTY, validator, 0);
    }

    /** The staked units of this account. */
    static Amount units(Account bond) {
        return Amount.of(bond.nonce());
    }

    /** This account with more staked units. */
    static Account with(Account bond, Amount more) {
        return new Account(bond.balance().plus(more), units(bond).plus(more).units());
    }

    /** This account with fewer staked units; it must have as many. */
    static Account without(Account bond, Amount less) {
        return new Account(bond.balance().minus(less), units(bond).minus(less).units());
    }
}
