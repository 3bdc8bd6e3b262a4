package org.kindling.peer.core.chain.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;

/** The keys of an account in the entries of the state. */
final class StoredKeys {
    static final Address ANY_CHANGE = EntryKind.ANY_KEY_CHANGE.at(0);

    private StoredKeys() {}

    static Optional<KeyStatus> read(StateView state, Address account) {
        return state.atOnce(still -> readEntries(still, account));
    }

    private static Optional<KeyStatus> readEntries(StateView state, Address account) {
        long sequence = state.number(EntryKind.KEY_CHANGES.at(account, 0));
        if (sequence == 0) {
            return Optional.empty();
        }
        long dueMillis = Pauses.time(state, EntryKind.RECOVERY_DUE.at(account, 0));
        boolean isRecovered = dueMillis > 0 && state.clockMillis() >= dueMillis;
        return Optional.of(new KeyStatus(
                new PublicKey(StoredBytes.read(state, words(EntryKind.FIRST_KEY, account))),
                new AccountKeys(
                        signers(state, isRecovered ? EntryKind.NEXT_SIGNERS : EntryKind.SIGNERS, account),
                        state.number(EntryKind.RECOVERY_DELAY.at(account, 0))),
                sequence,
                dueMillis == 0 || isRecovered
                        ? Optional.empty()
                        : Optional.of(
                                new KeyStatus.Pending(signers(state, EntryKind.NEXT_SIGNERS, account), dueMillis))));
    }

    static void write(StateEditor state, PublicKey firstKey, AccountKeys keys) {
        Address account = Address.of(firstKey);
        Address changes = EntryKind.KEY_CHANGES.at(account, 0);
        StoredBytes.write(state, words(EntryKind.FIRST_KEY, account), firstKey.bytes());
        state.setNumber(ANY_CHANGE, 1);
        state.setNumber(changes, state.number(changes) + 1);
        state.setNumber(EntryKind.RECOVERY_DELAY.at(account, 0), keys.recoveryMillis());
        Pauses.setDeadline(state, EntryKind.RECOVERY_DUE.at(account, 0), 0);
        StoredBytes.write(state, words(EntryKind.SIGNERS, account), encoded(keys.signers()));
        StoredBytes.write(state, words(EntryKind.NEXT_SIGNERS, account), Bytes.EMPTY);
    }

    static void write(StateEditor state, Address account, KeyStatus.Pending recovery) {
        StoredBytes.write(state, words(EntryKind.NEXT_SIGNERS, account), encoded(recovery.signers()));
        Pauses.setDeadline(state, EntryKind.RECOVERY_DUE.at(account, 0), recovery.dueMillis());
    }

    private static IntFunction<Address> words(EntryKind kind, Address account) {
        return word -> kind.at(account, word);
    }

    private static Bytes encoded(Signers signers) {
        return signers.keys().stream()
                .map(PublicKey::bytes)
                .reduce(Bytes.wrap(new byte[] {(byte) signers.needed()}), Bytes::concat);
    }

    private static Signers signers(StateView state, EntryKind kind, Address account) {
        Bytes stored = StoredBytes.read(state, words(kind, account));
        List<PublicKey> keys = new ArrayList<>();
        for (int from = 1; from < stored.size(); from += PublicKey.SIZE) {
            keys.add(new PublicKey(stored.slice(from, from + PublicKey.SIZE)));
        }
        return new Signers(stored.at(0), keys);
    }
}
