package org.kindling.peer.core.chain.entry;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Blinding;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Tab;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.membership.RenewedSecret;

/** The state by its meaning. Times are Unix milliseconds. */
@FunctionalInterface
public interface StateView {
    /** The view of any source of accounts, such as {@code PeerView::account}. */
    static StateView of(StateView accounts) {
        return accounts;
    }

    Account account(Address address);

    /** Reads a value of several entries. A view whose source moves repeats the read until they fit together. */
    default <T> T atOnce(Function<StateView, T> read) {
        return read.apply(this);
    }

    /** The value of the entry at this address. */
    default long number(Address entry) {
        return account(entry).nonce();
    }

    // ------------------------------------------------------------------ rules

    default long rulesVersion() {
        return Math.max(RuleSet.FIRST.version(), number(EntryKind.VERSION.at()));
    }

    /** Whether the rules of this state have a feature. */
    default boolean has(Feature feature) {
        return feature.isIn(rulesVersion());
    }

    /** The time against which things expire and fall due; 0 without {@link Feature#CLOCK}. */
    default long clockMillis() {
        return number(EntryKind.CLOCK.at());
    }

    /** Whether a block at this height, whose transactions find this state, is too late for an expiry. */
    default boolean isPast(Expiry expiry, Height height) {
        return expiry.isPast(height, expiry instanceof Expiry.AtTime ? clockMillis() : 0);
    }

    /** The most bytes of transactions in the next block. */
    default int blockBytesMax() {
        return Math.toIntExact(setting(Setting.BLOCK_SIZE, Optional.empty()).orElse(Block.BYTES_MAX));
    }

    /** For how long nothing must have become final before an exclusion counts, besides the usual eight checkpoints. */
    default long stallMillis() {
        return number(EntryKind.STALL_IN_FORCE.at());
    }

    /** The value that the network has chosen; empty for the default. */
    default OptionalLong setting(Setting setting, Optional<PublicKey> member) {
        return StoredSettings.read(this, setting, member);
    }

    /** The value for which too few have voted so far. */
    default Optional<StoredSettings.Proposal> proposal(Setting setting, Optional<PublicKey> member) {
        return StoredSettings.proposal(this, setting, member);
    }

    /** What a member may write in a day without a fee; 0 if there is no limit. */
    default long quotaBytes() {
        return number(EntryKind.QUOTA.at());
    }

    /** What this key has written without a fee on the day of the clock. */
    default long usedBytes(PublicKey sender) {
        return Usage.of(this, sender).bytes();
    }

    // ------------------------------------------------------------------ members

    default MemberEntry member(PublicKey key) {
        MemberEntry entry = MemberEntry.of(number(EntryKind.MEMBER.at(key)));
        return entry.is(MemberRole.ADMIN) && number(EntryKind.ALSO_VALIDATOR.at(key)) > 0
                ? new MemberEntry(Optional.of(MemberRole.VALIDATOR_ADMIN), entry.sequence())
                : entry;
    }

    /** Whether a key has that role, and is not replaced. */
    default boolean isAdmin(PublicKey key) {
        return member(key).is(MemberRole.ADMIN) && !isReplaced(key);
    }

    /** The number of administrators. */
    default long admins() {
        return number(EntryKind.ADMINS.at());
    }

    /** When the key last became an administrator, plus the pauses since; 0 for a founder, and without a clock. */
    default long adminSinceMillis(PublicKey key) {
        return Pauses.time(this, EntryKind.ADMIN_SINCE.at(key));
    }

    /** From when on other administrators can remove this one; 0 if it has had no notice. */
    default long noticeDueMillis(PublicKey key) {
        return Pauses.time(this, EntryKind.NOTICE.at(key));
    }

    /** Whether this validator is appointed, but does not count before its first sign of life. */
    default boolean isAwaited(PublicKey key) {
        return number(EntryKind.AWAITED.at(key)) > 0;
    }

    /** Whether no later transaction than this one has changed the name. */
    default boolean isLatestName(PublicKey member, Hash naming) {
        long renamed = number(EntryKind.RENAMED.at(member));
        return renamed == 0 || renamed == EntryKind.mark(naming);
    }

    /** How many members an invitation has admitted; more than any limit if it {@link #isWithdrawn}. */
    default long uses(PublicKey invitation) {
        return number(EntryKind.INVITATION.at(invitation));
    }

    default boolean isWithdrawn(PublicKey invitation) {
        return uses(invitation) == EntryKind.WITHDRAWN;
    }

    /** The latest secret that administrators have put into the ledger. */
    default Optional<RenewedSecret> renewedSecret() {
        long renewals = number(EntryKind.RENEWALS.at());
        return renewals == 0
                ? Optional.empty()
                : Optional.of(
                        new RenewedSecret(renewals, new NetworkSecret(StoredBytes.read(this, EntryKind.SECRET::at))));
    }

    // ------------------------------------------------------------------ keys

    /** Whether any account has ever changed its keys. */
    default boolean hasKeyChanges() {
        return number(StoredKeys.ANY_CHANGE) > 0;
    }

    /** The keys of an account by the clock of the state; empty if it has never changed them. */
    default Optional<KeyStatus> keys(Address account) {
        return storedKeys(account).map(stored -> PresentKeys.of(this, stored));
    }

    /** The same as they were named, although some may be replaced. */
    default Optional<KeyStatus> storedKeys(Address account) {
        return hasKeyChanges() ? StoredKeys.read(this, account) : Optional.empty();
    }

    /** The present ones; the first key, if the account has never changed them. */
    default Signers signers(PublicKey firstKey) {
        return keys(Address.of(firstKey)).map(status -> status.keys().signers()).orElse(Signers.of(firstKey));
    }

    /** Whether the account of this key has other keys now; never without {@link Feature#PRESENT_KEYS}. */
    default boolean isReplaced(PublicKey key) {
        // The name of a kept account leads to that signer, which must get no role and no other place.
        return PresentKeys.replacement(this, key).isPresent()
                || Signers.KEPT.keys().contains(key) && has(Feature.KEPT_ACCOUNTS);
    }

    /** Whether a signer of an account is a removed member, another key of one without a role, or in a vacant place. */
    default boolean isBarred(PublicKey signer, PublicKey account) {
        MemberEntry own = member(signer);
        return (own.isKnown() ? own.isRemoved() : StoredHolders.isBarred(this, signer, account))
                || PresentKeys.isBarred(this, signer, account);
    }

    /** How long a recovery of this account takes; 0 if there can be none. The treasury always has one. */
    default long recoveryMillis(PublicKey firstKey) {
        long chosen = number(EntryKind.RECOVERY_DELAY.at(Address.of(firstKey), 0));
        return chosen == 0 && isTreasury(firstKey) ? StoredBooks.TREASURY_RECOVERY_MILLIS : chosen;
    }

    // ------------------------------------------------------------------ books

    /** The first key of the club's account. */
    default Optional<PublicKey> treasury() {
        return StoredBooks.treasury(this);
    }

    default boolean isTreasury(PublicKey firstKey) {
        return StoredBooks.isTreasury(this, firstKey);
    }

    /** The sum of all balances less all debts; 0 without members, and before {@link Feature#BOOKS}. */
    default long supply() {
        return number(EntryKind.SUPPLY.at());
    }

    /** What an account owes. Its balance is 0 meanwhile, because what it receives repays the debt first. */
    default long debt(Address account) {
        return debts() == 0 ? 0 : number(EntryKind.DEBT.at(account, 0));
    }

    /** The sum of all debts. */
    default long debts() {
        return number(EntryKind.DEBTS.at());
    }

    /** What an account may owe. Only members have credit. */
    default long creditLimit(PublicKey firstKey) {
        return StoredBooks.limit(this, firstKey);
    }

    /** What an account may borrow besides its debt. */
    default long unusedCredit(PublicKey firstKey) {
        return StoredBooks.unusedCredit(this, firstKey);
    }

    /** What an account can pay, with its credit. */
    default long funds(PublicKey firstKey) {
        return account(Address.of(firstKey)).balance().units() + unusedCredit(firstKey);
    }

    /** The account of a sender with its {@link #funds} as the balance. */
    default Account funds(Transaction transaction) {
        Account account = account(transaction.sender());
        long credit = unusedCredit(transaction.body().sender());
        return credit == 0 ? account : new Account(account.balance().plus(Amount.of(credit)), account.nonce());
    }

    /** Whether a member's phone reads only its own account. */
    default boolean areDebtsPrivate() {
        return setting(Setting.PRIVATE_DEBTS, Optional.empty()).orElse(0) > 0;
    }

    /** An order counts as stopped from the removal of its payer or its payee on. */
    default Progress progress(Request request) {
        return StoredBooks.progress(this, request);
    }

    /** The present signers of the payer, or of the treasury in its place, that have voted and are not barred. */
    default List<PublicKey> cosigners(Request request) {
        PublicKey account = StoredCharges.consenting(this, request);
        return signers(account).keys().stream()
                .filter(key -> Mandates.hasVoted(this, request, key) && !isBarred(key, account))
                .toList();
    }

    /** How often this member was removed, as far as orders count that. */
    default int removals(Address member) {
        return (int) number(EntryKind.REMOVALS.at(member, 0));
    }

    /** How many standing orders were ever agreed. */
    default long orders() {
        return number(EntryKind.REQUESTS.at());
    }

    /** Whether this account has used the mark of a booking. */
    default boolean isBooked(Address account, Hash mark) {
        return number(EntryKind.BOOKED.at(account, mark)) > 0;
    }

    default Blinding blinding() {
        return has(Feature.MASKS) ? Blinding.in(this::number) : Blinding.NONE;
    }

    // ------------------------------------------------------------------ pledges

    /** How many tabs and partnerships were ever opened. */
    default long pledges() {
        return number(EntryKind.PLEDGES.at());
    }

    default Tab.Status tab(Pledge pledge) {
        return StoredTabs.status(this, pledge);
    }

    default StoredPartner partner(Pledge pledge) {
        return new StoredPartner(this, pledge);
    }

    /** Whether all units of this ledger are deposits in a parent. */
    default boolean isChild() {
        return number(EntryKind.CHILD.at()) > 0;
    }

    /** Whether this is a child that has ended, so that its balances are those which the parent pays. */
    default boolean isFrozen() {
        return number(EntryKind.CHILD.at()) > 1;
    }

    // ------------------------------------------------------------------ stakes

    /** The staked units in a {@link Bond}. */
    default Amount bonded(Address bond) {
        return Bond.units(account(bond));
    }

    /** Whether this validator was proven guilty. */
    default boolean isGuilty(PublicKey validator) {
        return number(Bond.guilt(validator)) > 0;
    }
}
