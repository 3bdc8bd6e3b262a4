package org.kindling.cli.network;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.cli.network.ConsensusOption.Consensus;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.settings.BorrowedOptions;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.Printer;
import org.kindling.localnet.spec.DevKeys;
import org.kindling.localnet.spec.MinedNetwork;
import org.kindling.localnet.spec.StakeNetwork;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Voting;
import org.kindling.protocol.proof.JournalPage;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Founds a network: the options of its rules, and the function that writes its spec and its first keys. */
public final class NetworkFounder {
    static final long FOUNDER_UNITS = 1_000_000_000L;
    static final long DEV_UNITS = 1_000_000_000L;
    /** Enough to pay the fees of many recovery transactions, and too little to be worth stealing. */
    static final long OPERATOR_UNITS = 1_000;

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
            description =
                    "Units created with every block for its producer (default: ${DEFAULT-VALUE}; 0 with members and a --unit).")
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

    private boolean isChecked;

    /** Accepts 0 to 1,000 accounts, which are derived within a second. */
    static final class DevAccounts implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return Count.between(text, 0, 1_000);
        }
    }

    /** Makes the keys of the founder and the other administrators, and may add files. */
    public interface Admins {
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

    /** @param trackers those that the invitation for the founders' peers names */
    record Founded(
            NetworkSpec network,
            NetworkKeys keys,
            Optional<Capsule> invitation,
            List<String> trackers,
            int devAccounts) {
        String address(KeyPair key) {
            return Address.of(key.publicKey()).text(network.addressPrefix());
        }
    }

    /** What the founder of a club chooses. */
    public record Club(String name, Path out, List<String> trackers, UnitOption unit, int rules) {}

    /** Founds a private network that is quick, rests and pays no rewards. The settings decide its other rules. */
    public static void foundClub(Club club, Admins admins, CommandSpec command) {
        foundClub(club, Duration.ofMillis(RuleSet.IDLE_MILLIS_MAX), /* isChecked= */ false, admins, command);
    }

    /** The same for a child, whose rests may have to be shorter than usual. */
    public static void foundClub(Club club, Duration restMax, boolean isChecked, Admins admins, CommandSpec command) {
        NetworkFounder founder = new NetworkFounder();
        List<String> chosen = List.of("--profile", "--slot", "--idle", "--quota", "--reward", "--vote-reward");
        new BorrowedOptions("kindling network create", command, chosen).use(founder, options -> {
            founder.profile.forClub();
            founder.stake.forClub();
            founder.rules.forClub(club.rules(), restMax);
            founder.reward = 0;
            founder.isChecked = isChecked;
            founder.invite.through(club.trackers());
            founder.unit = club.rules() == RuleSet.FIRST.version()
                    ? club.unit()
                    : club.unit().forClub();
            founder.found(club.name(), club.out(), admins, options);
        });
    }

    /** In the books of members who count money, each reward would be a debt of the club. */
    void keepRewardsOutOfMoney(CommandSpec command) {
        if (profile.hasMembers() && unit.hasSymbol() && rules.hasBooks()) {
            reward = isChosen(command, "--reward") ? reward : 0;
            if (!isChosen(command, "--vote-reward")) {
                stake.withoutReward();
            }
        }
    }

    private static boolean isChosen(CommandSpec command, String option) {
        return command.commandLine().getParseResult().hasMatchedOption(option)
                || Settings.of(command).find(command.findOption(option)).isPresent();
    }

    /** Empty unless rewards enter the books. */
    Optional<String> describeRewards(NetworkSpec network) {
        return Optional.of(
                        network.unit().text(reward) + " for each block and "
                                + network.unit().text(stake.voteReward())
                                + " for each vote, which the books count as owed to members; none with --reward 0 --vote-reward 0")
                .filter(any -> profile.hasMembers() && rules.hasBooks() && (reward > 0 || stake.voteReward() > 0));
    }

    Founded found(String name, Path out, Admins admins, CommandSpec spec) {
        consensus.rejectExplicit(Consensus.STAKE, StakeOption.FLAGS);
        consensus.rejectExplicit(Consensus.POW, WorkOption.FLAGS);
        work.check();
        stake.requireValidators(consensus);
        profile.check(stake.validators(consensus));
        invite.check(profile);
        warnAboutIgnored(spec);
        KeyPair founder = admins.newAdmin();
        NetworkKeys keys = new NetworkKeys(
                founder,
                StakeNetwork.freshKeys(stake.validators(consensus)),
                stake.validators(consensus) == 0 ? List.of() : operators.freshKeys(stake),
                profile.keys(founder, admins::newAdmin),
                profile.foundingPeers());
        List<NetworkSpec.Allocation> allocations = new ArrayList<>(DevKeys.allocations(name, devAccounts, DEV_UNITS));
        allocations.add(allocation(keys.founder(), FOUNDER_UNITS));
        keys.operators().forEach(operator -> allocations.add(allocation(operator, OPERATOR_UNITS)));
        NetworkSpec open = consensus.isStake() ? onStake(name, keys, allocations) : onWork(name, keys, allocations);
        NetworkSpec network = unit.applyTo(rules.applyTo(profile.applyTo(open, keys.admins())))
                .withRulesId(isChecked ? JournalPage.RULES_ID : open.rulesId());
        NewFile.requireAbsent(out.resolve(NetworkFiles.SPEC_FILE));
        NewFile.writeAll(out, NetworkFiles.SPEC_FILE, directory -> {
            if (admins.hasWalletFiles()) {
                keys.write(network, invite.trackers(), directory, out);
            } else {
                keys.writeWithoutAdmins(network, invite.trackers(), directory, out);
            }
            admins.write(network, keys.admins(), directory);
        });
        return new Founded(network, keys, invite.create(network, founder), invite.trackers(), devAccounts);
    }

    private void warnAboutIgnored(CommandSpec spec) {
        if (profile.hasMembers()) {
            IgnoredOption.warn(spec, "--min-stake", "the administrators appoint the validators, without a stake");
            if (invite.leavesOutTrackers()) {
                new Printer(spec)
                        .message("warning: " + NetworkFiles.FOUNDERS_FILE + " names only the first "
                                + Capsule.TRACKERS_MAX + " of --tracker that are valid URLs without a personal key");
            }
        } else {
            Stream.of("--admins", "--admins-needed", "--founding-peers", "--tracker")
                    .forEach(option -> IgnoredOption.warn(
                            spec, option, "this network is open; it belongs to --profile private or community"));
        }
    }

    private NetworkSpec onStake(String name, NetworkKeys keys, List<NetworkSpec.Allocation> allocations) {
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

    private NetworkSpec onWork(String name, NetworkKeys keys, List<NetworkSpec.Allocation> allocations) {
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
}
