package org.kindling.peer.lab.scenario.setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;

/** Network specs of simulated networks. */
public final class SimulatedSpec {
    public static final long INTERVAL_MILLIS = 10_000;
    private static final long HALF_LIFE_MILLIS = 20 * INTERVAL_MILLIS;
    private static final Amount EACH = Amount.of(1_000_000_000);

    private static final Voting.Staking STAKING = new Voting.Staking(Amount.of(EACH.units() / 10), 20, Amount.of(100));

    private SimulatedSpec() {}

    static KeyPair key(SplittableRandom random) {
        return KeyPair.fromSeed(Bytes.random(random, KeyPair.SEED_SIZE));
    }

    /** The same network with these validators, who also make the blocks if the setup is by stake. */
    static NetworkSpec withVotes(
            NetworkSpec like, ConsensusSetup consensusSetup, List<KeyPair> validators, List<KeyPair> operators) {
        List<Voting.Founder> founders = validators.stream()
                .map(key -> new Voting.Founder(key.publicKey(), EACH))
                .sorted(Comparator.comparing(Voting.Founder::validator))
                .toList();
        return new NetworkSpec(
                like.name(),
                like.genesisTimeMillis(),
                like.addressPrefix(),
                like.rulesId(),
                consensusSetup.isByStake() ? new NetworkSpec.Rules.Stake() : like.rules(),
                like.blockReward(),
                like.feePerKibMin(),
                like.allocations(),
                new Voting(
                        consensusSetup.slotMillis(),
                        consensusSetup.checkpointSlots(),
                        consensusSetup.stall(),
                        STAKING,
                        founders,
                        consensusSetup.stall() == Voting.Stall.OPERATOR ? twoOf(operators) : Voting.Operators.NONE));
    }

    /** The same network for members only; any of these people can invite them. */
    static NetworkSpec privately(NetworkSpec like, List<KeyPair> admins) {
        return like.with(new MembershipRules(
                MembershipRules.Access.PRIVATE,
                like.id().hash().bytes(),
                1,
                admins.stream().map(KeyPair::publicKey).sorted().toList()));
    }

    private static Voting.Operators twoOf(List<KeyPair> operators) {
        return new Voting.Operators(
                2, operators.stream().map(KeyPair::publicKey).sorted().toList());
    }

    /**
     * Proof of work, a block every ten seconds, retargeting with a half-life of twenty blocks.
     *
     * @param hashesPerSecond of all miners together, which sets the difficulty of the first block
     */
    static NetworkSpec spec(long genesisTimeMillis, List<KeyPair> owners, double hashesPerSecond) {
        Target genesis = Target.forExpectedHashes(hashesPerSecond * INTERVAL_MILLIS / 1_000);
        List<NetworkSpec.Allocation> allocations = new ArrayList<>();
        for (KeyPair owner : owners) {
            allocations.add(new NetworkSpec.Allocation(Address.of(owner.publicKey()), EACH));
        }
        allocations.sort(Comparator.comparing(NetworkSpec.Allocation::owner));
        return new NetworkSpec(
                "lab",
                genesisTimeMillis,
                "lab",
                1,
                new NetworkSpec.Rules.ProofOfWork(INTERVAL_MILLIS, genesis.bits(), HALF_LIFE_MILLIS),
                Amount.of(5_000),
                Amount.of(1),
                allocations);
    }
}
