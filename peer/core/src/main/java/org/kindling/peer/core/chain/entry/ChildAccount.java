package org.kindling.peer.core.chain.entry;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.proof.AccountPath;

/**
 * What an exit needs to know of an account of a child ledger.
 *
 * @param keys empty if it has never changed them
 * @param barred the signers that cannot sign in its ledger
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record ChildAccount(PublicKey firstKey, Amount balance, Optional<Signers> keys, List<PublicKey> barred) {

    /** Reads it with the code of its own ledger. */
    public static ChildAccount in(StateView child, PublicKey firstKey) {
        Address address = Address.of(firstKey);
        Optional<Signers> keys = child.keys(address).map(status -> status.keys().signers());
        // No key can be admitted again in the last state of a child, so the balance would be lost.
        boolean isShort = keys.isPresent()
                && child.has(Feature.PRESENT_KEYS)
                && !child.isTreasury(firstKey)
                && PresentKeys.needsBarred(child, firstKey);
        List<PublicKey> barred = isShort
                ? PresentKeys.places(child, firstKey).stream()
                        .filter(PresentKeys.Place::isVacant)
                        .map(PresentKeys.Place::key)
                        .toList()
                : PresentKeys.unable(child, firstKey);
        return new ChildAccount(firstKey, child.account(address).balance(), keys, barred);
    }

    /** The addresses whose paths prove it, under any rules of the parent. */
    public static List<Address> entries(StateView child, PublicKey firstKey) {
        Set<Address> read = new LinkedHashSet<>();
        StateView noting = address -> {
            read.add(address);
            return child.account(address);
        };
        ChildAccount.in(withStoredKeys(noting), firstKey);
        ChildAccount.in(noting, firstKey);
        return List.copyOf(read);
    }

    private static StateView withStoredKeys(StateView child) {
        return Preview.under(Feature.PLEDGES.firstVersion(), child);
    }

    /** Empty if a path is missing or false, or if the entries are none that an honest ledger has. */
    public static Optional<ChildAccount> proven(
            Function<Address, Optional<AccountPath>> paths, Hash root, PublicKey firstKey, StateView parent) {
        StateView child = address -> paths.apply(address)
                .flatMap(path -> path.verify(root))
                .orElseThrow(() -> new IllegalArgumentException("no path of " + address));
        try {
            return Optional.of(
                    in(parent.has(Feature.PRESENT_KEYS) ? new Preview(child) : withStoredKeys(child), firstKey));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException unproven) {
            return Optional.empty();
        }
    }

    /**
     * Whether a choice is this account's. Without signatures its units go only to a key that has never been replaced,
     * and can use them in the parent. The signatures are not verified.
     */
    public boolean hasMade(PledgeAct.Choice choice, StateView parent) {
        if (choice.approvals().isEmpty()) {
            boolean isMember = parent.member(firstKey).role().isPresent() && barred.isEmpty();
            return keys.isEmpty() && (isMember || parent.isTreasury(firstKey));
        }
        Signers signers = keys.orElse(Signers.of(firstKey));
        return choice.approvals().size() == signers.needed()
                && signers.mayHaveMade(choice.approvals())
                && choice.approvals().stream().noneMatch(approval -> barred.contains(approval.operator()));
    }
}
