package org.kindling.peer.core.chain.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.EntryKind;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/**
 * Follows replaced keys to the present ones.
 *
 * <p>Rationale for storing nothing: a recovery falls due without a transaction, and the state cannot list the accounts
 * for which a key signs.
 */
public final class PresentKeys {
    /** The most accounts through which a place passes. */
    private static final int STEPS_MAX = 4;

    /**
     * The right of one stored signer.
     *
     * @param key has it now; the stored one if it is vacant
     * @param passed the accounts whose changes of keys have moved it
     */
    public record Place(PublicKey key, List<PublicKey> passed, boolean isVacant) {
        /** The accounts whose next change of keys can move it. */
        public Stream<PublicKey> accounts(StateView state) {
            return Stream.concat(passed.stream(), owners(state, key));
        }
    }

    private PresentKeys() {}

    /** Whether a key is not replaced, and no recovery that is under way will replace it. */
    public static boolean lasts(StateView state, PublicKey key) {
        return !state.isReplaced(key) && !Preview.afterRecoveries(state).isReplaced(key);
    }

    /** Whether a key is replaced by its holder. It still signs for its own account, which is then no person's. */
    public static boolean isDiscarded(StateView state, PublicKey key) {
        return replacement(state, key)
                .filter(owner -> !owner.firstKey().equals(key))
                .isPresent();
    }

    /** The stored keys of the account that has replaced this key. */
    static Optional<KeyStatus> replacement(StateView state, PublicKey key) {
        if (!state.hasKeyChanges() || !state.has(Feature.PRESENT_KEYS)) {
            return Optional.empty();
        }
        return owners(state, key)
                .flatMap(owner -> state.storedKeys(Address.of(owner)).stream())
                .filter(owner -> !keysOf(owner).contains(key) && !isOfClub(state, owner))
                .findFirst();
    }

    /** The accounts that can replace a key: its holder's, and then its own. */
    public static Stream<PublicKey> owners(StateView state, PublicKey key) {
        return Stream.concat(StoredHolders.read(state, key).stream(), Stream.of(key));
    }

    /** The treasury, or a founder's shared account before a club has one. New signers replace no person's key there. */
    private static boolean isOfClub(StateView state, KeyStatus account) {
        PublicKey first = account.firstKey();
        return state.isTreasury(first)
                || keysOf(account).size() > 1
                        && state.member(first).is(MemberRole.ADMIN)
                        && state.adminSinceMillis(first) == 0
                        && state.treasury().isEmpty();
    }

    /** The stored keys of an account, with the present key in each place. */
    static KeyStatus of(StateView state, KeyStatus stored) {
        List<PublicKey> keys =
                places(state, stored).stream().map(Place::key).sorted().toList();
        Signers signers = new Signers(stored.keys().signers().needed(), keys);
        return new KeyStatus(
                stored.firstKey(),
                new AccountKeys(signers, stored.keys().recoveryMillis()),
                stored.sequence(),
                stored.recovery());
    }

    /**
     * What an account stores for these keys. A key that is no member and has no holder stays under the first key from
     * which it has its place. Rationale: nothing else links it to that member.
     */
    public static AccountKeys toStore(StateView state, PublicKey account, AccountKeys chosen) {
        Set<PublicKey> keys = new TreeSet<>(chosen.signers().keys());
        state.storedKeys(Address.of(account)).ifPresent(stored -> {
            List<Place> places = places(state, stored);
            for (int i = 0; i < places.size(); i++) {
                PublicKey named = keysOf(stored).get(i);
                PublicKey key = places.get(i).key();
                boolean isOnlyLink = places.get(i).passed().indexOf(named) == 0
                        && !key.equals(account)
                        && StoredHolders.isUnlinked(state, key);
                if (isOnlyLink && keys.contains(key) && keys.add(named)) {
                    keys.remove(key);
                }
            }
        });
        return new AccountKeys(new Signers(chosen.signers().needed(), List.copyOf(keys)), chosen.recoveryMillis());
    }

    /** Whether the place of this key is vacant, or has come to it from a member that is removed. */
    static boolean isBarred(StateView state, PublicKey signer, PublicKey account) {
        return places(state, account).stream()
                .filter(place -> place.key().equals(signer))
                .anyMatch(place -> place.isVacant()
                        || place.passed().stream()
                                .anyMatch(owner -> state.member(owner).isRemoved()
                                        && !(state.member(signer).role().isPresent()
                                                && StoredHolders.holds(state, owner, signer))));
    }

    /** The one key for which a replaced first key stands where it is named as a signer; none during a recovery. */
    public static Optional<PublicKey> successor(StateView state, PublicKey first) {
        return replacement(state, first)
                .filter(own -> own.firstKey().equals(first)
                        && own.recovery().isEmpty()
                        && keysOf(own).size() == 1)
                .map(own -> keysOf(own).get(0));
    }

    /** The signers whose signatures do not count. A removal concerns the treasury and present and former members. */
    public static List<PublicKey> unable(StateView state, PublicKey account) {
        List<Place> places = places(state, account);
        boolean isTreasury = state.isTreasury(account);
        if (places.isEmpty()) {
            return isTreasury && state.isBarred(account, account) ? List.of(account) : List.of();
        }
        boolean isOfMember = isTreasury
                || state.has(Feature.PRESENT_KEYS) && state.member(account).isKnown();
        StateView judged = withoutRemoval(state, account);
        return places.stream()
                .filter(place -> isOfMember ? judged.isBarred(place.key(), account) : place.isVacant())
                .map(Place::key)
                .toList();
    }

    /** A removed member keeps its money, so the keys that only its own removal bars still sign for it. */
    private static StateView withoutRemoval(StateView state, PublicKey account) {
        if (state.isTreasury(account)
                || !state.has(Feature.PRESENT_KEYS)
                || !state.member(account).isRemoved()) {
            return state;
        }
        Preview readmitted = new Preview(state);
        readmitted.setNumber(EntryKind.MEMBER.at(account), new MemberEntry(Optional.of(MemberRole.MEMBER), 1).stored());
        return readmitted;
    }

    /** Whether too few signers of an account are not barred, apart from its own removal. */
    public static boolean needsBarred(StateView state, PublicKey account) {
        Signers signers = state.signers(account);
        StateView judged = withoutRemoval(state, account);
        return signers.keys().stream()
                        .filter(key -> !judged.isBarred(key, account))
                        .count()
                < signers.needed();
    }

    /** None for an account that has never changed its keys. */
    public static List<Place> places(StateView state, PublicKey account) {
        return state.storedKeys(Address.of(account))
                .map(stored -> places(state, stored))
                .orElse(List.of());
    }

    private static List<Place> places(StateView state, KeyStatus stored) {
        Set<PublicKey> taken = new TreeSet<>(keysOf(stored));
        List<Place> places = new ArrayList<>();
        for (PublicKey named : keysOf(stored)) {
            Place place = follow(state, stored, named);
            boolean isSecond = !place.key().equals(named) && !taken.add(place.key());
            places.add(isSecond ? new Place(named, place.passed(), /* isVacant= */ true) : place);
        }
        return places;
    }

    private static Place follow(StateView state, KeyStatus stored, PublicKey named) {
        List<PublicKey> passed = new ArrayList<>();
        KeyStatus account = stored;
        PublicKey key = named;
        do {
            Optional<KeyStatus> owner = key.equals(account.firstKey()) ? Optional.empty() : replacement(state, key);
            if (owner.isEmpty() || keeps(state, account, key, owner.get())) {
                return new Place(key, passed, /* isVacant= */ false);
            }
            account = owner.get();
            passed.add(account.firstKey());
            Optional<PublicKey> heir = heir(state, account);
            if (heir.isEmpty()) {
                break;
            }
            key = heir.get();
        } while (passed.size() <= STEPS_MAX);
        return new Place(named, passed, /* isVacant= */ true);
    }

    /**
     * Whether an account keeps a key that another one has replaced. Rationale: a parent may have used the key of
     * the own account for a child's first, and two accounts that name each other would both be lost.
     */
    private static boolean keeps(StateView state, KeyStatus account, PublicKey key, KeyStatus owner) {
        boolean isOwn = keysOf(account).size() == 1 && !key.equals(owner.firstKey());
        return (isOwn || keysOf(owner).contains(account.firstKey())) && !state.isTreasury(account.firstKey());
    }

    /** The only signer; of several, the first that the account holds. So a further device moves no place. */
    private static Optional<PublicKey> heir(StateView state, KeyStatus account) {
        return keysOf(account).stream()
                .filter(key -> keysOf(account).size() == 1 || StoredHolders.holds(state, account.firstKey(), key))
                .findFirst();
    }

    private static List<PublicKey> keysOf(KeyStatus account) {
        return account.keys().signers().keys();
    }
}
