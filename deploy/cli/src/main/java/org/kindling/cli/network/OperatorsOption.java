package org.kindling.cli.network;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Voting;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The arbiters of a new network, and how many of them must sign to exclude lost validators. */
public final class OperatorsOption {
    private static final String HOW_MANY = "--operators";
    private static final String NEEDED = "--operators-needed";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = HOW_MANY,
            defaultValue = "3",
            paramLabel = "N",
            converter = Operators.class,
            description = "With --when-stalled operators: number of arbiters, each with its own key file"
                    + " (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(
            names = NEEDED,
            paramLabel = "N",
            converter = Operators.class,
            description = "Number of arbiters that must sign an exclusion (default: more than half).")
    private @Nullable Integer needed;

    /** Accepts the numbers that a network spec allows. */
    static final class Operators implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 1, Voting.Operators.MAX);
        }
    }

    /**
     * Creates a key for each arbiter.
     *
     * @param stake determines whether the network has arbiters
     */
    public List<KeyPair> freshKeys(StakeOption stake) {
        if (stake.hasOperators()) {
            return StakeNetwork.freshKeys(count);
        }
        for (String option : List.of(HOW_MANY, NEEDED)) {
            if (command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        option + " applies only to networks with arbiters; leave it out, or add --when-stalled "
                                + StakeOption.OPERATORS);
            }
        }
        return List.of();
    }

    /** The arbiters as the network spec lists them. */
    public Voting.Operators terms(List<KeyPair> operators) {
        if (operators.isEmpty()) {
            return Voting.Operators.NONE;
        }
        int enough = needed == null ? operators.size() / 2 + 1 : needed;
        if (enough > operators.size()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    NEEDED + " is " + enough + ", but there are only " + Count.of(operators.size(), "arbiter")
                            + "; lower it, or raise " + HOW_MANY);
        }
        return new Voting.Operators(
                enough,
                operators.stream()
                        .map(KeyPair::publicKey)
                        .sorted(Comparator.naturalOrder())
                        .toList());
    }
}
