package org.kindling.peer.core.chain.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.trie.StateChanges;
import org.kindling.peer.core.chain.trie.StoredBytes;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * Who signs for an account, and how that changes: by its signers at once, or by the administrators after a delay.
 * Signatures are checked elsewhere.
 */
public final class KeyTransactions {

    /** Whether any account has changed its keys. Rationale: until then a payment needs no look-up of its own. */
    private static final Address ANY = EntryKind.ANY_KEY_CHANGE.at(0);

    private final NetworkSpec spec;
    private final NetworkId network;
    private final MemberTransactions members;

    KeyTransactions(NetworkSpec spec) {
        this.spec = spec;
        this.network = spec.id();
        this.members = new MemberTransactions(spec);
    }

    /** The keys of an account by the clock of the state; empty if it has never changed them. */
    public static Optional<KeyStatus> status(Function<Address, Account> accounts, Address account) {
        long sequence = accounts.apply(ANY).nonce() == 0 ? 0 : number(accounts, EntryKind.KEY_CHANGES, account);
        if (sequence == 0) {
            return Optional.empty();
        }
        long dueMillis = number(accounts, EntryKind.DUE, account);
        boolean isRecovered = dueMillis > 0 && ActiveRules.clockMillis(accounts) >= dueMillis;
        return Optional.of(new KeyStatus(
                new PublicKey(read(accounts, EntryKind.FIRST_KEY, account)),
                new AccountKeys(
                        signers(accounts, isRecovered ? EntryKind.NEXT_SIGNERS : EntryKind.SIGNERS, account),
                        number(accounts, EntryKind.DELAY, account)),
                sequence,
                dueMillis == 0 || isRecovered
                        ? Optional.empty()
                        : Optional.of(
                                new KeyStatus.Pending(signers(accounts, EntryKind.NEXT_SIGNERS, account), dueMillis))));
    }

    Optional<Fault> fault(Function<Address, Account> accounts, Transaction transaction) {
        TransactionBody body = transaction.body();
        if (!isAuthorised(accounts, body)) {
            return Optional.of(Fault.WRONG_SIGNERS);
        }
        if (body.payload() instanceof PayloadV2.SetKeys change && change.keys().recoveryMillis() > 0) {
            return spec.membership().isOn() ? Optional.empty() : Optional.of(Fault.MEMBERSHIP_UNKNOWN);
        }
        return body.payload() instanceof PayloadV2.RecoverKeys recover
                ? recoveryFault(accounts, recover.recovery())
                : Optional.empty();
    }

    /** A role stays with its key, so that key administers by itself as long as it spends nothing. */
    private static boolean isAuthorised(Function<Address, Account> accounts, TransactionBody body) {
        if (body.signers().isEmpty()
                && (accounts.apply(ANY).nonce() == 0
                        || body.fee().isZero() && MemberTransactions.isAdministration(accounts, body))) {
            return true;
        }
        Signers own = Signers.of(body.sender());
        return status(accounts, Address.of(body.sender()))
                .map(status -> status.keys().signers())
                .orElse(own)
                .equals(body.signers().orElse(own));
    }

    private Optional<Fault> recoveryFault(Function<Address, Account> accounts, KeyRecovery recovery) {
        KeyStatus status =
                status(accounts, Address.of(recovery.content().account())).orElse(null);
        if (!recovery.content().network().equals(network)
                || status == null
                || status.keys().recoveryMillis() == 0) {
            return Optional.of(Fault.RECOVERY_NOT_CHOSEN);
        }
        return status.sequence() == recovery.content().sequence()
                ? members.approvalFault(accounts, recovery.approvals(), /* isCritical= */ true)
                : Optional.of(Fault.KEYS_CHANGED_SINCE);
    }

    static void apply(StateChanges accounts, Transaction transaction) {
        Payload payload = transaction.body().payload();
        if (payload instanceof PayloadV2.SetKeys change) {
            set(accounts, transaction.body().sender(), change.keys());
        } else if (payload instanceof PayloadV2.RecoverKeys recover) {
            PublicKey firstKey = recover.recovery().content().account();
            Address account = Address.of(firstKey);
            AccountKeys present =
                    status(accounts.accounts(), account).orElseThrow().keys();
            set(accounts, firstKey, present);
            write(
                    accounts,
                    EntryKind.NEXT_SIGNERS,
                    account,
                    encoded(recover.recovery().content().signers()));
            accounts.setNonce(
                    EntryKind.DUE.at(account, 0),
                    ActiveRules.clockMillis(accounts.accounts()) + present.recoveryMillis());
        }
    }

    /** Also ends a recovery. */
    static void set(StateChanges accounts, PublicKey firstKey, AccountKeys keys) {
        Address account = Address.of(firstKey);
        write(accounts, EntryKind.FIRST_KEY, account, firstKey.bytes());
        accounts.setNonce(ANY, 1);
        accounts.setNonce(
                EntryKind.KEY_CHANGES.at(account, 0), number(accounts.accounts(), EntryKind.KEY_CHANGES, account) + 1);
        accounts.setNonce(EntryKind.DELAY.at(account, 0), keys.recoveryMillis());
        accounts.setNonce(EntryKind.DUE.at(account, 0), 0);
        write(accounts, EntryKind.SIGNERS, account, encoded(keys.signers()));
        write(accounts, EntryKind.NEXT_SIGNERS, account, Bytes.EMPTY);
    }

    private static Bytes read(Function<Address, Account> accounts, EntryKind kind, Address account) {
        return StoredBytes.read(accounts, index -> kind.at(account, index));
    }

    private static void write(StateChanges accounts, EntryKind kind, Address account, Bytes value) {
        StoredBytes.write(accounts, index -> kind.at(account, index), value);
    }

    private static Bytes encoded(Signers signers) {
        return signers.keys().stream()
                .map(PublicKey::bytes)
                .reduce(Bytes.wrap(new byte[] {(byte) signers.needed()}), Bytes::concat);
    }

    private static Signers signers(Function<Address, Account> accounts, EntryKind kind, Address account) {
        Bytes stored = read(accounts, kind, account);
        List<PublicKey> keys = new ArrayList<>();
        for (int from = 1; from < stored.size(); from += PublicKey.SIZE) {
            keys.add(new PublicKey(stored.slice(from, from + PublicKey.SIZE)));
        }
        return new Signers(stored.at(0), keys);
    }

    private static long number(Function<Address, Account> accounts, EntryKind kind, Address account) {
        return accounts.apply(kind.at(account, 0)).nonce();
    }
}
