package org.kindling.cli.network;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.network.ConsensusOption.Consensus;
import org.kindling.cli.option.CapsuleAdvice;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.membership.MembershipRules;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code kindling network create}: writes the network spec and the keys of the founder, the validators and the
 * operators.
 */
@Command(
        name = "create",
        description = {
            "Create the rules and the keys of a new network.",
            "Writes the network spec (network.spec), the founder's wallet, and one wallet file for each of the first"
                    + " validators and each operator."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network create village --out village",
            "  kindling network create village --out village --validators 4 --slot 1s",
            "  kindling network create club --profile private --out club --idle 1h",
            "  kindling network create club --profile private --out club --invite 20 --tracker http://192.0.2.7:7070",
            "  kindling network create v --out v --validators 9 --when-stalled operators",
            "  kindling network create village --out village --dev-accounts 4",
            "  kindling network create village --out village --consensus pow --interval 2",
            "  kindling network create village --out village --consensus pow --validators 4"
        })
public final class NetworkCreateCommand implements Runnable {
    private static final long FOUNDER_UNITS = 1_000_000_000L;
    private static final long DEV_UNITS = 1_000_000_000L;
    /** Enough to pay the fees of many recovery transactions, and too little to be worth stealing. */
    private static final long OPERATOR_UNITS = 1_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Parameters(paramLabel = "NAME", description = "Name of the network: 1 to 32 letters, digits or hyphens.")
    private String name;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Directory to write the files to.")
    private Path out;

    @Mixin
    private ConsensusOption consensus;

    @Mixin
    private StakeOption stake;

    @Mixin
    private OperatorsOption operators;

    @Mixin
    private WorkOption work;

    @Mixin
    private ProfileOption profile;

    @Mixin
    private InviteOption invite;

    @Mixin
    private RulesOption rules;

    @Mixin
    private UnitOption unit;

    @Option(
            names = "--reward",
            defaultValue = "50",
            paramLabel = "UNITS",
            converter = Count.FromZero.class,
            description = "Units created with every block for its producer (default: ${DEFAULT-VALUE}).")
    private long reward;

    @Option(
            names = "--prefix",
            defaultValue = LedgerArguments.PREFIX,
            paramLabel = "PREFIX",
            description = "Prefix of all addresses in the network (default: ${DEFAULT-VALUE}).")
    private String prefix;

    @Option(
            names = "--dev-accounts",
            defaultValue = "0",
            paramLabel = "N",
            converter = DevAccounts.class,
            description = "Also fund N development accounts, whose keys are public.")
    private int devAccounts;

    /** Accepts 0 to 1,000 accounts, which are derived within a second. */
    static final class DevAccounts implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 0, 1_000);
        }
    }

    /** Makes the keys of the founder and the other administrators, and may add files. */
    public interface Founders {
        default KeyPair newAdmin() {
            return KeyPair.generate(new SecureRandom());
        }

        /** Whether these keys are written to files. */
        default boolean hasWalletFiles() {
            return true;
        }

        /** @param admins the founder is the first one */
        default void write(NetworkSpec network, List<KeyPair> admins, Path directory) {}
    }

    private Founders founders = new Founders() {};

    public void foundedBy(Founders others) {
        founders = others;
    }

    @Override
    public void run() {
        consensus.rejectExplicit(Consensus.STAKE, StakeOption.FLAGS);
        consensus.rejectExplicit(Consensus.POW, WorkOption.FLAGS);
        work.check();
        stake.requireValidators(consensus);
        profile.check(stake.validators(consensus));
        invite.check(profile);
        warnAboutIgnored();
        KeyPair founder = founders.newAdmin();
        NetworkKeys keys = new NetworkKeys(
                founder,
                StakeNetwork.freshKeys(stake.validators(consensus)),
                stake.validators(consensus) == 0 ? List.of() : operators.freshKeys(stake),
                profile.keys(founder, founders::newAdmin));
        List<NetworkSpec.Allocation> allocations = new ArrayList<>(DevKeys.allocations(name, devAccounts, DEV_UNITS));
        allocations.add(allocation(keys.founder(), FOUNDER_UNITS));
        keys.operators().forEach(operator -> allocations.add(allocation(operator, OPERATOR_UNITS)));
        NetworkSpec open = consensus.isStake() ? onStake(keys, allocations) : onWork(keys, allocations);
        NetworkSpec network = unit.applyTo(rules.applyTo(profile.applyTo(open, keys.admins())));
        NewFile.requireAbsent(out.resolve(NetworkFiles.SPEC_FILE));
        NewFile.writeAll(out, NetworkFiles.SPEC_FILE, directory -> {
            if (founders.hasWalletFiles()) {
                keys.write(network, invite.trackers(), directory, out);
            } else {
                keys.writeWithoutAdmins(network, invite.trackers(), directory, out);
            }
            founders.write(network, keys.admins(), directory);
        });
        Optional<Capsule> invitation = invite.create(network, founder);
        print(network, keys, invitation.map(Capsule::text));
        invitation.flatMap(CapsuleAdvice::warning).ifPresent(printer::message);
    }

    private void warnAboutIgnored() {
        if (profile.hasMembers()) {
            IgnoredOption.warn(spec, "--min-stake", "the administrators appoint the validators, without a stake");
            if (invite.leavesOutTrackers()) {
                printer.message("warning: " + NetworkFiles.FOUNDERS_FILE + " names only the first "
                        + Capsule.TRACKERS_MAX + " of --tracker that are valid URLs without a personal key");
            }
        } else {
            Stream.of("--admins", "--admins-needed", "--tracker")
                    .forEach(option -> IgnoredOption.warn(
                            spec, option, "this network is open; it belongs to --profile private or community"));
        }
    }

    private NetworkSpec onStake(NetworkKeys keys, List<NetworkSpec.Allocation> allocations) {
        return StakeNetwork.spec(new StakeNetwork.Plan(
                name,
                prefix,
                System.currentTimeMillis(),
                stake.terms(),
                keys.validators(),
                operators.terms(keys.operators()),
                reward,
                allocations));
    }

    private NetworkSpec onWork(NetworkKeys keys, List<NetworkSpec.Allocation> allocations) {
        MinedNetwork.Plan plan = work.plan(name, prefix, reward, allocations);
        if (keys.validators().isEmpty()) {
            return MinedNetwork.spec(plan);
        }
        StakeNetwork.Terms terms = stake.termsWithWork(plan.intervalMillis());
        Voting.Operators operatorTerms = operators.terms(keys.operators());
        return MinedNetwork.spec(plan, () -> StakeNetwork.voting(terms, keys.validators(), operatorTerms));
    }

    private static NetworkSpec.Allocation allocation(KeyPair owner, long units) {
        return new NetworkSpec.Allocation(Address.of(owner.publicKey()), Amount.of(units));
    }

    private void print(NetworkSpec network, NetworkKeys keys, Optional<String> invitation) {
        if (printer.isJson()) {
            printer.json(result(network, keys, invitation));
            return;
        }
        printer.line("network   " + network.name() + "  " + network.id().hex());
        printer.line("rules     " + out.resolve(NetworkFiles.SPEC_FILE));
        printer.line("founder   " + out.resolve(NetworkKeys.FOUNDER_FILE) + "  " + text(keys.founder()) + "  owns "
                + FOUNDER_UNITS + " units");
        for (int i = 0; i < keys.validators().size(); i++) {
            printer.line("validator " + StakeNetwork.keyFile(out, i + 1) + "  "
                    + text(keys.validators().get(i))
                    + (profile.hasMembers() ? "  appointed" : "  has staked " + StakeNetwork.STAKE_UNITS + " units"));
        }
        for (int i = 0; i < keys.operators().size(); i++) {
            printer.line("operator  " + StakeNetwork.operatorFile(out, i + 1) + "  "
                    + text(keys.operators().get(i)) + "  owns " + OPERATOR_UNITS + " units");
        }
        profile.describe(network, out, keys.admins().size()).forEach(printer::line);
        printer.line("disk      " + RulesOption.describeDisk(network));
        if (devAccounts > 0) {
            printer.line("dev       " + devAccounts + " accounts with public keys, each owns " + DEV_UNITS + " units");
        }
        invitation.ifPresent(text -> {
            printer.line("invite    kindling peer --join " + text + " --data DIR");
            printer.line("          " + InviteOption.lifetime(network));
        });
        printer.line("");
        printNextSteps(network, printer);
    }

    private void printInviteStep() {
        if (profile.hasMembers()) {
            printer.line("      kindling invite create --data DIR --admin-key "
                    + ShellWord.of(out.resolve(NetworkKeys.FOUNDER_FILE)));
            printer.line(
                    "      with --role validator for at least three others, so that blocks stay final without you");
        }
    }

    private void printNextSteps(NetworkSpec network, Printer printer) {
        List<String> roles = new ArrayList<>();
        if (!consensus.isStake()) {
            roles.add("--mine");
        }
        if (network.voting().isOn()) {
            roles.add("--validator " + ShellWord.of(StakeNetwork.keyFile(out, 1)));
        }
        String trackers = invite.trackers().isEmpty() ? "URL" : ShellWord.of(String.join(",", invite.trackers()));
        String peer = "kindling peer --network " + ShellWord.of(out) + " --tracker " + trackers + " --data DIR "
                + String.join(" ", roles);
        if (invite.trackers().isEmpty()) {
            printer.line("next: kindling tracker");
            printer.line("      " + peer);
        } else {
            printer.line("next: " + peer);
        }
        if (network.voting().founders().size() > 1) {
            printer.line("      and one such peer for each other validator, on its own machine, with its own key file");
            printer.line("      " + quorum(network.voting().founders().size()));
        }
        printInviteStep();
        Voting.Operators voters = network.voting().operators();
        if (!voters.keys().isEmpty()) {
            printer.line("give each operator one of the operator files; if too many validators are lost for good, "
                    + voters.needed() + " of " + voters.keys().size()
                    + " operators together can recover the network: kindling network recover");
            if (network.membership().access() == MembershipRules.Access.COMMUNITY) {
                printer.line(
                        "only members write here, so make each operator one: kindling member promote FILE --role member --data DIR --admin-key "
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

    private CreatedNetwork result(NetworkSpec network, NetworkKeys keys, Optional<String> invitation) {
        return new CreatedNetwork(
                network.id(),
                network.name(),
                profile.word(),
                consensus.word(),
                out.resolve(NetworkFiles.SPEC_FILE),
                text(keys.founder()),
                FOUNDER_UNITS,
                DEV_UNITS,
                IntStream.range(0, keys.validators().size())
                        .mapToObj(i -> new CreatedNetwork.Validator(
                                StakeNetwork.keyFile(out, i + 1),
                                text(keys.validators().get(i)),
                                StakeNetwork.STAKE_UNITS))
                        .toList(),
                network.voting().operators().needed(),
                IntStream.range(0, keys.operators().size())
                        .mapToObj(i -> new CreatedNetwork.Operator(
                                StakeNetwork.operatorFile(out, i + 1),
                                text(keys.operators().get(i)),
                                OPERATOR_UNITS))
                        .toList(),
                IntStream.range(0, devAccounts)
                        .mapToObj(i -> text(DevKeys.key(network.name(), i)))
                        .toList(),
                invitation,
                invitation.map(text -> InviteOption.lastBlock(network)),
                network.firstRules().version(),
                network.firstRules().idleMillis(),
                RulesOption.bytesAYear(network));
    }

    private String text(KeyPair key) {
        return Address.of(key.publicKey()).text(prefix);
    }
}
