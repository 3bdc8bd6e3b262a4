package org.kindling.cli.network.conflict;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.transaction.TransactionWords;
import org.kindling.peer.core.chain.state.GivenNames;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;

/** The accounts on one side of a conflict, by their names there. */
final class SideNames {
    private final NetworkSpec spec;
    private final Map<Address, String> names = new HashMap<>();

    /** Accounts that a payment by their name may not reach on the other side. */
    private final Set<Address> namedOtherwise = new HashSet<>();

    SideNames(NetworkSpec spec, GivenNames own, GivenNames other) {
        this.spec = spec;
        for (PublicKey key : own.keys()) {
            names.put(Address.of(key), own.shown(key));
            if (!own.shown(key).equals(other.shown(key))) {
                namedOtherwise.add(Address.of(key));
            }
        }
    }

    String address(Address address) {
        return address.text(spec.addressPrefix());
    }

    String name(Address address) {
        return names.getOrDefault(address, "");
    }

    String label(Address address) {
        if (name(address).isEmpty()) {
            return address(address);
        }
        return namedOtherwise.contains(address) ? address(address) + " (" + name(address) + ")" : name(address);
    }

    /** Who does what. */
    String sentence(PublicKey sender, Payload payload) {
        return TransactionWords.sentence(
                sender,
                payload,
                LedgerWords.offline(spec),
                text -> label(LedgerArguments.parse(spec.addressPrefix(), text)));
    }
}
