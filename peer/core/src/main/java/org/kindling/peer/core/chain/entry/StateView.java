package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Expiry;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.RuleSet;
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

    default boolean isAdmin(PublicKey key) {
        return member(key).is(MemberRole.ADMIN);
    }

    /** The number of administrators. */
    default long admins() {
        return number(EntryKind.ADMINS.at());
    }

    /** When the key last became an administrator; 0 for a founder, and without {@link Feature#CLOCK}. */
    default long adminSinceMillis(PublicKey key) {
        return number(EntryKind.ADMIN_SINCE.at(key));
    }

    /** From when on other administrators can remove this one; 0 if it has had no notice. */
    default long noticeDueMillis(PublicKey key) {
        return number(EntryKind.NOTICE.at(key));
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
        return hasKeyChanges() ? StoredKeys.read(this, account) : Optional.empty();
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
