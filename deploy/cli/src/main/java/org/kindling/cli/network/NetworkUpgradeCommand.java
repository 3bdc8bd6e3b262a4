package org.kindling.cli.network;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.status.ProposalRequest;
import org.kindling.api.status.RuleWords;
import org.kindling.api.status.RulesAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.member.Roster;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Memberships;
import org.kindling.cli.support.Printer;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.EarlierNames;
import org.kindling.cli.transaction.HeldUpPayments;
import org.kindling.cli.transaction.KeyChangeWords;
import org.kindling.cli.transaction.Succession;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.peer.core.chain.entry.Preview;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.RuleChange;
import org.kindling.protocol.ledger.RuleSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling network upgrade}: approves the latest rules, another longest rest, or another quota. */
@Command(
        name = "upgrade",
        description = {
            "Move a running network to the latest rules, or change its rest or its quota.",
            "Administrators decide, or the validators of an open network. A new version takes effect once more than two"
                    + " thirds of the validators run a release that knows it; peers of earlier releases then stop.",
            "Without validators, each miner runs this for its own peer, and 90 of 100 blocks must come from those."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network upgrade --dry-run --idle 1h --data me",
            "  kindling network upgrade --admin-key club/founder.wallet --idle 1h --data me",
            "  kindling network upgrade --admin-key admin-2.wallet --data me        approve what is proposed",
            "  kindling network upgrade --admin-key club/founder.wallet --quota 1MiB --data me",
            "  kindling network upgrade --validator my.wallet --at 500000 --data me",
            "  kindling network upgrade --admin-key club/founder.wallet --withdraw --data me",
            "",
            "'kindling status' shows what a proposal waits for."
        })
final class NetworkUpgradeCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Option(
            names = "--admin-key",
            paramLabel = "FILE|DIR",
            description =
                    "Wallet file of the administrator who approves, or the data directory of the peer that is one;"
                            + " repeated if several approve here.")
    private List<Path> admins = List.of();

    @Option(
            names = "--validator",
            paramLabel = "FILE",
            description = "In an open network: wallet file of the validator who approves.")
    private @Nullable Path validator;

    @Option(
            names = RulesOption.IDLE,
            paramLabel = "TIME",
            description = RulesOption.IDLE_DESCRIPTION + " (default: as proposed, or as it is).")
    private @Nullable String idle;

    @Option(
            names = RulesOption.QUOTA,
            paramLabel = "SIZE",
            description = RulesOption.QUOTA_DESCRIPTION + " (default: as proposed, or as it is).")
    private @Nullable String quota;

    @Option(
            names = "--rules",
            paramLabel = "VERSION",
            converter = RulesOption.Versions.class,
            description =
                    "Version of the rules (default: as proposed, or the latest; with --idle or --quota as it is, if"
                            + " it has them).")
    private @Nullable Integer rulesVersion;

    @Option(
            names = "--at",
            paramLabel = "HEIGHT",
            converter = Count.FromZero.class,
            description = "Take effect no sooner than this block is final (default: as proposed, or at once).")
    private @Nullable Long at;

    @Option(names = "--withdraw", description = "Withdraw the approval of this key.")
    private boolean isWithdrawing;

    @Option(names = "--dry-run", description = "Show what would be approved, and sign nothing.")
    private boolean isDryRun;

    @Option(names = "--until-active", description = "Return only when the new rules apply.")
    private boolean isAwaited;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitOption waitOption;

    @Override
    public void run() {
        if (isWithdrawing && (idle != null || quota != null || at != null || isAwaited)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--withdraw proposes nothing; leave out --idle, --quota, --at and --until-active");
        }
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        StatusAnswer status = peer.read(PeerRoutes.STATUS);
        RulesAnswer before = rulesOf(status);
        requireChangeable(status, before);
        RuleChange.Content content = content(network, before);
        boolean isChange = !content.rules().equals(before.rules());
        if (isChange) {
            describe(content, before, Memberships.hasMembers(network));
        }
        if (!isChange && !isWithdrawing) {
            boolean hasSigned = !isDryRun
                    && enterNames(
                            network,
                            () -> admins.stream().map(passphrase::readAny).toList());
            printer.message("the network has these rules already" + (hasSigned ? "" : "; nothing was signed"));
            print(before);
        } else if (isDryRun) {
            printer.message("nothing was signed, because of --dry-run");
            print(before);
        } else {
            List<KeyPair> keys = status.finality().state() == FinalitySummary.State.OFF
                    ? List.of(passphrase.readAny(peer.requireDirectory(
                            "a miner approves with the node key in the data directory of its peer")))
                    : keys(Memberships.hasMembers(network));
            RulesAnswer after = approve(content, keys);
            if (content.rules().version() > before.version()) {
                enterNames(network, () -> keys);
            }
            print(isAwaited ? awaited(content) : after);
        }
    }

    /** Before version 3 there is no list; {@code treasury adopt} fills it after the upgrade. */
    private boolean enterNames(NetworkAnswer network, Supplier<List<KeyPair>> keys) {
        try {
            return Feature.NAMES.isIn(network.versionOfRules())
                    && EarlierNames.enter(
                            peer,
                            keys,
                            (key, naming) -> peer.query(
                                    client -> KindlingClient.connect(client).send(Wallet.of(key), naming)),
                            printer);
        } catch (CommandFailed e) {
            printer.message("warning: other ledgers may not find members from before version 3: " + e.getMessage()
                    + "; repeat this command later");
            return false;
        }
    }

    private static RulesAnswer rulesOf(StatusAnswer status) {
        return status.rules()
                .orElseThrow(() -> refused("this peer runs a release without upgrades; update it, and start it again"));
    }

    private static void requireChangeable(StatusAnswer status, RulesAnswer rules) {
        rules.update().ifPresent(update -> {
            throw refused(update.words() + "; " + update.remedy());
        });
        if (!status.sync().caughtUp()) {
            throw new CommandFailed(ExitCode.NOT_READY, "the peer lacks blocks; wait for it: kindling status --ready");
        }
    }

    private static CommandFailed refused(String reason) {
        return new CommandFailed(ExitCode.REFUSED, reason + "; nothing was signed");
    }

    /** A proposal that fits the options is joined, because only equal approvals count together. */
    private RuleChange.Content content(NetworkAnswer network, RulesAnswer rules) {
        if (isWithdrawing) {
            return new RuleChange.Content(network.id(), rules.sequence(), rules.rules(), Height.GENESIS);
        }
        int latest = Math.max(rules.version(), Math.min(RuleSet.LATEST_VERSION, rules.versionMax()));
        Optional<Integer> named = namedVersion(rules, latest);
        boolean isOnlySetting = (idle != null || quota != null) && Feature.QUOTA.isIn(rules.version());
        int version = named.orElse(isOnlySetting ? rules.version() : latest);
        Optional<Long> idleMillis = Optional.ofNullable(idle)
                .map(text -> RulesOption.idleMillis(
                        text, network.blockIntervalMillis().orElse(0L)));
        Optional<Long> quotaBytes = Optional.ofNullable(quota).map(RulesOption::quotaBytes);
        List<RulesAnswer.Proposal> fitting = rules.proposals().stream()
                .filter(proposal -> (named.isPresent() || isOnlySetting
                                ? proposal.version() == version
                                : proposal.version() <= latest)
                        && idleMillis
                                .map(millis -> millis == proposal.idleMillis())
                                .orElse(true)
                        && quotaBytes
                                .map(bytes -> bytes == proposal.quotaBytes())
                                .orElse(true)
                        && (at == null || at == proposal.fromHeight()))
                .toList();
        if (fitting.size() > 1) {
            throw refused("several changes are proposed; choose one:"
                    + fitting.stream()
                            .map(proposal -> " --rules " + proposal.version() + " --idle "
                                    + (proposal.idleMillis() == 0 ? "off" : RuleWords.time(proposal.idleMillis()))
                                    + " --quota "
                                    + (proposal.quotaBytes() == 0 ? "off" : RuleWords.size(proposal.quotaBytes()))
                                    + " --at " + proposal.fromHeight())
                            .collect(Collectors.joining(", or")));
        }
        Optional<RulesAnswer.Proposal> joined = fitting.stream().findFirst();
        return new RuleChange.Content(
                network.id(),
                rules.sequence(),
                joined.map(RulesAnswer.Proposal::rules)
                        .orElseGet(() -> new RuleSet(
                                version, idleMillis.orElse(rules.idleMillis()), quotaBytes.orElse(rules.quotaBytes()))),
                Height.of(joined.map(RulesAnswer.Proposal::fromHeight).orElse(at == null ? 0 : at)));
    }

    /** Rationale: the same option in the settings is meant for new networks. */
    private Optional<Integer> namedVersion(RulesAnswer rules, int latest) {
        Optional<Integer> named = Optional.ofNullable(rulesVersion)
                .filter(any -> spec.commandLine().getParseResult().hasMatchedOption("--rules"));
        if (named.filter(version -> version < rules.version() || version > latest)
                .isPresent()) {
            throw refused("the network has version " + rules.version()
                    + ", and cannot go back; this peer knows versions up to " + latest);
        }
        return named;
    }

    private void describe(RuleChange.Content content, RulesAnswer before, boolean hasMembers) {
        printer.message("this changes the rules from '" + RuleWords.of(before.rules()) + "' to '"
                + RuleWords.of(content.rules()) + "'"
                + (content.from().isGenesis() ? "" : ", once block " + content.from() + " is final"));
        int version = content.rules().version();
        if (Feature.MANDATES.isIn(version)) {
            Club.ifAny(peer).map(KeyChangeWords::ofUpgrade).orElse(List.of()).forEach(printer::message);
        }
        if (Feature.FAILURES.isIn(version) && !Feature.FAILURES.isIn(before.version())) {
            HeldUpPayments.ofUpgrade(peer).forEach(printer::message);
        }
        if (hasMembers && content.rules().rests() && !before.rules().rests()) {
            printer.message(
                    "warning: the founders' invitation and those of version 1 may expire by blocks, and then last"
                            + " much longer; see 'kindling invite list', and withdraw them with 'kindling member revoke KEY'");
        }
        if (version < RuleSet.LATEST_VERSION) {
            printer.message("for the latest rules: kindling network upgrade --rules " + RuleSet.LATEST_VERSION);
        }
        if (hasMembers && Feature.BOOKS.isIn(version) && !Feature.BOOKS.isIn(before.version())) {
            printer.message("once it applies, begin the club's books: kindling treasury adopt WALLET, with the wallet"
                    + " that holds the club's units");
        }
        if (hasMembers && Feature.PRESENT_KEYS.isIn(version) && !Feature.PRESENT_KEYS.isIn(before.version())) {
            printer.message("""
                    tell the members what version 4 changes:
                      a replaced key loses its roles, its places as a signer and the orders that it gave
                      a stop ends all collection; arrears stay as a request
                      a payment that cannot be made fails, and those behind it go on; those held up now still wait
                      where the treasury needs several signatures, so do more credit and joining as a validator
                      the treasury can reverse its later deposits, and close the account of a former member""");
            Succession.ofUpgrade(Club.underAnyRules(peer)).forEach(printer::message);
            Roster.warnOfInvitations(Preview.under(version, Club.stateOf(peer)), peer, printer);
        }
        if (content.rules().version() > before.version()) {
            printer.message("from then on, peers of earlier releases get no blocks until they are updated"
                    + (before.earlierPeers().isEmpty()
                            ? "; this peer is linked to none"
                            : "; this peer is linked to "
                                    + before.earlierPeers().size()));
        }
    }

    private List<KeyPair> keys(boolean hasMembers) {
        List<Path> files = hasMembers ? admins : Stream.ofNullable(validator).toList();
        if (files.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    hasMembers
                            ? "administrators decide in this network; add --admin-key FILE"
                            : "validators decide in this network; add --validator FILE");
        }
        return files.stream().map(passphrase::readAny).toList();
    }

    private RulesAnswer approve(RuleChange.Content content, List<KeyPair> keys) {
        if (!admins.isEmpty() && !isWithdrawing) {
            keys.forEach(key -> Succession.requireLasting(
                    peer, key.publicKey(), content.rules().version()));
        }
        long serial = System.currentTimeMillis();
        Map<PublicKey, RuleChange.Approval> approvals = new TreeMap<>();
        keys.forEach(key -> approvals.put(key.publicKey(), content.approve(key, serial)));
        ProposalRequest request =
                ProposalRequest.of(new RuleChange(content, List.copyOf(approvals.values()), List.of()));
        RulesAnswer after = peer.query(client -> client.call(PeerRoutes.PROPOSE.at(), request));
        boolean isOutvoted = after.proposals().stream()
                .filter(proposal -> !proposal.rules().equals(content.rules())
                        || proposal.fromHeight() != content.from().value())
                .anyMatch(other -> other.approvedBy().stream().anyMatch(approvals::containsKey));
        if (isOutvoted && after.sequence() == content.sequence()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "an approval of this key with a later time counts instead; check the clocks of the machines that signed");
        }
        return after;
    }

    private RulesAnswer awaited(RuleChange.Content content) {
        waitOption.until("the new rules to apply", () -> {
            RulesAnswer now = rulesOf(peer.read(PeerRoutes.STATUS));
            return now.rules().equals(content.rules())
                    ? Optional.empty()
                    : Optional.of(now.proposals().stream()
                            .map(RulesAnswer.Proposal::words)
                            .findFirst()
                            .orElse("the proposal was withdrawn, or another has taken effect"));
        });
        return rulesOf(peer.read(PeerRoutes.STATUS));
    }

    private void print(RulesAnswer rules) {
        if (printer.isJson()) {
            printer.json(rules);
            return;
        }
        printer.line("rules     " + rules.words());
        rules.proposals().forEach(proposal -> printer.line("proposed  " + proposal.words()));
    }
}
