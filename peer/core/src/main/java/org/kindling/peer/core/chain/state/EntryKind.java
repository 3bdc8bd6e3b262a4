package org.kindling.peer.core.chain.state;

import java.nio.ByteBuffer;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;

/**
 * Every kind of entry that the state has besides accounts: a number in the nonce of an address without a key.
 *
 * <p>Rationale: such addresses are made only here, so a switch over these kinds covers the whole state. A new kind does
 * not compile until it is decided what a fork does with it.
 */
public enum EntryKind {
    VERSION(Domain.RULES, 16),
    IDLE(Domain.RULES, 17),
    RULE_CHANGES(Domain.RULES, 18),
    BUSY(Domain.RULES, 19),
    WOKEN(Domain.RULES, 20),
    LOCKED(Domain.RULES, 21),
    CLOCK(Domain.RULES, 22),
    QUOTA(Domain.RULES, 23),
    REGISTRY(Domain.MEMBERSHIP, 16),
    ADMINS(Domain.MEMBERSHIP, 17),
    MEMBER(Domain.MEMBERSHIP, 18),
    INVITATION(Domain.MEMBERSHIP, 19),
    ALSO_VALIDATOR(Domain.MEMBERSHIP, 20),
    AWAITED(Domain.MEMBERSHIP, 21),
    USAGE(Domain.MEMBERSHIP, 22),
    ADMIN_SINCE(Domain.MEMBERSHIP, 23),
    NOTICE(Domain.MEMBERSHIP, 24),
    RENEWALS(Domain.MEMBERSHIP, 25),
    SECRET(Domain.MEMBERSHIP, 26),
    RENAMED(Domain.MEMBERSHIP, 27),
    KEY_CHANGES(Domain.ACCOUNT_KEYS, 16),
    DELAY(Domain.ACCOUNT_KEYS, 17),
    SIGNERS(Domain.ACCOUNT_KEYS, 18),
    DUE(Domain.ACCOUNT_KEYS, 19),
    NEXT_SIGNERS(Domain.ACCOUNT_KEYS, 20),
    FIRST_KEY(Domain.ACCOUNT_KEYS, 21),
    ANY_KEY_CHANGE(Domain.ACCOUNT_KEYS, 22),
    STAKED(Domain.BOND, 1),
    LEAVING(Domain.BOND, 2),
    GUILT(Domain.BOND, 3);

    private final Domain domain;
    private final byte code;

    EntryKind(Domain domain, int code) {
        this.domain = domain;
        this.code = (byte) code;
    }

    /** The entry of the whole network. */
    public Address at() {
        return address(new byte[] {code});
    }

    /** The entry of a member or an invitation. */
    public Address at(PublicKey key) {
        return address(new byte[] {code}, key.toArray());
    }

    /** One word of a value of the whole network. */
    public Address at(int index) {
        return address(new byte[] {code, (byte) index});
    }

    /** One word of a value of an account. */
    public Address at(Address account, int index) {
        return address(new byte[] {code}, account.bytes().toArray(), new byte[] {(byte) index});
    }

    /** The entry of a {@link Bond}. */
    Address at(byte[] owner, PublicKey validator, long number) {
        byte[] end =
                ByteBuffer.allocate(1 + Long.BYTES).put(code).putLong(number).array();
        return address(owner, validator.toArray(), end);
    }

    private Address address(byte[]... parts) {
        return new Address(Hash.tagged(domain, parts).bytes().slice(0, Address.SIZE));
    }
}
