package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import java.util.OptionalLong;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;

/** Changes the state by its meaning. It checks no rule. */
public interface StateEditor extends StateView {
    void put(Address address, Account account);

    /** Sets the entry at this address, and keeps what others have paid to it. */
    void setNumber(Address entry, long value);

    /** Adds existing units, which repay a debt first. */
    void credit(Address address, Amount amount);

    /** Counts bytes that this key writes without a fee. */
    default void addUsedBytes(PublicKey sender, long bytes) {
        Usage.of(this, sender).add(bytes, this);
    }

    // ------------------------------------------------------------------ members

    /** Also counts administrators, and ends a notice. */
    default void setMember(PublicKey key, MemberEntry entry) {
        if (entry.role().isEmpty() && member(key).role().isPresent() && has(Feature.BOOKS) && !isTreasury(key)) {
            StoredBooks.noteRemoval(this, key);
        }
        boolean wasAdmin = member(key).is(MemberRole.ADMIN);
        boolean isAdmin = entry.is(MemberRole.ADMIN);
        setNumber(EntryKind.ADMINS.at(), admins() + (isAdmin ? 1 : 0) - (wasAdmin ? 1 : 0));
        setNumber(EntryKind.MEMBER.at(key), entry.stored());
        setNumber(EntryKind.ALSO_VALIDATOR.at(key), isAdmin && entry.is(MemberRole.VALIDATOR) ? 1 : 0);
        giveNotice(key, 0);
        if (wasAdmin != isAdmin) {
            Pauses.setTime(this, EntryKind.ADMIN_SINCE.at(key), wasAdmin ? 0 : clockMillis());
        }
        if (!entry.is(MemberRole.VALIDATOR)) {
            setAwaited(key, false);
        }
    }

    default void giveNotice(PublicKey admin, long dueMillis) {
        Pauses.setDeadline(this, EntryKind.NOTICE.at(admin), dueMillis);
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

    // ------------------------------------------------------------------ books

    /** Sets a value, or the default, and ends the proposal for it. */
    default void choose(Setting setting, Optional<PublicKey> member, OptionalLong value) {
        StoredSettings.write(this, setting, member, value);
    }

    default void propose(Setting setting, Optional<PublicKey> member, StoredSettings.Proposal proposal) {
        StoredSettings.write(this, setting, member, proposal);
    }

    /** Takes units from an account that has such {@link #funds}; what its balance lacks becomes a debt. */
    default void debit(Address address, Amount amount) {
        Account account = account(address);
        long lacking = Math.max(0, amount.units() - account.balance().units());
        put(address, new Account(Amount.of(account.balance().units() + lacking - amount.units()), account.nonce()));
        addDebt(address, lacking);
    }

    /** @param units negative for a repayment */
    default void addDebt(Address account, long units) {
        if (units != 0) {
            setNumber(EntryKind.DEBT.at(account, 0), debt(account) + units);
            setNumber(EntryKind.DEBTS.at(), debts() + units);
        }
        if (units > 0 && has(Feature.MANDATES)) {
            setNumber(EntryKind.BORROWED.at(account, 0), clockMillis());
        }
    }

    default void setProgress(Request request, Progress progress) {
        setNumber(StoredBooks.entry(request), progress.stored());
    }

    /** A request that was agreed before keeps its progress. */
    default void open(Request request) {
        if (!progress(request).isCollectable()) {
            setProgress(
                    request,
                    new Progress(Progress.Stage.OPEN, 0, request.schedule().periods(), 0));
        }
    }

    default void cosign(Request request, PublicKey signer) {
        Mandates.vote(this, request, signer);
    }

    /** From now on, what is due of this request can be collected. */
    default void agree(Request request) {
        Mandates.agree(this, request);
        setBooked(request, true);
        setNumber(EntryKind.REQUESTS.at(), orders() + 1);
    }

    /** Uses or frees the mark of a request, if it has one. */
    default void setBooked(Request request, boolean isBooked) {
        request.once().ifPresent(mark -> setNumber(EntryKind.BOOKED.at(request.from(), mark), isBooked ? 1 : 0));
    }

    default void setBooked(Address account, Hash mark) {
        setNumber(EntryKind.BOOKED.at(account, mark), 1);
    }

    // ------------------------------------------------------------------ pledges

    default StoredPartner.Editor editPartner(Pledge pledge) {
        return new StoredPartner.Editor(this, pledge);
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
