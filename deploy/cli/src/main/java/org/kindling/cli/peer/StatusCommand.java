package org.kindling.cli.peer;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.json.Answer;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.member.MemberAnswer;
import org.kindling.api.member.RoleName;
import org.kindling.api.status.OwnMembership;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.option.file.FileHealth;
import org.kindling.cli.peer.DoctorReport.Complaint;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.CutPeers;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.StatusText;
import org.kindling.cli.support.Steps;
import org.kindling.cli.transaction.Club;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Slug;
import org.kindling.protocol.internal.Feature;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling status}: shows the state of a running peer. */
@Command(
        name = "status",
        description = "Show the network, chain, links and sources of peers of a running peer.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling status --data me",
            "  kindling status --data me --json",
            "  kindling status --data me --ready",
            "  kindling status --data me --ready --links 3 --timeout 120",
            "",
            "--ready waits until the chain is synchronised and, if the peer has any source of peers (a tracker, a"
                    + " seed, a known peer), until it has a link. The first peer of a network, which has none, needs no"
                    + " link."
        })
public final class StatusCommand implements Runnable {
    /** A block of a peer whose clock is slightly ahead is not reported as a block in the future. */
    private static final Duration CLOCK_DIFFERENCE = Duration.ofSeconds(10);

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Mixin
    private WaitOption waitOption;

    @Option(names = "--ready", description = "Return only when the peer is ready.")
    private boolean mustBeReady;

    @Option(
            names = "--links",
            paramLabel = "N",
            converter = Count.FromZero.class,
            description =
                    "With --ready: number of links to wait for (default: 1 if the peer has any source of peers, else"
                            + " 0).")
    private @Nullable Long links;

    @Override
    public void run() {
        if (mustBeReady) {
            waitOption.until("the peer to be ready", this::missing);
        }
        peer.diagnose();
        Answer<StatusAnswer> status = peer.answer(PeerRoutes.STATUS.at());
        if (printer.isJson()) {
            printer.json(status);
        } else {
            print(status.value());
        }
    }

    private Optional<String> missing() {
        StatusAnswer status = peer.read(PeerRoutes.STATUS);
        // After the count of links: a peer learns only from its first link that it lacks blocks.
        peer.query(client -> client.findAnswer(PeerRoutes.READY.at()));
        long linksNeeded = links != null ? links : hasSource(status.discovery()) ? 1 : 0;
        return status.links() >= linksNeeded
                ? Optional.empty()
                : Optional.of("it has " + status.links() + " of " + Count.of(linksNeeded, "link")
                        + "; 'kindling status' shows what is being tried");
    }

    private static boolean hasSource(DiscoveryAnswer discovery) {
        return discovery.known() > 0
                || discovery.sources().stream().anyMatch(source -> PeerView.Source.isConfigured(source.kind()));
    }

    private void print(StatusAnswer status) {
        PeerCheck.urgent(status).forEach(complaint -> complaint.print(printer));
        printer.line("network   " + status.network().name() + "  "
                + status.network().id().hex());
        status.network().fingerprint().ifPresent(fingerprint -> printer.line("fingerprint " + fingerprint.hex()));
        printer.line("node      " + status.node().hex()
                + (status.endpoints().isEmpty() ? "" : "  at " + String.join(", ", status.endpoints())));
        printer.line("height    " + status.head().height() + "  "
                + status.head().id().hex());
        printFinality(status.finality(), PeerCheck.isRefused(status) && isIsolated(status));
        List<MemberAnswer> members = CutPeers.members(status, peer.client());
        Steps.margin(status, members).ifPresent(words -> printer.line("validators " + words));
        if (status.pause().isEmpty()
                && !PeerCheck.isRefused(status)
                && status.finality().remedies().isPresent()) {
            List<String> steps = Steps.of(status, members);
            for (int i = 0; i < steps.size(); i++) {
                printer.line((i == 0 ? "to do     " : "          ") + (i + 1) + ". " + steps.get(i));
            }
        }
        printer.line("newest    " + newest(status.head()));
        status.pause().ifPresent(pause -> printer.line("paused    " + pause.words() + "; " + pause.remedy()));
        printer.line("chain     " + chain(status));
        status.history()
                .ifPresent(history -> printer.line("history   " + history.words()
                        + history.remedy().map(remedy -> "; " + remedy).orElse("")));
        status.rules().ifPresent(rules -> {
            printer.line("rules     " + rules.words());
            rules.proposals().forEach(proposal -> printer.line("proposed  " + proposal.words()));
        });
        status.build().ifPresent(build -> printer.line("build     " + build.describe()));
        printLedgers(status);
        printer.line("producer  " + (status.mining() ? "yes" : "no"));
        printRoles(status);
        status.load().ifPresent(load -> printer.line("load      " + load.words()));
        printer.line("links     " + status.links());
        printReachability(status, members);
        status.duplicateNode()
                .ifPresent(duplicate -> printer.line("duplicate " + duplicate.words() + "; " + duplicate.remedy()));
        if (isIsolated(status)) {
            printer.line(isolation(status));
        }
        printer.line("waiting   " + Count.of(status.waiting(), "transaction"));
        printStorage(status);
        printer.line("");
        printer.table(
                List.of("source", "name", "state", "next try"),
                status.discovery().sources().stream()
                        .map(source -> List.of(
                                source.kind(),
                                source.name(),
                                source.state(),
                                source.nextTry().map(Instant::toString).orElse("")))
                        .toList());
    }

    private void printLedgers(StatusAnswer status) {
        try {
            printLedgersNow(status);
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.NOT_READY) {
                throw e;
            }
            // A peer that catches up may not answer these questions, and the rest of its status is needed most then.
            printer.line("books     not known now: " + e.getMessage());
        }
    }

    /** Prints nothing if a question fails. */
    private void printLedgersNow(StatusAnswer status) {
        List<Complaint> complaints = peer.query(client -> PeerCheck.ofLedgers(status, client));
        if (status.rules().filter(rules -> Feature.BOOKS.isIn(rules.version())).isPresent()) {
            Club.ifAny(peer).flatMap(Club::summary).ifPresent(summary -> printer.line("books     " + summary));
        }
        complaints.forEach(
                complaint -> printer.line("problem   " + complaint.words() + "; 'kindling doctor' has the remedy"));
    }

    private void printStorage(StatusAnswer status) {
        printer.line("storage   " + status.storage());
        FileHealth.of(status).ifPresent(health -> {
            printer.line("files     " + health.words());
            health.findings()
                    .forEach(
                            found -> printer.line("problem   " + found.words() + "; 'kindling doctor' has the remedy"));
        });
        status.index()
                .filter(index -> !index.complete())
                .ifPresent(index ->
                        printer.line("history   incomplete: " + index.words().orElse("")));
        PeerCheck.repairs(status).forEach(repair -> printer.line("repair    " + PeerCheck.words(repair)));
    }

    private void printReachability(StatusAnswer status, List<MemberAnswer> members) {
        status.discovery().reachability().ifPresent(own -> printer.line("reachable " + own.words()));
        CutPeers.names(status, members).ifPresent(names -> printer.line("depends   on " + names));
        PeerCheck.routerComplaints(status)
                .forEach(complaint ->
                        printer.line("problem   " + complaint.words() + "; 'kindling doctor' has the remedy"));
    }

    private void printRoles(StatusAnswer status) {
        status.validator()
                .ifPresent(validator -> printer.line("validator " + validator.words() + ", with "
                        + Count.percent(validator.share())
                        + (status.membership().isPresent() ? " of the votes" : " of the stake")));
        status.membership().ifPresent(membership -> printer.line("member    " + membership(membership)));
        status.exit().ifPresent(exit -> printer.line("validator " + exit.words()));
    }

    private static String membership(OwnMembership membership) {
        if (membership.refusal().isPresent()) {
            return "no: " + membership.words().orElse("");
        }
        if (membership.role() != RoleName.NONE) {
            return "yes, as " + Slug.of(membership.role());
        }
        if (membership.postponed().isPresent()) {
            return "not yet: " + membership.remedy().orElse("");
        }
        if (membership.countsAsValidator().orElse(false)) {
            return "through its validator key, as long as the ledger counts that";
        }
        return membership.invited() ? "joining" : "no";
    }

    /** @param isShutOut whether the peer receives no votes as no member, which says nothing about the validators */
    private void printFinality(FinalitySummary finality, boolean isShutOut) {
        FinalitySummary.State state = finality.state();
        printer.line("final     "
                + (state == FinalitySummary.State.OFF
                        ? "none, this network has no validators"
                        : finality.finalised().height() + "  "
                                + finality.finalised().block().hex()));
        if (state == FinalitySummary.State.CONFLICT
                || state == FinalitySummary.State.WAITING && finality.remedies().isPresent()
                || (state == FinalitySummary.State.STALLED && !isShutOut)) {
            printer.line(Slug.of(state) + ": " + finality.words());
        }
    }

    private static String newest(HeadAnswer head) {
        if (head.height() == 0) {
            return "no block yet";
        }
        Duration age = Duration.between(head.time(), Instant.now());
        return age.compareTo(CLOCK_DIFFERENCE.negated()) < 0
                ? "block " + Durations.approximate(age.negated()) + " in the future"
                : "block " + Durations.approximate(age.isNegative() ? Duration.ZERO : age) + " old";
    }

    private static String chain(StatusAnswer status) {
        if (!status.sync().caughtUp()) {
            return "synchronising to " + status.sync().target();
        }
        return isIsolated(status) ? "no peer to compare it with" : "caught up";
    }

    private String isolation(StatusAnswer status) {
        return "isolated: " + PeerCheck.solitude(status.discovery().known())
                + (StatusText.needsNoLink(status)
                        ? ", and as the only validator it needs none"
                        : ", so its chain may be outdated, and other peers do not receive the transactions submitted here")
                + StatusText.remedyForLinks(status, peer.asTyped());
    }

    private static boolean isIsolated(StatusAnswer status) {
        return status.links() == 0;
    }
}
