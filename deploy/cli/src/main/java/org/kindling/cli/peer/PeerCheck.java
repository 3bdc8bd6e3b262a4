package org.kindling.cli.peer;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.json.Answer;
import org.kindling.api.link.ConnectError;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.link.FailedDial;
import org.kindling.api.link.ReachabilityAnswer;
import org.kindling.api.member.AccessRules;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.pledge.ForeignPaymentsAnswer;
import org.kindling.api.pledge.PartnerAnswer;
import org.kindling.api.pledge.PartnersAnswer;
import org.kindling.api.status.OwnMembership;
import org.kindling.api.status.RepairLog;
import org.kindling.api.status.RulesAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.file.FileHealth;
import org.kindling.cli.peer.DoctorReport.Complaint;
import org.kindling.cli.peer.DoctorReport.Reason;
import org.kindling.cli.peer.DoctorReport.Way;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.CutPeers;
import org.kindling.cli.support.Steps;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.Slug;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Partnership;

/** The problems of a running peer, as far as it can tell them itself. */
final class PeerCheck {
    private static final double PERCENT = 100;

    /** A payment to another ledger takes seconds. */
    private static final Duration UNDER_WAY_MAX = Duration.ofMinutes(10);

    /** The warning of a silent child comes so long before any member can end it. */
    private static final Duration SILENCE_WARNING = Duration.ofMillis(Partnership.SILENCE_MILLIS / 2);

    private PeerCheck() {}

    /**
     * @param isReady whether {@code /readyz} says so
     * @param members for the names of cut peers
     * @param wallets empty for a release without them
     * @param ledgers the problems with other ledgers
     * @param accepts tests an endpoint that the peer advertises
     */
    static DoctorReport of(
            Answer<StatusAnswer> answer,
            FinalityAnswer finality,
            boolean isReady,
            List<MemberAnswer> members,
            Optional<WalletsAnswer> wallets,
            List<Complaint> ledgers,
            Predicate<String> accepts) {
        StatusAnswer status = answer.value();
        List<Way> ways = status.discovery().sources().stream()
                .map(source ->
                        new Way(source.kind(), source.name(), source.standing(), source.state(), source.nextTry()))
                .map(way -> tested(way, status, accepts))
                .toList();
        Remedies remedies = Remedies.of(ways, failures(status.discovery()));
        List<Complaint> complaints = complaints(status, finality, isReady, remedies, Steps.of(status, members));
        missingValidators(status, members).ifPresent(complaints::add);
        ways.forEach(way -> complaint(way, status).ifPresent(complaints::add));
        FileHealth.of(status).ifPresent(health -> {
            health.storage()
                    .ifPresent(found ->
                            complaints.add(new Complaint(Reason.FILES_NOT_STORED, found.words(), found.remedy())));
            health.scarcity()
                    .ifPresent(found ->
                            complaints.add(new Complaint(Reason.TOO_FEW_COPIES, found.words(), found.remedy())));
        });
        Optional<WalletsAnswer.Listener> listener = wallets.flatMap(WalletsAnswer::listener);
        listener.flatMap(WalletsAnswer.Listener::warning)
                .ifPresent(warning ->
                        complaints.add(new Complaint(Reason.WALLETS_UNREACHABLE, warning.words(), warning.remedy())));
        complaints.addAll(ledgers);
        List<String> lines = lines(status, finality, members);
        listener.flatMap(WalletsAnswer.Listener::describe).ifPresent(words -> {
            lines.add("wallets           " + words);
            if (wallets.get().urls().size() == (listener.get().lanUrl().isPresent() ? 2 : 1)) {
                lines.add("                  phones depend on this machine: no linked peer serves wallets");
            }
        });
        DoctorReport.Figures figures = new DoctorReport.Figures.OfPeer(
                status.links(),
                answer.part(status.discovery().independence()),
                status.repairs().map(answer::part),
                unchecked(status),
                status.discovery().reachability().map(answer::part),
                listener);
        return new DoctorReport(lines, ways, complaints, figures);
    }

    /**
     * A peer that has dialled all others gets no call, however open its port is; so does one in a small local network.
     * Its port is then tested from here.
     */
    private static Way tested(Way way, StatusAnswer status, Predicate<String> accepts) {
        boolean isLocal = status.discovery()
                .reachability()
                .filter(own -> own.kind() == ReachabilityAnswer.Kind.LOCAL)
                .isPresent();
        if (!way.kind().equals("reachability")
                || way.standing() != DiscoveryAnswer.Status.FAILS
                || hasVerdictOnRouter(status)
                || !(isLocal
                        || status.links() >= status.discovery().independence().peers() - 1)) {
            return way;
        }
        return status.endpoints().stream()
                .filter(accepts)
                .findFirst()
                .map(endpoint -> new Way(
                        way.kind(),
                        way.name(),
                        DiscoveryAnswer.Status.WAITING,
                        "no peer has had to dial this one; " + endpoint + " accepts a connection from this machine",
                        way.nextTry()))
                .orElse(way);
    }

    private static List<String> lines(StatusAnswer status, FinalityAnswer finality, List<MemberAnswer> members) {
        DiscoveryAnswer.Independence independence = status.discovery().independence();
        List<String> lines = new ArrayList<>();
        long others = independence.peers() - 1;
        lines.add("links             " + status.links()
                + (others > 0 ? ", of about " + Count.of(others, "other peer") : ""));
        status.discovery().reachability().ifPresent(own -> lines.add("reachable         " + own.words()));
        lines.add("lose the tracker? " + independence.words());
        Optional<String> cutPeers = CutPeers.names(status, members);
        cutPeers.ifPresent(names -> lines.add("depends on        " + names));
        DiscoveryAnswer.Survival survival = independence.survival();
        // Four fifths of a single peer are none, which any network survives. The estimate assumes links or dials that
        // work.
        if (others > 1
                && status.links() > 0
                && cutPeers.isEmpty()
                && routerComplaints(status).isEmpty()) {
            lines.add("if 80 % vanish    a peer to dial is left with a chance of " + percent(survival.own())
                    + " (" + percent(survival.ownByGroup())
                    + " if whole network groups go), and the network stays one with " + percent(survival.network()));
        }
        independence.waysBack().forEach(way -> lines.add("way back          " + way));
        Steps.margin(status, members).ifPresent(words -> lines.add("validators        " + words));
        status.history().ifPresent(history -> lines.add("history           " + history.words()));
        status.rules().ifPresent(rules -> {
            lines.add("rules             " + rules.words());
            rules.proposals().forEach(proposal -> lines.add("proposed          " + proposal.words()));
            if (status.finality().margin().isEmpty()
                    && rules.restsUntil().isPresent()
                    && !absent(finality).isEmpty()) {
                lines.add("validators        did not vote before this rest" + absent(finality));
            }
        });
        status.exit().ifPresent(exit -> lines.add("validator         " + exit.words()));
        FileHealth.of(status).ifPresent(health -> lines.add("files             " + health.words()));
        status.load().ifPresent(load -> lines.add("load              " + load.words()));
        for (RepairLog.Entry repair : repairs(status)) {
            lines.add("repair            " + words(repair));
            lines.add("                  " + repair.remedy());
        }
        unchecked(status)
                .ifPresent(parts -> lines.add("not checked       " + String.join(", ", parts)
                        + ": the peer runs an older release, which does not report them"));
        return lines;
    }

    /** A stall and the lack of links have complaints of their own. */
    private static Optional<Complaint> missingValidators(StatusAnswer status, List<MemberAnswer> members) {
        return Steps.margin(status, members)
                .filter(words -> Steps.isValidatorMissing(status)
                        && status.links() > 0
                        && status.finality().state() == FinalitySummary.State.WORKS)
                .map(
                        words -> new Complaint(
                                Reason.VALIDATORS_MISSING,
                                "validators: " + words,
                                "start each missing validator with its key; if its peer runs, compare its clock with this one, and run 'kindling doctor' there"));
    }

    /** What an older peer leaves out, so that silence does not mean health. Every later one has an {@code index}. */
    private static Optional<List<String>> unchecked(StatusAnswer status) {
        return status.index().isPresent() ? Optional.empty() : Optional.of(List.of("index", "repairs", "load"));
    }

    /** What was repaired in the data directory since the start, without what is normal after a crash. */
    static List<RepairLog.Entry> repairs(StatusAnswer status) {
        return status.repairs().map(RepairLog::latest).orElse(List.of()).stream()
                .filter(repair -> !repair.ordinary())
                .toList();
    }

    static String words(RepairLog.Entry repair) {
        return repair.at() + "  " + repair.kind() + " " + repair.file() + ": " + repair.words();
    }

    private static String percent(double probability) {
        return String.format(Locale.ROOT, "%.1f %%", probability * PERCENT);
    }

    /** Those of all sources, and of the latest dial. */
    private static List<ConnectError> failures(DiscoveryAnswer discovery) {
        return Stream.concat(
                        discovery.sources().stream().map(DiscoveryAnswer.Source::failure),
                        discovery.refusals().stream().limit(1).map(FailedDial::failure))
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean isPrivate(StatusAnswer status) {
        return status.membership().flatMap(OwnMembership::access).equals(Optional.of(AccessRules.Access.PRIVATE));
    }

    /** Whether the network refuses the peer as no member. */
    static boolean isRefused(StatusAnswer status) {
        return status.membership().flatMap(OwnMembership::refusal).isPresent();
    }

    /** Problems that are said first, because most others follow from them. */
    static List<Complaint> urgent(StatusAnswer status) {
        List<Complaint> complaints = new ArrayList<>();
        status.rules()
                .flatMap(RulesAnswer::update)
                .ifPresent(
                        update -> complaints.add(new Complaint(Reason.UPDATE_NEEDED, update.words(), update.remedy())));
        status.history()
                .ifPresent(history -> history.remedy()
                        .ifPresent(remedy ->
                                complaints.add(new Complaint(Reason.CAPSULE_CONTRADICTED, history.words(), remedy))));
        status.missingKey()
                .ifPresent(
                        key -> complaints.add(new Complaint(Reason.VALIDATOR_KEY_MISSING, key.words(), key.remedy())));
        if (isRefused(status)) {
            OwnMembership membership = status.membership().orElseThrow();
            complaints.add(new Complaint(
                    Reason.NOT_A_MEMBER,
                    "this peer is no member of the network: "
                            + membership.words().orElse(""),
                    membership.remedy().orElse("")));
        }
        return complaints;
    }

    /** The problems with partners, children and the parent; none while the index is incomplete. */
    static List<Complaint> ofLedgers(StatusAnswer status, PeerClient client) throws IOException {
        if (status.rules()
                        .filter(rules -> Feature.PLEDGES.isIn(rules.version()))
                        .isEmpty()
                || status.membership().isEmpty()
                || status.history().isPresent()
                || status.index().filter(index -> !index.complete()).isPresent()) {
            return List.of();
        }
        Instant now = Instant.now();
        List<Complaint> complaints = new ArrayList<>();
        for (PartnerAnswer other : otherLedgers(client)) {
            if (other.divergence().isPresent()) {
                complaints.add(new Complaint(
                        Reason.PARTNER_DIVERGED,
                        "payments with '" + other.name() + "' have stopped",
                        other.divergence().get()));
            } else if (other.underWay() > 0 && (other.problem().isPresent() || isLate(other, client, now))) {
                complaints.add(
                        new Complaint(
                                Reason.PARTNER_UNREACHABLE,
                                "payments to '" + other.name() + "' are not known to have arrived",
                                other.problem()
                                        .orElse(
                                                "ask that club whether its peers run; without a connection, use 'kindling partner carry'")));
            }
            silence(other, now).ifPresent(complaints::add);
            other.letterDue()
                    .filter(now::isAfter)
                    .ifPresent(due -> complaints.add(new Complaint(
                            Reason.CHILD_SILENT,
                            "payments here may not count in '" + other.name() + "'",
                            LedgerWords.letterDue(other, due))));
        }
        return List.copyOf(complaints);
    }

    /** None in a fork that still lacks what it inherits; other checks say why it does. */
    private static List<PartnerAnswer> otherLedgers(PeerClient client) throws IOException {
        try {
            return client.find(PeerRoutes.PARTNERS.at())
                    .map(PartnersAnswer::partners)
                    .orElse(List.of());
        } catch (ProblemException refused) {
            if (refused.code().equals("ledger-behind")) {
                return List.of();
            }
            throw refused;
        }
    }

    private static boolean isLate(PartnerAnswer other, PeerClient client, Instant now) throws IOException {
        return client.call(PeerRoutes.PARTNER_PAYMENTS.at(other.id().hex())).payments().stream()
                .anyMatch(sent -> sent.state() == ForeignPaymentsAnswer.State.UNDER_WAY
                        && sent.made().plus(UNDER_WAY_MAX).isBefore(now));
    }

    private static Optional<Complaint> silence(PartnerAnswer child, Instant now) {
        boolean isInContact = child.lastContact()
                .filter(last -> last.plus(UNDER_WAY_MAX).isAfter(now))
                .isPresent();
        return child.endsByAnyone()
                .filter(end ->
                        end.minus(isInContact ? Duration.ZERO : SILENCE_WARNING).isBefore(now))
                .map(
                        end -> new Complaint(
                                Reason.CHILD_SILENT,
                                "the child '" + child.name() + "' is silent; from "
                                        + end.truncatedTo(ChronoUnit.SECONDS) + " on any member can end it",
                                "start its validators; if they are gone, keep a copy of its ledger, and run 'kindling child exit'"));
    }

    /** Problems of the disk and the data directory. */
    private static List<Complaint> dataComplaints(StatusAnswer status) {
        List<Complaint> complaints = new ArrayList<>();
        if (!status.isStorageWritable()) {
            Optional<StatusAnswer.StorageFailure> failure = status.storageFailure();
            complaints.add(new Complaint(
                    Reason.STORAGE_FAILED,
                    "its disk refuses writes: "
                            + failure.map(StatusAnswer.StorageFailure::words).orElse("see the log of the peer"),
                    failure.map(StatusAnswer.StorageFailure::remedy)
                            .orElse("free some disk space or repair the disk")));
        }
        status.index()
                .filter(index -> !index.complete())
                .ifPresent(index -> complaints.add(new Complaint(
                        Reason.HISTORY_INCOMPLETE,
                        index.words().orElse(""),
                        index.remedy().orElse(""))));
        status.duplicateNode()
                .ifPresent(duplicate ->
                        complaints.add(new Complaint(Reason.DUPLICATE_NODE, duplicate.words(), duplicate.remedy())));
        return complaints;
    }

    private static List<Complaint> complaints(
            StatusAnswer status, FinalityAnswer finality, boolean isReady, Remedies remedies, List<String> steps) {
        List<Complaint> complaints = urgent(status);
        complaints.addAll(dataComplaints(status));
        int known = status.discovery().known();
        boolean isAlone = status.links() == 0;
        List<Complaint> routers = routerComplaints(status);
        if (isAlone && !routers.isEmpty()) {
            complaints.add(new Complaint(Reason.ISOLATED, "it has no link", "the cause and its remedy follow"));
        } else if (isAlone && !isRefused(status)) {
            complaints.add(new Complaint(Reason.ISOLATED, solitude(known), againstSolitude(status, remedies)));
        } else if (!isReady
                && !isRefused(status)
                && status.missingKey().isEmpty()
                && status.pause().isEmpty()) {
            complaints.add(new Complaint(Reason.NOT_READY, "it is not ready yet", "wait: kindling status --ready"));
        }
        complaints.addAll(routers);
        status.pause()
                .ifPresent(pause -> complaints.add(new Complaint(Reason.CHAIN_PAUSED, pause.words(), pause.remedy())));
        status.validator()
                .filter(validator -> !validator.votes())
                .ifPresent(validator -> complaints.add(new Complaint(
                        Reason.NOT_VOTING,
                        "its validator " + validator.words(),
                        validator.remedy().orElse(""))));
        status.load()
                .filter(load -> !load.keepsUp())
                .ifPresent(load -> complaints.add(new Complaint(
                        Reason.OVERLOADED, "it " + load.words(), load.remedy().orElse(""))));
        FinalitySummary summary = finality.summary();
        // Earlier peers name no steps.
        Optional<String> advice = Optional.of(String.join("; then, ", steps)).filter(text -> !text.isEmpty());
        if (summary.state() == FinalitySummary.State.STALLED
                && (!isAlone || advice.isPresent() && status.validator().isPresent())) {
            complaints.add(new Complaint(
                    Reason.FINALITY_STALLED,
                    summary.words(),
                    advice.orElse("start the validators that are away again" + absent(finality))));
        } else if (summary.state() == FinalitySummary.State.CONFLICT) {
            complaints.add(new Complaint(
                    Reason.FINALITY_CONFLICT,
                    summary.words(),
                    advice.orElse("ask those who run the network which side goes on")));
        }
        if (status.endpoints().isEmpty()
                && status.discovery()
                        .reachability()
                        .filter(own -> own.port() != 0)
                        .isEmpty()
                && !remedies.isProxied()
                && routers.isEmpty()) {
            complaints.add(new Complaint(
                    Reason.NOT_ADVERTISED,
                    "it advertises no address, so other peers cannot dial it",
                    "name the address others reach it at: --advertise HOST:PORT"));
        }
        return complaints;
    }

    /** What the peer has found out about routers. A reason of a later release counts as the most general one. */
    static List<Complaint> routerComplaints(StatusAnswer status) {
        if (isRefused(status)) {
            return List.of();
        }
        return status.discovery().reachability().map(ReachabilityAnswer::problems).orElse(List.of()).stream()
                .map(problem -> new Complaint(
                        Stream.of(Reason.values())
                                .filter(reason -> Slug.of(reason).equals(problem.reason()))
                                .findFirst()
                                .orElse(Reason.BEHIND_NAT),
                        problem.words(),
                        problem.remedy()))
                .toList();
    }

    /** A tracker that passes offers would have led to each peer that runs and punches. */
    private static String againstSolitude(StatusAnswer status, Remedies remedies) {
        int known = status.discovery().known();
        return status.discovery()
                .reachability()
                .filter(own -> known > 0 && !own.introducers().isEmpty())
                .map(Remedies::whileOthersAreOff)
                .orElseGet(() -> remedies.againstSolitude(known, isPrivate(status)));
    }

    /** @param known how many others it knows of */
    static String solitude(int known) {
        return switch (known) {
            case 0 -> "it knows no other peer";
            case 1 -> "it does not reach the only other peer it knows";
            default -> "it reaches none of the " + known + " peers it knows";
        };
    }

    /** Those with most stake, by the addresses that their wallet files have. */
    private static String absent(FinalityAnswer finality) {
        List<String> absent = finality.validators().stream()
                .filter(validator -> !validator.votedLately())
                .map(FinalityAnswer.Validator::address)
                .toList();
        return absent.isEmpty() ? "" : ": " + String.join(", ", absent);
    }

    /** A tracker that is merely silent is none: a peer with links needs no tracker. */
    private static Optional<Complaint> complaint(Way way, StatusAnswer status) {
        if (way.standing() == DiscoveryAnswer.Status.SUSPECT) {
            return Optional.of(new Complaint(
                    Reason.SUSPECT_SOURCE,
                    "the " + way.kind() + " " + way.name() + " says what does not fit what this peer sees",
                    "if it is not yours to mend, start the peer without it: " + way.state()));
        }
        if (way.standing() != DiscoveryAnswer.Status.FAILS) {
            return Optional.empty();
        }
        return switch (way.kind()) {
            case "stale-tip" ->
                Optional.of(new Complaint(
                        Reason.STALE_TIP,
                        "no block has come for much too long",
                        "check that a peer makes blocks, and that the clock is right: " + way.state()));
            case "reachability" ->
                Optional.of(new Complaint(Reason.NOT_REACHABLE, "it seems that others cannot call it", way.state()))
                        .filter(complaint -> !hasVerdictOnRouter(status));
            default -> Optional.empty();
        };
    }

    /** Such a peer says itself whether it needs to be dialled; one with enough links does not. */
    private static boolean hasVerdictOnRouter(StatusAnswer status) {
        return status.discovery()
                .reachability()
                .filter(own ->
                        own.kind() != ReachabilityAnswer.Kind.UNTESTED && own.kind() != ReachabilityAnswer.Kind.LOCAL)
                .isPresent();
    }
}
