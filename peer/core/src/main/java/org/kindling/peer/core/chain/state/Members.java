package org.kindling.peer.core.chain.state;

import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.chain.trie.StoredBytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MemberRole;
import org.kindling.protocol.membership.NetworkSecret;
import org.kindling.protocol.membership.RenewedSecret;

/**
 * Members and invitations in the state: addresses without a key, one for each.
 *
 * <p>Rationale: the state root then covers membership, snapshots contain it, and an account proof proves it. The
 * information is in the nonces, because any account can pay to any address.
 */
public final class Members {
    /** Has a history line for each change of membership, so that all changes are found without reading the chain. */
    public static final Address REGISTRY = EntryKind.REGISTRY.at();

    private static final Address ADMINS = EntryKind.ADMINS.at();

    private static final Address RENEWALS = EntryKind.RENEWALS.at();

    /** The nonce of a member is this times the number of its changes, plus the code of its role. */
    private static final int ROLES = 4;

    private static final long WITHDRAWN = Long.MAX_VALUE >>> 11;

    private Members() {}

    /**
     * A key as the state knows it.
     *
     * @param role empty if it is no member
     * @param sequence how often its role has changed since it became a member
     */
    public record Status(Optional<MemberRole> role, long sequence) {
        /** Whether it is or was a member. */
        public boolean isKnown() {
            return role.isPresent() || sequence > 0;
        }

        public boolean isRemoved() {
            return role.isEmpty() && sequence > 0;
        }

        /** Whether it has the rights of this role. */
        public boolean is(MemberRole other) {
            return role.filter(own -> own.includes(other)).isPresent();
        }
    }

    public static Status status(Function<Address, Account> accounts, PublicKey key) {
        long nonce = accounts.apply(EntryKind.MEMBER.at(key)).nonce();
        Optional<MemberRole> role = MemberRole.of(nonce % ROLES)
                .map(stored -> stored == MemberRole.ADMIN && number(accounts, EntryKind.ALSO_VALIDATOR, key) > 0
                        ? MemberRole.VALIDATOR_ADMIN
                        : stored);
        return new Status(role, nonce / ROLES);
    }

    /** Whether this validator is appointed, but does not count before its first sign of life. */
    public static boolean isAwaited(Function<Address, Account> accounts, PublicKey key) {
        return number(accounts, EntryKind.AWAITED, key) > 0;
    }

    /** From when on other administrators can remove this one, Unix time; 0 if it has had no notice. */
    public static long noticeDueMillis(Function<Address, Account> accounts, PublicKey key) {
        return number(accounts, EntryKind.NOTICE, key);
    }

    /** When the key last became an administrator, Unix time; 0 for a founder, and under version 1. */
    static long adminSinceMillis(Function<Address, Account> accounts, PublicKey key) {
        return number(accounts, EntryKind.ADMIN_SINCE, key);
    }

    /** The entry of the {@link Quota} for this key. */
    static Address usage(Function<Address, Account> accounts, PublicKey key) {
        return status(accounts, key).role().isPresent() ? EntryKind.USAGE.at(key) : EntryKind.USAGE.at();
    }

    /** The latest secret that administrators have put into the ledger. */
    public static Optional<RenewedSecret> renewedSecret(Function<Address, Account> accounts) {
        long renewals = accounts.apply(RENEWALS).nonce();
        return renewals == 0
                ? Optional.empty()
                : Optional.of(
                        new RenewedSecret(renewals, new NetworkSecret(StoredBytes.read(accounts, Members::secretAt))));
    }

    static void renew(StateChanges accounts, NetworkSecret secret) {
        accounts.setNonce(RENEWALS, accounts.account(RENEWALS).nonce() + 1);
        StoredBytes.write(accounts, Members::secretAt, secret.bytes());
    }

    /** Stores the first six bytes of the id, by which a wallet knows that no later transaction changed the name. */
    static void rename(StateChanges accounts, PublicKey member, Hash transaction) {
        accounts.setNonce(EntryKind.RENAMED.at(member), mark(transaction));
    }

    /** Whether no later transaction than this one has changed the name. */
    public static boolean isLatestName(Function<Address, Account> accounts, PublicKey member, Hash naming) {
        long renamed = number(accounts, EntryKind.RENAMED, member);
        return renamed == 0 || renamed == mark(naming);
    }

    private static long mark(Hash transaction) {
        return transaction.bytes().longAt(0) >>> Short.SIZE;
    }

    private static Address secretAt(int index) {
        return EntryKind.SECRET.at(index);
    }

    static void setAwaited(StateChanges accounts, PublicKey key, boolean isAwaited) {
        accounts.setNonce(EntryKind.AWAITED.at(key), isAwaited ? 1 : 0);
    }

    static void giveNotice(StateChanges accounts, PublicKey key, long dueMillis) {
        accounts.setNonce(EntryKind.NOTICE.at(key), dueMillis);
    }

    private static long number(Function<Address, Account> accounts, EntryKind kind, PublicKey key) {
        return accounts.apply(kind.at(key)).nonce();
    }

    /** How many members an invitation has admitted; {@link #isWithdrawn} tells more than its limit. */
    public static long uses(Function<Address, Account> accounts, PublicKey invitation) {
        return accounts.apply(EntryKind.INVITATION.at(invitation)).nonce();
    }

    public static boolean isWithdrawn(Function<Address, Account> accounts, PublicKey invitation) {
        return uses(accounts, invitation) == WITHDRAWN;
    }

    /** The number of administrators. */
    public static long admins(Function<Address, Account> accounts) {
        return accounts.apply(ADMINS).nonce();
    }

    /** The state with the members that a network has from the start: administrators and validators. */
    public static StateTrie atGenesis(NetworkSpec spec, StateTrie state) {
        if (!spec.membership().isOn()) {
            return state;
        }
        StateChanges changes = new StateChanges(state);
        for (Voting.Founder founder : spec.voting().founders()) {
            set(changes, founder.validator(), new Status(Optional.of(MemberRole.VALIDATOR), 0));
        }
        for (PublicKey admin : spec.membership().admins()) {
            boolean isBoth = spec.firstRules().isSecondOrLater()
                    && status(changes::account, admin).is(MemberRole.VALIDATOR);
            set(changes, admin, new Status(Optional.of(isBoth ? MemberRole.VALIDATOR_ADMIN : MemberRole.ADMIN), 0));
        }
        return changes.applied();
    }

    /** Sets the status of a key, counts administrators, and ends a notice. */
    static void set(StateChanges accounts, PublicKey key, Status status) {
        boolean wasAdmin = status(accounts::account, key).is(MemberRole.ADMIN);
        long admins = admins(accounts::account) + (status.is(MemberRole.ADMIN) ? 1 : 0) - (wasAdmin ? 1 : 0);
        accounts.setNonce(ADMINS, admins);
        long code = status.is(MemberRole.ADMIN)
                ? MemberRole.ADMIN.code()
                : status.role().map(MemberRole::code).orElse(0);
        accounts.setNonce(EntryKind.MEMBER.at(key), status.sequence() * ROLES + code);
        boolean isBoth = status.is(MemberRole.ADMIN) && status.is(MemberRole.VALIDATOR);
        accounts.setNonce(EntryKind.ALSO_VALIDATOR.at(key), isBoth ? 1 : 0);
        giveNotice(accounts, key, 0);
        if (wasAdmin != status.is(MemberRole.ADMIN)) {
            accounts.setNonce(EntryKind.ADMIN_SINCE.at(key), wasAdmin ? 0 : ActiveRules.clockMillis(accounts::account));
        }
        if (!status.is(MemberRole.VALIDATOR)) {
            setAwaited(accounts, key, false);
        }
    }

    static void use(StateChanges accounts, PublicKey invitation) {
        accounts.setNonce(EntryKind.INVITATION.at(invitation), uses(accounts::account, invitation) + 1);
    }

    static void withdraw(StateChanges accounts, PublicKey invitation) {
        accounts.setNonce(EntryKind.INVITATION.at(invitation), WITHDRAWN);
    }
}
