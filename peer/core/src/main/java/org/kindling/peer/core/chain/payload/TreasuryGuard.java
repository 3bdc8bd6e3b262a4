package org.kindling.peer.core.chain.payload;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Setting;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * What keeps one key from going around a treasury that needs several signatures.
 *
 * @param treasury its present keys
 */
public record TreasuryGuard(StateView state, KeyStatus treasury) {
    /** Empty under earlier rules, and unless there is such a treasury. */
    public static Optional<TreasuryGuard> of(StateView state) {
        return state.hasKeyChanges() && state.has(Feature.GUARDED_TREASURY)
                ? state.treasury()
                        .flatMap(key -> state.keys(Address.of(key)))
                        .map(keys -> new TreasuryGuard(state, keys))
                        .filter(guard -> guard.needed() > 1)
                : Optional.empty();
    }

    /** The guard whose signers must also vote for this: a higher limit, where one administrator decides. */
    public static Optional<TreasuryGuard> over(StateView state, int adminsNeeded, Payload.Configure vote) {
        if (vote.setting() != Setting.CREDIT_LIMIT || adminsNeeded > 1) {
            return Optional.empty();
        }
        long usual = vote.member().isEmpty()
                ? 0
                : state.setting(Setting.CREDIT_LIMIT, Optional.empty()).orElse(0);
        boolean raises = vote.value().orElse(usual)
                > state.setting(Setting.CREDIT_LIMIT, vote.member()).orElse(usual);
        return raises ? of(state) : Optional.empty();
    }

    /** The guard against a decision, unless its approvers {@linkplain #isBackedBy back} it. */
    public static Optional<TreasuryGuard> against(
            StateView state, NetworkSpec spec, List<Recovery.Approval> approvals) {
        List<PublicKey> keys =
                approvals.stream().map(Recovery.Approval::operator).toList();
        return of(state)
                .filter(guard -> !guard.isBackedBy(keys, spec.membership().adminsNeeded()));
    }

    /** The guard whose signers must approve a new validator, which could hold their objections back. */
    public static Optional<TreasuryGuard> overValidators(StateView state, int adminsNeeded) {
        return adminsNeeded > 1 ? Optional.empty() : of(state);
    }

    /** How many signers must still approve a new validator. Two fit beside the approval of an administrator. */
    public static int missingForValidator(StateView state, int adminsNeeded, List<PublicKey> approvers) {
        return overValidators(state, adminsNeeded)
                .map(guard -> approvers.stream().filter(guard.able()::contains).count())
                .map(signers -> (int) Math.max(0, 2 - signers))
                .orElse(0);
    }

    /** Whether these are enough signers, or enough administrators where several must agree. */
    public boolean isBackedBy(List<PublicKey> keys, int adminsNeeded) {
        return missing(keys) == 0
                || adminsNeeded > 1 && keys.stream().filter(state::isAdmin).count() >= adminsNeeded;
    }

    /** Takes the credit from a key that one administrator has just admitted; a vote can grant it. */
    public static void admit(StateEditor state, NetworkSpec spec, PublicKey key, List<Recovery.Approval> approvals) {
        if (against(state, spec, approvals).isPresent()
                && (state.creditLimit(key) > 0
                        // It has no credit only until its holder names it again.
                        || PresentKeys.isDiscarded(state, key)
                        || state.proposal(Setting.CREDIT_LIMIT, Optional.empty())
                                .isPresent())) {
            state.choose(Setting.CREDIT_LIMIT, Optional.of(key), OptionalLong.of(0));
        }
    }

    /** How long a recovery takes that begins now: where it moves a signer's place, no less than the treasury's. */
    public static long recoveryMillis(StateView state, PublicKey account) {
        return Math.max(
                state.recoveryMillis(account),
                of(state)
                        .filter(guard -> guard.signersBy(account).findAny().isPresent())
                        .map(guard -> state.recoveryMillis(guard.treasury.firstKey()))
                        .orElse(0L));
    }

    public int needed() {
        return treasury.keys().signers().needed();
    }

    /** The present signers that are not barred. */
    public List<PublicKey> able() {
        return treasury.keys().signers().keys().stream()
                .filter(key -> !state.isBarred(key, treasury.firstKey()))
                .toList();
    }

    /** How many signers must join these keys. */
    public int missing(Collection<PublicKey> keys) {
        return (int)
                Math.max(0, needed() - able().stream().filter(keys::contains).count());
    }

    /** Whether this is a signer's objection to the recovery that is under way: one to the present signers. */
    public boolean isObjection(KeyRecovery recovery) {
        return treasury.recovery().isPresent()
                && recovery.content().account().equals(treasury.firstKey())
                && recovery.content().signers().equals(treasury.keys().signers())
                && recovery.approvals().stream()
                        .map(Recovery.Approval::operator)
                        .anyMatch(able()::contains);
    }

    /** Whether the removal of a key would bar a signer that is needed to pay, or to object. */
    public boolean needs(PublicKey member) {
        Preview after = new Preview(state);
        after.setMember(member, new MemberEntry(Optional.empty(), 1));
        int left = new TreasuryGuard(after, treasury).able().size();
        return left < able().size() && (left < needed() || isContested());
    }

    /**
     * Whether a change of another account's keys moves only the places of keys that have signed it, and fills no vacant
     * one. Rationale: one signer may also sign for the account of another.
     */
    boolean permits(Transaction change, StateView after) {
        List<PublicKey> signing = Mandates.signersOf(change).toList();
        List<PublicKey> earlier = seated();
        List<PublicKey> later = new TreasuryGuard(after, treasury).seated();
        return later.size() <= earlier.size()
                && earlier.stream().allMatch(key -> later.contains(key) || signing.contains(key));
    }

    private List<PublicKey> seated() {
        return places().filter(place -> !place.isVacant())
                .map(PresentKeys.Place::key)
                .toList();
    }

    private boolean isContested() {
        return treasury.recovery().isPresent()
                || places().flatMap(place -> place.accounts(state))
                        .anyMatch(account -> state.storedKeys(Address.of(account))
                                .flatMap(KeyStatus::recovery)
                                .isPresent());
    }

    /** Whether a recovery of this account would take the place of a barred signer, which may not learn of it. */
    public boolean isUnwatched(PublicKey account) {
        return signersBy(account).anyMatch(key -> state.isBarred(key, treasury.firstKey()));
    }

    /** The signers whose places follow the keys of another account. */
    private Stream<PublicKey> signersBy(PublicKey account) {
        return places().filter(place -> !account.equals(treasury.firstKey())
                        && place.accounts(state).anyMatch(account::equals))
                .map(PresentKeys.Place::key);
    }

    private Stream<PresentKeys.Place> places() {
        return PresentKeys.places(state, treasury.firstKey()).stream();
    }
}
