package org.kindling.peer.core.chain.payload;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.MemberRole;

/** Keeps a change of keys or roles from leaving too few administrators, or a validator with a replaced key. */
public final class Offices {
    private Offices() {}

    /**
     * Why an account cannot get these signers.
     *
     * @param change stores them, or begins their recovery
     */
    public static Optional<Fault> keysFault(
            StateView state, RuleContext context, PublicKey account, Signers next, Consumer<StateEditor> change) {
        if (!state.has(Feature.PRESENT_KEYS)) {
            return Optional.empty();
        }
        Preview after = new Preview(state);
        StoredHolders.note(after, context.transaction().body());
        change.accept(after);
        List<PublicKey> named = Stream.concat(
                        Stream.of(account),
                        Stream.of(state.storedKeys(Address.of(account)), state.keys(Address.of(account)))
                                .flatMap(Optional::stream)
                                .flatMap(status -> status.keys().signers().keys().stream()))
                .toList();
        StateView eventually = Preview.afterRecoveries(after);
        if (next.keys().stream()
                .filter(key -> !named.contains(key))
                .map(key -> PresentKeys.successor(state, key)
                        .filter(heir -> !next.keys().contains(heir))
                        .orElse(key))
                .anyMatch(eventually::isReplaced)) {
            return Optional.of(Fault.KEY_REPLACED);
        }
        if (state.treasury()
                .filter(treasury -> !treasury.equals(account)
                        // A key that may be copied can always be replaced by one new key.
                        && (next.keys().size() > 1
                                || state.signers(treasury).keys().containsAll(next.keys()))
                        && PresentKeys.needsBarred(eventually, treasury)
                        && !PresentKeys.needsBarred(Preview.afterRecoveries(state), treasury))
                .isPresent()) {
            return Optional.of(Fault.SIGNER_NEEDED);
        }
        return TreasuryGuard.of(state)
                .filter(guard -> !state.isTreasury(account) && !guard.permits(context.transaction(), after))
                .map(guard -> Fault.SIGNER_NEEDED)
                .or(() -> fault(state, after, context.spec(), named));
    }

    /** Why these keys cannot lose what they lose between two states. */
    public static Optional<Fault> fault(StateView before, StateView after, NetworkSpec spec, List<PublicKey> keys) {
        if (keys.stream()
                .anyMatch(key -> holds(before, key, MemberRole.VALIDATOR)
                        && !before.isAwaited(key)
                        && after.member(key).is(MemberRole.VALIDATOR)
                        && !PresentKeys.lasts(after, key))) {
            return Optional.of(Fault.KEY_VALIDATES);
        }
        if (!before.has(Feature.PRESENT_KEYS)
                || !after.hasKeyChanges()
                || keys.stream()
                        .noneMatch(
                                key -> holds(before, key, MemberRole.ADMIN) && !holds(after, key, MemberRole.ADMIN))) {
            return Optional.empty();
        }
        long leaving = Stream.concat(keys.stream(), listed(before, spec))
                .distinct()
                .filter(key -> after.member(key).is(MemberRole.ADMIN) && !PresentKeys.lasts(after, key))
                .count();
        return after.admins() - leaving < spec.membership().adminsNeeded()
                ? Optional.of(Fault.ADMINS_TOO_FEW)
                : Optional.empty();
    }

    /** The founding administrators, and the members that the state lists. */
    public static Stream<PublicKey> listed(StateView state, NetworkSpec spec) {
        return Stream.concat(
                spec.membership().admins().stream(),
                StoredNames.all(state).stream().map(Inheritance.Member::key));
    }

    /** Whether a key has a role, and lasts. */
    public static boolean holds(StateView state, PublicKey key, MemberRole role) {
        return state.member(key).is(role) && PresentKeys.lasts(state, key);
    }

    /** Whether a key still has the role of an administrator, which it cannot use. */
    public static boolean isDormant(StateView state, PublicKey key) {
        return state.isReplaced(key) && state.member(key).is(MemberRole.ADMIN);
    }
}
