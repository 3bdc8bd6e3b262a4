package org.kindling.cli.network;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.ledger.Voting;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The validators of a new network, and its rules of staking and voting. */
public final class StakeOption {
    /** Options that apply only to networks with proof of stake. */
    public static final List<String> FLAGS = List.of("--slot");

    private static final String HOW_MANY = "--validators";

    /** Options that apply only to networks with validators. */
    private static final List<String> VOTING_FLAGS = List.of(
            "--when-stalled", "--operators", "--operators-needed", "--vote-reward", "--min-stake", "--unstake-delay");

    /** The value of {@code --when-stalled} for a network with arbiters. */
    static final String OPERATORS = "operators";

    private static final Duration SLOT_MIN = Duration.ofMillis(500);
    private static final Duration SLOT_MAX = Duration.ofHours(1);

    /** Slots per block with proof of work, where slots only set how soon a block is voted for. */
    private static final int SLOTS_PER_WORK_BLOCK = 4;

    private static final Duration WORK_INTERVAL_MIN = Duration.ofSeconds(1);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = HOW_MANY,
            paramLabel = "N",
            converter = Validators.class,
            description =
                    "Number of validators at first, each with its own key file; blocks become final while more than"
                            + " two thirds of them run (default: 1; with --consensus pow 0, and no block becomes final).")
    private @Nullable Integer validators;

    @Option(
            names = "--slot",
            defaultValue = "2s",
            paramLabel = "TIME",
            description = "Interval between blocks, from 500ms (default: ${DEFAULT-VALUE}).")
    private String slot;

    @Option(
            names = "--when-stalled",
            defaultValue = "wait",
            paramLabel = "WORD",
            converter = StallNames.class,
            completionCandidates = StallNames.class,
            description = {
                "What happens while a third of the stake or more is absent (default: ${DEFAULT-VALUE}):",
                "wait: no block becomes final until enough validators are back.",
                "leak: absent validators gradually lose their voting weight; a partitioned network may stay split.",
                "operators: like wait, but arbiters can agree to continue without the absent validators; see 'kindling"
                        + " network recover'."
            })
    private Voting.Stall stall;

    @Option(
            names = "--vote-reward",
            defaultValue = "8",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Units created for each vote (default: ${DEFAULT-VALUE}; 0 with members and a --unit).")
    private long voteReward;

    @Option(
            names = {"--min-stake", "--least-stake"},
            defaultValue = "0",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Minimum stake of a validator; 0 for a hundredth of the stake of all first validators"
                    + " (default: ${DEFAULT-VALUE}).")
    private long leastStake;

    @Option(
            names = "--unstake-delay",
            defaultValue = "24h",
            paramLabel = "TIME",
            description = "How long unstaked units stay locked (default: ${DEFAULT-VALUE}).")
    private String unstakeDelay;

    /** Accepts the numbers that a network spec allows. */
    static final class Validators implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, Voting.FOUNDERS_MAX);
        }
    }

    /** The values of {@code --when-stalled}. */
    static final class StallNames implements ITypeConverter<Voting.Stall>, Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of("wait", "leak", OPERATORS).iterator();
        }

        @Override
        public Voting.Stall convert(String text) {
            return switch (text) {
                case "wait" -> Voting.Stall.WAIT;
                case "leak" -> Voting.Stall.LEAK;
                case OPERATORS -> Voting.Stall.OPERATOR;
                default -> throw new TypeConversionException("'" + text + "' is not one of wait, leak, operators");
            };
        }
    }

    void forClub() {
        slot = "500ms";
        withoutReward();
    }

    void withoutReward() {
        voteReward = 0;
    }

    long voteReward() {
        return voteReward;
    }

    public int validators(ConsensusOption consensus) {
        if (validators != null) {
            return validators;
        }
        return consensus.isStake() ? 1 : 0;
    }

    /** Rejects options for validators in a network without validators. */
    public void requireValidators(ConsensusOption consensus) {
        for (String option : VOTING_FLAGS) {
            if (validators(consensus) == 0
                    && command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        option + " applies only to networks with validators, which --consensus pow has only with "
                                + HOW_MANY + "; leave it out, or add " + HOW_MANY + " N");
            }
        }
    }

    boolean hasOperators() {
        return stall == Voting.Stall.OPERATOR;
    }

    /** Terms with proof of stake. */
    public StakeNetwork.Terms terms() {
        return terms(slot(slot).toMillis(), 1);
    }

    /** Parses {@code --slot}, within the limits of a network spec. */
    public static Duration slot(String text) {
        Duration length = Durations.positive("--slot", text);
        if (length.compareTo(SLOT_MIN) < 0 || length.compareTo(SLOT_MAX) > 0) {
            throw new CommandFailed(ExitCode.USAGE, "--slot is " + text + "; it must be from 500ms to 1h");
        }
        return length;
    }

    /**
     * Terms with proof of work, where validators vote about once per block.
     *
     * @param intervalMillis target interval between blocks
     */
    public StakeNetwork.Terms termsWithWork(long intervalMillis) {
        if (intervalMillis < WORK_INTERVAL_MIN.toMillis() || intervalMillis > SLOT_MAX.toMillis()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "with " + HOW_MANY + ", --interval must be from 1 to 3600 seconds; it is "
                            + intervalMillis / 1_000.0);
        }
        return terms(intervalMillis / SLOTS_PER_WORK_BLOCK, SLOTS_PER_WORK_BLOCK);
    }

    private StakeNetwork.Terms terms(long slotMillis, int slotsABlock) {
        return new StakeNetwork.Terms(
                slotMillis,
                slotsABlock,
                stall,
                voteReward,
                leastStake,
                Durations.positive("--unstake-delay", unstakeDelay));
    }
}
