package org.kindling.peer.core.chain.entry;

import org.kindling.peer.boundary.KeyStatus;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;

/** Changes the state by its meaning. It checks no rule. */
public interface StateEditor extends StateView {
    void put(Address address, Account account);

    /** Sets the entry at this address, and keeps what others have paid to it. */
    void setNumber(Address entry, long value);

    /** Adds existing units, so the balance stays below the supply. */
    void credit(Address address, Amount amount);

    /** Counts bytes that this key writes without a fee. */
    default void addUsedBytes(PublicKey sender, long bytes) {
        Usage.of(this, sender).add(bytes, this);
    }

    // ------------------------------------------------------------------ members

    /** Also counts administrators, and ends a notice. */
    default void setMember(PublicKey key, MemberEntry entry) {
        boolean wasAdmin = isAdmin(key);
        boolean isAdmin = entry.is(MemberRole.ADMIN);
        setNumber(EntryKind.ADMINS.at(), admins() + (isAdmin ? 1 : 0) - (wasAdmin ? 1 : 0));
        setNumber(EntryKind.MEMBER.at(key), entry.stored());
        setNumber(EntryKind.ALSO_VALIDATOR.at(key), isAdmin && entry.is(MemberRole.VALIDATOR) ? 1 : 0);
        giveNotice(key, 0);
        if (wasAdmin != isAdmin) {
            setNumber(EntryKind.ADMIN_SINCE.at(key), wasAdmin ? 0 : clockMillis());
        }
        if (!entry.is(MemberRole.VALIDATOR)) {
            setAwaited(key, false);
        }
    }

    default void giveNotice(PublicKey admin, long dueMillis) {
        setNumber(EntryKind.NOTICE.at(admin), dueMillis);
    }

    default void setAwaited(PublicKey validator, boolean isAwaited) {
        setNumber(EntryKind.AWAITED.at(validator), isAwaited ? 1 : 0);
    }

    /** Notes which transaction has the latest name of a member. */
    default void rename(PublicKey member, Hash transaction) {
        setNumber(EntryKind.RENAMED.at(member), EntryKind.mark(transaction));
    }

    default void use(PublicKey invitation) {
        setNumber(EntryKind.INVITATION.at(invitation), uses(invitation) + 1);
    }

    default void withdraw(PublicKey invitation) {
        setNumber(EntryKind.INVITATION.at(invitation), EntryKind.WITHDRAWN);
    }

    default void renew(NetworkSecret secret) {
        setNumber(EntryKind.RENEWALS.at(), number(EntryKind.RENEWALS.at()) + 1);
        StoredBytes.write(this, EntryKind.SECRET::at, secret.bytes());
    }

    // ------------------------------------------------------------------ keys

    /** Also ends a recovery. */
    default void setKeys(PublicKey firstKey, AccountKeys keys) {
        StoredKeys.write(this, firstKey, keys);
    }

    /** Gives an account these signers from that time on, unless its keys are set before. */
    default void startRecovery(Address account, KeyStatus.Pending recovery) {
        StoredKeys.write(this, account, recovery);
    }

    // ------------------------------------------------------------------ stakes

    /** Adds units to a {@link Bond}. */
    default void bond(Address bond, Amount more) {
        put(bond, Bond.with(account(bond), more));
    }

    /** Takes units from a {@link Bond} that has as many. */
    default void unbond(Address bond, Amount less) {
        put(bond, Bond.without(account(bond), less));
    }

    default void setGuilty(PublicKey validator) {
        setNumber(Bond.guilt(validator), 1);
    }
}
