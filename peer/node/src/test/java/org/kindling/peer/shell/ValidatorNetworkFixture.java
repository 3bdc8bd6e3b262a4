package org.kindling.peer.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import org.kindling.peer.shell.disk.store.PeerFiles;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

/**
 * Proof-of-stake networks. A validator signs with the key of its peer, which is created here before the peer starts.
 */
public final class ValidatorNetworkFixture {
    private static final long SLOT_MILLIS = 500;

    private ValidatorNetworkFixture() {}

    /** The peer that will use this directory, as a genesis validator with this stake. */
    public static Voting.Founder in(Path directory, long stake) throws IOException {
        try (PeerFiles home = PeerFiles.open(directory, report -> {})) {
            return founder(home.nodeKey(new SecureRandom()), stake);
        }
    }

    public static Voting.Founder founder(KeyPair key, long stake) {
        return new Voting.Founder(key.publicKey(), Amount.of(stake));
    }

    /** The same network with these validators, slots of half a second, and votes at the end of each. */
    public static NetworkSpec found(NetworkSpec like, List<Voting.Founder> founders) {
        List<Voting.Founder> inOrder = founders.stream()
                .sorted(Comparator.comparing(Voting.Founder::validator))
                .toList();
        return new NetworkSpec(
                like.name(),
                like.genesisTimeMillis(),
                like.addressPrefix(),
                like.rulesId(),
                new NetworkSpec.Rules.Stake(),
                like.blockReward(),
                like.feePerKibMin(),
                like.allocations(),
                new Voting(SLOT_MILLIS, 1, Voting.Stall.WAIT, Voting.Staking.SIMPLE, inOrder));
    }
}
