package org.kindling.localnet.spec;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.kindling.client.wallet.WalletFile;
import org.kindling.files.Draft;
import org.kindling.peer.shell.Production;
import org.kindling.peer.shell.disk.store.FirstStartMark;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;

/** Creates networks with validators, and the keys of the first validators and operators. */
public final class StakeNetwork {
    /** Prefix of the addresses in development networks. */
    public static final String PREFIX = "kd";

    /**
     * Stake of each of the first validators. Rationale: it equals the founder's balance, so that the founder cannot
     * make another validator larger than these with one payment.
     */
    public static final long STAKE_UNITS = 1_000_000_000L;

    /** Of a development network. Rationale: more validators cost CPU time on one machine without a benefit. */
    public static final int VALIDATORS_MAX = 20;

    /** Balance of each development account. */
    public static final long DEVELOPMENT_UNITS = 1_000_000_000L;

    private static final long DEVELOPMENT_REWARD = 50;

    private static final int LEAST_STAKE_DIVISOR = 100;

    /** Votes per slot that blocks and links can carry beside the transactions. */
    private static final int VOTES_A_SLOT = 100;

    /**
     * Parameters of staking and voting.
     *
     * @param slotsABlock slots per block: 1 with proof of stake
     * @param leastStake minimum stake of a validator; 0 for a hundredth of the stake of all first validators
     * @param unstakeDelay how long unstaked units stay locked
     */
    public record Terms(
            long slotMillis,
            int slotsABlock,
            Voting.Stall stall,
            long voteReward,
            long leastStake,
            Duration unstakeDelay) {
        /** No block becomes final while too many validators are absent; unstaked units stay locked for a day. */
        public static Terms usual(long slotMillis) {
            return new Terms(
                    slotMillis,
                    /* slotsABlock= */ 1,
                    Voting.Stall.WAIT,
                    /* voteReward= */ 8,
                    /* leastStake= */ 0,
                    Duration.ofDays(1));
        }
    }

    /**
     * Parameters of a network with proof of stake.
     *
     * @param validators the first validators, with equal stakes
     * @param operators none unless {@link Terms#stall} waits for operators
     */
    public record Plan(
            String name,
            String prefix,
            long genesisTimeMillis,
            Terms terms,
            List<KeyPair> validators,
            Voting.Operators operators,
            long reward,
            List<NetworkSpec.Allocation> allocations) {
        /** A network without operators. */
        public Plan(
                String name,
                String prefix,
                long genesisTimeMillis,
                Terms terms,
                List<KeyPair> validators,
                long reward,
                List<NetworkSpec.Allocation> allocations) {
            this(name, prefix, genesisTimeMillis, terms, validators, Voting.Operators.NONE, reward, allocations);
        }
    }

    private StakeNetwork() {}

    /** A network of the usual terms that starts now, with this many funded development accounts. */
    public static NetworkSpec development(String name, List<KeyPair> validators, long slotMillis, int accounts) {
        return spec(new Plan(
                name,
                PREFIX,
                System.currentTimeMillis(),
                Terms.usual(slotMillis),
                validators,
                DEVELOPMENT_REWARD,
                DevKeys.allocations(name, accounts, DEVELOPMENT_UNITS)));
    }

    public static NetworkSpec spec(Plan plan) {
        List<NetworkSpec.Allocation> sorted = new ArrayList<>(plan.allocations());
        sorted.sort(Comparator.comparing(NetworkSpec.Allocation::owner));
        try {
            return new NetworkSpec(
                    plan.name(),
                    plan.genesisTimeMillis(),
                    plan.prefix(),
                    0,
                    new NetworkSpec.Rules.Stake(),
                    Amount.of(plan.reward()),
                    Amount.of(1),
                    sorted,
                    voting(plan.terms(), plan.validators(), plan.operators()));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new InvalidSpec(e);
        }
    }

    /** The voting rules, with the same stake for each of the first validators. */
    public static Voting voting(Terms terms, List<KeyPair> validators, Voting.Operators operators) {
        List<Voting.Founder> founders = validators.stream()
                .map(key -> new Voting.Founder(key.publicKey(), Amount.of(STAKE_UNITS)))
                .sorted(Comparator.comparing(Voting.Founder::validator))
                .toList();
        long hundredth = Math.min(STAKE_UNITS, STAKE_UNITS * founders.size() / LEAST_STAKE_DIVISOR);
        long least = terms.leastStake() == 0 ? hundredth : terms.leastStake();
        long lockedBlocks = terms.unstakeDelay().toMillis() / (terms.slotMillis() * terms.slotsABlock());
        return new Voting(
                terms.slotMillis(),
                terms.slotsABlock() * (1 + (founders.size() - 1) / VOTES_A_SLOT),
                terms.stall(),
                new Voting.Staking(Amount.of(least), Math.toIntExact(lockedBlocks), Amount.of(terms.voteReward())),
                founders,
                operators);
    }

    public static List<KeyPair> freshKeys(int count) {
        SecureRandom chance = new SecureRandom();
        return Stream.generate(() -> KeyPair.generate(chance)).limit(count).toList();
    }

    /** Key file of operator {@code number}, counted from 1. */
    public static Path operatorFile(Path directory, int number) {
        return directory.resolve("operator-" + number + ".wallet");
    }

    /** Key file of validator {@code number}, counted from 1. */
    public static Path keyFile(Path directory, int number) {
        return directory.resolve("validator-" + number + ".wallet");
    }

    public static void writeKeys(Path directory, List<KeyPair> keys) {
        writeKeys(directory, directory, keys);
    }

    /** @param destination to which the files will be moved; a mark whose name is taken there is left out */
    public static void writeKeys(Path directory, Path destination, List<KeyPair> keys) {
        for (int i = 0; i < keys.size(); i++) {
            Path wallet = keyFile(directory, i + 1);
            WalletFile.create(wallet, keys.get(i));
            try {
                if (!Draft.isTaken(Production.signerRecordOf(keyFile(destination, i + 1)))) {
                    FirstStartMark.write(Production.signerRecordOf(wallet));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "cannot write '" + Production.signerRecordOf(wallet) + "': " + e.getMessage(), e);
            }
        }
    }
}
