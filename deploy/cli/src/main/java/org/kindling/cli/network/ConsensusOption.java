package org.kindling.cli.network;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.peer.boundary.ConsensusKind;
import org.kindling.protocol.ledger.NetworkSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code --consensus}: proof of stake or proof of work for a new network. */
public final class ConsensusOption {
    private static final String FLAG = "--consensus";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = FLAG,
            defaultValue = "stake",
            paramLabel = "WORD",
            completionCandidates = Names.class,
            description = "Who makes blocks: validators in turn, which also finalise them (stake), or miners (pow)"
                    + " (default: ${DEFAULT-VALUE}).")
    private Consensus consensus;

    /** Block production of a network. */
    public enum Consensus {
        STAKE,
        POW;

        public static Consensus of(NetworkSpec network) {
            return switch (ConsensusKind.of(network)) {
                case STAKE -> STAKE;
                case PROOF_OF_WORK -> POW;
            };
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The values in lower case, for shell completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return List.of(Consensus.STAKE.word(), Consensus.POW.word()).iterator();
        }
    }

    public boolean isStake() {
        return consensus == Consensus.STAKE;
    }

    public String word() {
        return consensus.word();
    }

    /** Rejects options given on the command line that have no meaning with the chosen consensus. */
    public void rejectExplicit(Consensus required, List<String> options) {
        for (String option : options) {
            if (consensus != required && command.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        option + " applies only to networks with --consensus " + required.word()
                                + ", and this one uses " + word() + "; leave it out, or add " + FLAG + " "
                                + required.word());
            }
        }
    }

    /** Rejects {@code --consensus} if it differs from that of the existing network. */
    public void requireKind(NetworkSpec existing, Path directory) {
        Consensus kind = Consensus.of(existing);
        if (kind != consensus && command.commandLine().getParseResult().hasMatchedOption(FLAG)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "the network in '" + directory + "' uses --consensus " + kind.word()
                            + ", which cannot be changed; leave out " + FLAG + ", or choose another directory");
        }
    }
}
