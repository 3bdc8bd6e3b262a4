package org.kindling.peer.boundary.storage;

import java.util.function.BiConsumer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;

/** Immutable image of all accounts, readable on any thread. */
public interface StateImage {
    Hash root();

    long accounts();

    /** The account of this address, or {@link Account#EMPTY}. */
    Account account(Address address);

    /** Visits every account once, in a fixed order. */
    void forEach(BiConsumer<Address, Account> visitor);
}
