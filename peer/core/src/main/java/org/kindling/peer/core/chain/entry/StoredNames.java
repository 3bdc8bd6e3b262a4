package org.kindling.peer.core.chain.entry;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;

/**
 * The present and former members with their names, which a peer knows from a snapshot. Each line names the key before
 * it, because the state has only hashed addresses.
 */
public final class StoredNames {

    private StoredNames() {}

    /** Oldest first. It lacks founders and members from before version 3, until a transaction concerns them. */
    public static List<Inheritance.Member> all(StateView state) {
        Deque<Inheritance.Member> all = new ArrayDeque<>();
        Optional<PublicKey> next = last(state);
        while (next.isPresent()) {
            PublicKey key = next.get();
            Bytes line = StoredBytes.read(state, words(key));
            all.addFirst(new Inheritance.Member(
                    key, new String(line.slice(PublicKey.SIZE, line.size()).toArray(), StandardCharsets.UTF_8)));
            next = Optional.of(new PublicKey(line.slice(0, PublicKey.SIZE))).filter(before -> !before.equals(key));
        }
        return List.copyOf(all);
    }

    /** Empty if the list has no name for this key. */
    public static String of(StateView state, PublicKey member) {
        Bytes line = StoredBytes.read(state, words(member));
        return line.isEmpty()
                ? ""
                : new String(line.slice(PublicKey.SIZE, line.size()).toArray(), StandardCharsets.UTF_8);
    }

    /** Lists a member under this name. */
    public static void set(StateEditor state, PublicKey member, String name) {
        if (!state.has(Feature.NAMES)) {
            return;
        }
        Bytes line = StoredBytes.read(state, words(member));
        if (line.isEmpty()) {
            line = last(state).orElse(member).bytes();
            StoredBytes.write(state, EntryKind.LAST_LISTED::at, member.bytes());
        }
        StoredBytes.write(
                state,
                words(member),
                line.slice(0, PublicKey.SIZE).concat(Bytes.wrap(name.getBytes(StandardCharsets.UTF_8))));
    }

    /** The same, unless it has a name in the list. */
    public static void add(StateEditor state, PublicKey member, String name) {
        if (state.number(words(member).apply(0)) <= PublicKey.SIZE) {
            set(state, member, name);
        }
    }

    private static Optional<PublicKey> last(StateView state) {
        return StoredBytes.key(state, EntryKind.LAST_LISTED::at);
    }

    private static IntFunction<Address> words(PublicKey member) {
        Address account = Address.of(member);
        return word -> EntryKind.LISTING.at(account, word);
    }
}
