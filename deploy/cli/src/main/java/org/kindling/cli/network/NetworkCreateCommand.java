package org.kindling.cli.network;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.network.ConsensusOption.Consensus;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code kindling network create}: writes the network spec and the keys of the founder, the validators and the
 * arbiters.
 */
@Command(
        name = "create",
        description = {
            "Create the rules and the keys of a new network.",
            "Writes the network spec (network.spec), the founder's wallet, and one wallet file for each of the first"
                    + " validators and each arbiter."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network create village",
            "  kindling network create village --out village --validators 4 --slot 1s",
            "  kindling network create club --profile private --out club --idle 1h",
            "  kindling network create club --profile private --out club --invite 20 --tracker http://192.0.2.7:7070",
            "  kindling network create v --out v --validators 9 --when-stalled operators",
            "  kindling network create village --out village --dev-accounts 4",
            "  kindling network create village --out village --consensus pow --interval 2",
            "  kindling network create village --out village --consensus pow --validators 4"
        })
public final class NetworkCreateCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "NAME", description = "Name of the network: 1 to 32 letters, digits or hyphens.")
    private String name;

    @Option(names = "--out", paramLabel = "DIR", description = "Directory to write the files to (default: NAME).")
    private @Nullable Path namedOut;

    private Path out = Path.of("");

    @Mixin
    private NetworkFounder founder;

    /**
     * The output of {@code --json}.
     *
     * @param founder the address of the founder's wallet
     * @param invitationLastBlock the last block in which the invitation can be used; a time if the network rests
     * @param bytesAYear what a year without transactions adds to each disk
     */
    record Created(
            NetworkId id,
            String name,
            String profile,
            String consensus,
            Path spec,
            String founder,
            long founderUnits,
            long devAccountUnits,
            List<Validator> validators,
            int operatorsNeeded,
            List<Operator> operators,
            List<String> devAccounts,
            Optional<String> invitation,
            Optional<Height> invitationLastBlock,
            int rulesVersion,
            long idleMillis,
            long bytesAYear) {
        record Validator(Path file, String address, long staked) {}

        record Operator(Path file, String address, long units) {}
    }

    @Override
    public void run() {
        out = namedOut == null ? Path.of(name) : namedOut;
        founder.keepRewardsOutOfMoney(spec);
        NetworkFounder.Founded founded = founder.found(name, out, new NetworkFounder.Admins() {}, spec);
        if (printer.isJson()) {
            printer.json(result(founded));
        } else {
            print(founded);
        }
        founded.invitation().flatMap(CapsuleAdvice::warning).ifPresent(printer::message);
    }

    private void print(NetworkFounder.Founded founded) {
        NetworkSpec network = founded.network();
        NetworkKeys keys = founded.keys();
        printer.line("network   " + network.name() + "  " + network.id().hex());
        printer.line("rules     " + out.resolve(NetworkFiles.SPEC_FILE));
        printer.line("founder   " + out.resolve(NetworkKeys.FOUNDER_FILE) + "  " + founded.address(keys.founder())
                + "  owns " + NetworkFounder.FOUNDER_UNITS + " units");
        for (int i = 0; i < keys.validators().size(); i++) {
            printer.line("validator " + StakeNetwork.keyFile(out, i + 1) + "  "
                    + founded.address(keys.validators().get(i))
                    + (network.membership().isOn()
                            ? "  appointed"
                            : "  has staked " + StakeNetwork.STAKE_UNITS + " units"));
        }
        for (int i = 0; i < keys.operators().size(); i++) {
            printer.line("arbiter   " + StakeNetwork.operatorFile(out, i + 1) + "  "
                    + founded.address(keys.operators().get(i)) + "  owns " + NetworkFounder.OPERATOR_UNITS + " units");
        }
        ProfileOption.describe(network, out, keys).forEach(printer::line);
        printer.line("disk      " + RulesOption.describeDisk(network));
        founder.describeRewards(network).ifPresent(words -> printer.line("rewards   " + words));
        if (founded.devAccounts() > 0) {
            printer.line("dev       " + founded.devAccounts() + " accounts with public keys, each owns "
                    + NetworkFounder.DEV_UNITS + " units");
        }
        founded.invitation().ifPresent(invitation -> {
            printer.line("invite    kindling peer --join " + invitation.text() + " --data DIR");
            printer.line("          " + InviteOption.lifetime(network));
        });
        printer.line("");
        printNextSteps(founded);
    }

    private void printInviteStep(NetworkSpec network) {
        if (network.membership().isOn()) {
            printer.line("      kindling invite create --data DIR --admin-key "
                    + ShellWord.of(out.resolve(NetworkKeys.FOUNDER_FILE)));
            printer.line(
                    "      with --role validator for at least three others, so that blocks stay final without you");
        }
    }

    private void printNextSteps(NetworkFounder.Founded founded) {
        NetworkSpec network = founded.network();
        List<String> roles = new ArrayList<>();
        if (Consensus.of(network) == Consensus.POW) {
            roles.add("--mine");
        }
        if (network.voting().isOn()) {
            roles.add("--validator " + ShellWord.of(StakeNetwork.keyFile(out, 1)));
        }
        String trackers = founded.trackers().isEmpty() ? "URL" : ShellWord.of(String.join(",", founded.trackers()));
        String peer = "kindling peer --network " + ShellWord.of(out) + " --tracker " + trackers + " --data DIR "
                + String.join(" ", roles);
        if (founded.trackers().isEmpty()) {
            printer.line("next: kindling tracker");
            printer.line("      " + peer);
        } else {
            printer.line("next: " + peer);
        }
        if (network.voting().founders().size() > 1) {
            printer.line("      and one such peer for each other validator, on its own machine, with its own key file");
            printer.line("      " + quorum(network.voting().founders().size()));
        }
        printInviteStep(network);
        Voting.Operators voters = network.voting().operators();
        if (!voters.keys().isEmpty()) {
            printer.line(
                    "give each arbiter one of the files operator-N.wallet; if too many validators are lost for good, "
                            + voters.needed() + " of " + voters.keys().size()
                            + " arbiters together can exclude them: kindling network recover");
            if (network.membership().access() == MembershipRules.Access.COMMUNITY) {
                printer.line(
                        "only members write here, so make each arbiter one: kindling member promote FILE --role member --data DIR --admin-key "
                                + ShellWord.of(out.resolve(NetworkKeys.FOUNDER_FILE)));
            }
        }
    }

    /** How many validators may be absent: more than two thirds must vote. */
    private static String quorum(int validators) {
        int absentMax = (validators - 1) / 3;
        return absentMax == 0
                ? "blocks become final only while all " + validators
                        + " validators run; with 4 validators one may be absent"
                : "blocks become final while at most " + absentMax + " of the " + validators + " validators are absent";
    }

    private Created result(NetworkFounder.Founded founded) {
        NetworkSpec network = founded.network();
        NetworkKeys keys = founded.keys();
        Optional<String> invitation = founded.invitation().map(Capsule::text);
        return new Created(
                network.id(),
                network.name(),
                ProfileOption.word(network),
                Consensus.of(network).word(),
                out.resolve(NetworkFiles.SPEC_FILE),
                founded.address(keys.founder()),
                NetworkFounder.FOUNDER_UNITS,
                NetworkFounder.DEV_UNITS,
                IntStream.range(0, keys.validators().size())
                        .mapToObj(i -> new Created.Validator(
                                StakeNetwork.keyFile(out, i + 1),
                                founded.address(keys.validators().get(i)),
                                StakeNetwork.STAKE_UNITS))
                        .toList(),
                network.voting().operators().needed(),
                IntStream.range(0, keys.operators().size())
                        .mapToObj(i -> new Created.Operator(
                                StakeNetwork.operatorFile(out, i + 1),
                                founded.address(keys.operators().get(i)),
                                NetworkFounder.OPERATOR_UNITS))
                        .toList(),
                IntStream.range(0, founded.devAccounts())
                        .mapToObj(i -> founded.address(DevKeys.key(network.name(), i)))
                        .toList(),
                invitation,
                invitation.map(text -> InviteOption.lastBlock(network)),
                network.firstRules().version(),
                network.firstRules().idleMillis(),
                RulesOption.bytesAYear(network));
    }
}
