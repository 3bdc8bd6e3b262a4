package org.kindling.protocol.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.Unit;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.membership.MembershipRules;
import org.kindling.protocol.membership.NetworkSecret;

/**
 * The rules of a network, fixed at its creation. The network id is their hash, so peers with the same id have the same
 * rules.
 *
 * @param name for display; letters, digits and hyphens, at most 32
 * @param genesisTimeMillis time of the genesis block, Unix milliseconds
 * @param addressPrefix human-readable part of addresses (BIP 350), 1 to 12 lower-case letters or digits
 * @param branch number of the current rule set ({@link #rulesId}), part of every transaction
 * @param rules how blocks are produced
 * @param blockReward units created by each block for its producer
 * @param feePerKibMin minimum fee per started KiB of a transaction
 * @param allocations balances at genesis, each address once, in ascending order
 * @param voting how checkpoints become final
 * @param membership who may take part
 * @param firstRules those of the genesis block; a {@link RuleChange} replaces them
 * @param inheritance what it takes over from another network, if it is a fork
 * @param unit how people write its amounts
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record NetworkSpec(
        String name,
        long genesisTimeMillis,
        String addressPrefix,
        int branch,
        Rules rules,
        Amount blockReward,
        Amount feePerKibMin,
        List<Allocation> allocations,
        Voting voting,
        MembershipRules membership,
        RuleSet firstRules,
        Optional<Inheritance> inheritance,
        Unit unit) {
    /** The maximum number of allocations. */
    public static final int ALLOCATIONS_MAX = 4096;

    /** Keeps the minimum fee of the largest transaction below {@link Amount#MAX}. */
    private static final long FEE_PER_KIB_MAX = Amount.MAX_UNITS / (Transaction.BYTES_MAX / 1024);

    /** How blocks are produced. */
    public sealed interface Rules {
        /**
         * Proof of work; the chain with the most work is the best.
         *
         * @param blockIntervalMillis the block interval that the difficulty adjustment targets
         * @param genesisBits target of the first block, compact
         * @param halfLifeMillis the delay behind schedule that halves the difficulty (ASERT)
         */
        record ProofOfWork(long blockIntervalMillis, int genesisBits, long halfLifeMillis) implements Rules {
            public ProofOfWork {
                Check.argument(
                        blockIntervalMillis >= 50 && blockIntervalMillis <= 86_400_000,
                        "block interval %s ms is outside 50 ms..1 day",
                        blockIntervalMillis);
                Check.argument(
                        halfLifeMillis >= blockIntervalMillis && halfLifeMillis <= 1000 * blockIntervalMillis,
                        "half-life %s ms is outside 1..1000 block intervals",
                        halfLifeMillis);
                Target.ofBits(genesisBits);
            }

            @Override
            public boolean needsValidators() {
                return false;
            }

            @Override
            public long blockIntervalMillis(Voting voting) {
                return blockIntervalMillis;
            }

            @Override
            public <R> R fold(Cases<R> cases) {
                return cases.proofOfWork(this);
            }
        }

        /** Proof of stake: one proposer per slot, drawn by stake. */
        record Stake() implements Rules {
            @Override
            public boolean needsValidators() {
                return true;
            }

            @Override
            public long blockIntervalMillis(Voting voting) {
                return voting.slotMillis();
            }

            @Override
            public <R> R fold(Cases<R> cases) {
                return cases.stake(this);
            }
        }

        /** Whether only validators can produce blocks. */
        boolean needsValidators();

        /** The expected time between blocks in a network with these votes. */
        long blockIntervalMillis(Voting voting);

        /** Calls the method of this kind. */
        <R> R fold(Cases<R> cases);

        /** One method per kind of consensus, so that a new kind does not compile until each visitor handles it. */
        interface Cases<R> {
            R proofOfWork(ProofOfWork rules);

            R stake(Stake rules);
        }
    }

    /** A balance at genesis. */
    public record Allocation(Address owner, Amount amount) {}

    public NetworkSpec {
        allocations = List.copyOf(allocations);
        Check.argument(
                name.matches("[a-zA-Z0-9-]{1,32}"), "network name '%s' is not 1 to 32 letters, digits, hyphens", name);
        Check.argument(
                addressPrefix.matches("[a-z0-9]{1,12}"),
                "address prefix '%s' is not 1 to 12 of a-z 0-9",
                addressPrefix);
        ExactNumber.require(genesisTimeMillis, "genesis time");
        Check.argument(branch >= 0, "branch %s is negative", branch);
        Check.argument(
                feePerKibMin.units() <= FEE_PER_KIB_MAX,
                "minimum fee %s per KiB is above %s",
                feePerKibMin,
                FEE_PER_KIB_MAX);
        Check.argument(allocations.size() <= ALLOCATIONS_MAX, "more than %s allocations", ALLOCATIONS_MAX);
        Check.argument(voting.isOn() || voting.equals(Voting.NOBODY), "voting rules without validators");
        Check.argument(voting.isOn() || !rules.needsValidators(), "proof of stake without validators");
        Check.argument(
                !membership.isOn() || voting.isOn(), "a network with members needs validators, who are appointed");
        Check.argument(
                firstRules.version() <= RuleSet.LATEST_VERSION,
                "the network has version %s of the rules, and this release knows those up to %s: update Kindling",
                firstRules.version(),
                RuleSet.LATEST_VERSION);
        Check.argument(!firstRules.rests() || rules.needsValidators(), "a network with proof of work cannot rest");
        Check.argument(firstRules.quotaBytes() == 0 || membership.isOn(), "a quota needs a network with members");
        Check.argument(
                inheritance.isEmpty() || firstRules.version() >= RuleSet.SECOND_VERSION,
                "a fork needs version 2 of the rules");
        Amount supply = voting.stake();
        for (int i = 0; i < allocations.size(); i++) {
            supply = supply.plus(allocations.get(i).amount());
            Check.argument(
                    i == 0
                            || allocations
                                            .get(i - 1)
                                            .owner()
                                            .compareTo(allocations.get(i).owner())
                                    < 0,
                    "allocations are not in ascending order of address");
        }
    }

    /** The number of the rule set: {@link #branch} under a name that does not also mean a fork. */
    public int rulesId() {
        return branch;
    }

    /** A network with version 1 of the rules. */
    public NetworkSpec(
            String name,
            long genesisTimeMillis,
            String addressPrefix,
            int branch,
            Rules rules,
            Amount blockReward,
            Amount feePerKibMin,
            List<Allocation> allocations,
            Voting voting,
            MembershipRules membership) {
        this(
                name,
                genesisTimeMillis,
                addressPrefix,
                branch,
                rules,
                blockReward,
                feePerKibMin,
                allocations,
                voting,
                membership,
                RuleSet.FIRST,
                Optional.empty(),
                Unit.PLAIN);
    }

    /** A network that everyone may join. */
    public NetworkSpec(
            String name,
            long genesisTimeMillis,
            String addressPrefix,
            int branch,
            Rules rules,
            Amount blockReward,
            Amount feePerKibMin,
            List<Allocation> allocations,
            Voting voting) {
        this(
                name,
                genesisTimeMillis,
                addressPrefix,
                branch,
                rules,
                blockReward,
                feePerKibMin,
                allocations,
                voting,
                MembershipRules.OPEN);
    }

    /** A network without validators. */
    public NetworkSpec(
            String name,
            long genesisTimeMillis,
            String addressPrefix,
            int branch,
            Rules rules,
            Amount blockReward,
            Amount feePerKibMin,
            List<Allocation> allocations) {
        this(
                name,
                genesisTimeMillis,
                addressPrefix,
                branch,
                rules,
                blockReward,
                feePerKibMin,
                allocations,
                Voting.NOBODY);
    }

    /** Computes the id; callers that need it often should keep it. */
    public NetworkId id() {
        return LedgerCodec.networkId(this);
    }

    /** The secret of a private network; empty for all others. */
    public Optional<NetworkSecret> secret() {
        return membership.isPrivate() ? Optional.of(new NetworkSecret(membership.secret())) : Optional.empty();
    }

    /** The id that trackers, the local network and peer records show: the network id, or an alias if it is secret. */
    public NetworkId announcedId() {
        return secret().map(secret -> secret.alias(id())).orElseGet(this::id);
    }

    /** The same rules with other members. */
    public NetworkSpec with(MembershipRules others) {
        return with(branch, others, firstRules, unit);
    }

    /** The same network with other rules at its genesis. */
    public NetworkSpec with(RuleSet others) {
        return with(branch, membership, others, unit);
    }

    /** The same rules with another unit. */
    public NetworkSpec with(Unit other) {
        return with(branch, membership, firstRules, other);
    }

    /** The same rules under another number. */
    public NetworkSpec withRulesId(int other) {
        return with(other, membership, firstRules, unit);
    }

    private NetworkSpec with(int rulesId, MembershipRules otherMembership, RuleSet otherRules, Unit otherUnit) {
        return new NetworkSpec(
                name,
                genesisTimeMillis,
                addressPrefix,
                rulesId,
                rules,
                blockReward,
                feePerKibMin,
                allocations,
                voting,
                otherMembership,
                otherRules,
                inheritance,
                otherUnit);
    }

    /** The same rules for a fork, in which only the inherited units exist besides the stakes. */
    public NetworkSpec with(Inheritance inherited, Amount units) {
        Address executor = Address.of(inherited.executor().publicKey());
        return new NetworkSpec(
                name,
                genesisTimeMillis,
                addressPrefix,
                branch,
                rules,
                blockReward,
                feePerKibMin,
                units.isZero() ? List.of() : List.of(new Allocation(executor, units)),
                voting,
                membership,
                firstRules,
                Optional.of(inherited),
                unit);
    }

    /** The expected time between blocks. */
    public long blockIntervalMillis() {
        return rules.blockIntervalMillis(voting);
    }

    /** The slot at a time in Unix milliseconds; the genesis slot for all earlier times. */
    public Slot slotAt(long timeMillis) {
        return Slot.of(Math.max(0, timeMillis - genesisTimeMillis) / voting.slotMillis());
    }

    /** The start of a slot, Unix milliseconds. */
    public long beginOf(Slot slot) {
        return Math.addExact(genesisTimeMillis, Math.multiplyExact(slot.value(), voting.slotMillis()));
    }

    /** The total supply at genesis, stakes included. */
    public Amount genesisSupply() {
        Amount supply = voting.stake();
        for (Allocation allocation : allocations) {
            supply = supply.plus(allocation.amount());
        }
        return supply;
    }

    /** The minimum fee of a transaction of this size, per started KiB. */
    public Amount feeMin(int sizeBytes) {
        return Amount.of(Math.multiplyExact(feePerKibMin.units(), (sizeBytes + 1023) / 1024));
    }
}
