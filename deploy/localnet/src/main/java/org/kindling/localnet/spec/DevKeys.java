package org.kindling.localnet.spec;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;

/** The funded accounts of development networks, counted from 0. */
public final class DevKeys {
    private DevKeys() {}

    /** A key derived from public values, so that its private part is public too; for demonstrations only. */
    public static KeyPair key(String network, int number) {
        return KeyPair.fromSeed(Hash.tagged(Domain.DEV_KEY, (network + "/" + number).getBytes(StandardCharsets.UTF_8))
                .bytes());
    }

    public static List<NetworkSpec.Allocation> allocations(String network, int count, long units) {
        List<NetworkSpec.Allocation> allocations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            allocations.add(
                    new NetworkSpec.Allocation(Address.of(key(network, i).publicKey()), Amount.of(units)));
        }
        return allocations;
    }
}
