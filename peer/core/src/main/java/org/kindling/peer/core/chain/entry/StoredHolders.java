package org.kindling.peer.core.chain.entry;

import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.TransactionBody;
import org.kindling.protocol.membership.MemberRole;

/**
 * Links the other keys of a member to it. Rationale for the signature of such a key: a member can name any key as its
 * signer, also that of another person.
 */
public final class StoredHolders {

    /** The length of a key, and its bytes. */
    private static final int WORDS = 7;

    private StoredHolders() {}

    /** The key that has signed alone for another account than its own. */
    public static Optional<PublicKey> soleSigner(TransactionBody body) {
        return body.signers()
                .filter(signers -> signers.keys().size() == 1)
                .map(signers -> signers.keys().get(0))
                .filter(key -> !key.equals(body.sender()));
    }

    /** Notes a valid transaction. A key keeps its first holder for as long as that is a member. */
    public static void note(StateEditor state, TransactionBody body) {
        soleSigner(body).ifPresent(key -> note(state, body.sender(), key));
    }

    /** Notes that a key has signed alone for an account. */
    public static void note(StateEditor state, PublicKey account, PublicKey key) {
        if (state.has(Feature.HOLDERS)
                && isPersonal(state, account)
                && read(state, key).filter(holder -> isPersonal(state, holder)).isEmpty()
                && canBeHeld(state, account, key)) {
            StoredBytes.write(state, words(key), account.bytes());
        }
    }

    /** Whether a key may be the later one of a member, but the ledger does not know whose. */
    public static boolean isUnlinked(StateView state, PublicKey key) {
        return (!state.member(key).isKnown() || isPromoted(state, key))
                && read(state, key).isEmpty();
    }

    static boolean holds(StateView state, PublicKey account, PublicKey key) {
        return read(state, key).equals(Optional.of(account));
    }

    /** A promoted administrator without a name is the later key of a member, also once it is an ordinary member. */
    public static boolean isPromoted(StateView state, PublicKey key) {
        MemberEntry own = state.member(key);
        return own.role().isPresent()
                && !own.is(MemberRole.VALIDATOR)
                && (own.is(MemberRole.ADMIN) && own.sequence() > 0 && state.adminSinceMillis(key) > 0
                        || state.number(EntryKind.PROMOTED.at(key)) > 0)
                && StoredNames.of(state, key).isEmpty();
    }

    /** Before the role of a key changes. */
    public static void keepPromoted(StateEditor state, PublicKey key) {
        if (state.has(Feature.PRESENT_KEYS) && isPromoted(state, key)) {
            state.setNumber(EntryKind.PROMOTED.at(key), 1);
        }
    }

    private static boolean canBeHeld(StateView state, PublicKey account, PublicKey key) {
        MemberEntry own = state.member(key);
        if (!state.has(Feature.PRESENT_KEYS)) {
            return !own.isKnown();
        }
        return !state.isReplaced(key)
                && state.storedKeys(Address.of(account))
                        .filter(stored -> stored.keys().signers().equals(Signers.of(key)))
                        .filter(stored -> !own.isKnown()
                                || isPromoted(state, key) && stored.recovery().isEmpty())
                        .isPresent();
    }

    /** Whether the holder of a key is removed, and the key is not the only signer of this member's account. */
    static boolean isBarred(StateView state, PublicKey key, PublicKey account) {
        return read(state, key)
                        .filter(holder -> state.member(holder).isRemoved() && !state.isTreasury(holder))
                        .isPresent()
                && !(isPersonal(state, account)
                        && state.keys(Address.of(account))
                                .filter(status -> status.keys().signers().equals(Signers.of(key)))
                                .isPresent());
    }

    /** The entries that name the holder of this key. */
    public static Stream<Address> entries(PublicKey key) {
        return IntStream.range(0, WORDS).mapToObj(words(key));
    }

    private static boolean isPersonal(StateView state, PublicKey account) {
        return state.member(account).role().isPresent() && !state.isTreasury(account);
    }

    /** The member whose removal bars this key. */
    public static Optional<PublicKey> read(StateView state, PublicKey key) {
        return StoredBytes.key(state, words(key));
    }

    private static IntFunction<Address> words(PublicKey key) {
        Address address = Address.of(key);
        return word -> EntryKind.HOLDER.at(address, word);
    }
}
