package org.kindling.localnet.spec;

import java.security.SecureRandom;
import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.membership.NetworkSecret;

/** Creates networks with members. */
public final class MemberNetwork {
    private MemberNetwork() {}

    /** The same network with members. Transactions are free there, because new members have no units. */
    public static NetworkSpec spec(
            NetworkSpec open, MembershipRules.Access access, int adminsNeeded, List<KeyPair> admins) {
        Bytes secret =
                Bytes.random(new SecureRandom(), access == MembershipRules.Access.PRIVATE ? NetworkSecret.SIZE : 0);
        return new NetworkSpec(
                open.name(),
                open.genesisTimeMillis(),
                open.addressPrefix(),
                open.rulesId(),
                open.rules(),
                open.blockReward(),
                Amount.ZERO,
                open.allocations(),
                open.voting(),
                new MembershipRules(
                        access,
                        secret,
                        adminsNeeded,
                        admins.stream().map(KeyPair::publicKey).sorted().toList()));
    }
}
