package org.kindling.cli.peer;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.json.Answer;
import org.kindling.api.json.JsonInline;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.CutPeers;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.OwnPort;
import org.kindling.cli.support.Printer;
import org.kindling.client.PeerClient;
import org.kindling.client.http.ProblemException;
import org.kindling.protocol.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code kindling doctor}: diagnoses a peer, or tests what a capsule names. */
@Command(
        name = "doctor",
        description = {
            "Diagnose a running peer, or test each tracker and peer that a capsule names.",
            "Shows what was tried, the result, and what to do about each problem."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling doctor --data me                 find problems of a running peer",
            "  kindling doctor --join kindling:…         test what the capsule names",
            "",
            "Exit codes: 0 no problems, 1 problems found, 3 the peer does not answer."
        })
public final class DoctorCommand implements Runnable {
    /** HTTP status of a peer that is not ready. */
    private static final int UNAVAILABLE = 503;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Mixin
    private PeerOption peer;

    @Option(names = "--join", paramLabel = "CAPSULE|FILE", description = "Test a capsule instead of a running peer.")
    private @Nullable String join;

    @Option(
            names = "--proxy",
            paramLabel = "URL",
            description = "With --join: connect through this SOCKS5 proxy; a running peer is always queried directly.")
    private @Nullable String proxy;

    @Override
    public void run() {
        requireOneTarget();
        DoctorReport doctorReport =
                join != null && !isPeerTyped() ? CapsuleCheck.of(join, SeedOption.wayOut(proxy)) : peerCheck();
        if (printer.isJson()) {
            printer.json(new Result(
                    doctorReport.ways(),
                    doctorReport.complaints(),
                    doctorReport.complaints().isEmpty(),
                    doctorReport.figures()));
        } else {
            print(doctorReport, printer);
        }
        if (!doctorReport.complaints().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "problems found"
                            + (printer.isJson()
                                    ? ": " + doctorReport.complaints().get(0).words()
                                    : ""));
        }
    }

    private void requireOneTarget() {
        ParseResult typed = spec.commandLine().getParseResult();
        for (String option : List.of("--data", "--api")) {
            if (typed.hasMatchedOption("--join") && typed.hasMatchedOption(option)) {
                throw new CommandFailed(
                        ExitCode.USAGE, option + " and --join cannot be combined; leave one of them out");
            }
        }
    }

    /** Whether a peer is given on the command line, which takes precedence over a capsule from the environment. */
    private boolean isPeerTyped() {
        ParseResult typed = spec.commandLine().getParseResult();
        return typed.hasMatchedOption("--data") || typed.hasMatchedOption("--api");
    }

    private DoctorReport peerCheck() {
        peer.diagnose();
        Answer<StatusAnswer> status = peer.answer(PeerRoutes.STATUS.at());
        return PeerCheck.of(
                status,
                peer.read(PeerRoutes.FINALITY),
                peer.query(DoctorCommand::isReady),
                CutPeers.members(status.value(), peer.client()),
                peer.query(client -> client.find(PeerRoutes.WALLETS.at())),
                peer.query(client -> PeerCheck.ofLedgers(status.value(), client)),
                OwnPort::accepts);
    }

    private static boolean isReady(PeerClient client) throws IOException {
        try {
            return client.find(PeerRoutes.READY.at()).isPresent();
        } catch (ProblemException e) {
            if (e.status() == UNAVAILABLE) {
                return false;
            }
            throw e;
        }
    }

    private static void print(DoctorReport doctorReport, Printer printer) {
        doctorReport.complaints().stream()
                .filter(DoctorReport.Complaint::isUrgent)
                .forEach(complaint -> complaint.print(printer));
        doctorReport.lines().forEach(printer::line);
        printer.line("");
        printer.table(
                List.of("source", "name", "standing", "result", "next try"),
                doctorReport.ways().stream()
                        .map(way -> List.of(
                                way.kind(),
                                way.name(),
                                Slug.of(way.standing()),
                                way.state(),
                                way.nextTry().map(Instant::toString).orElse("")))
                        .toList());
        printer.line("");
        if (doctorReport.complaints().isEmpty()) {
            boolean isFailing =
                    doctorReport.ways().stream().anyMatch(way -> way.standing() == DiscoveryAnswer.Status.FAILS);
            printer.line(isFailing ? "no problems: what fails is not needed now" : "no problems");
        }
        doctorReport.complaints().stream()
                .filter(complaint -> !complaint.isUrgent())
                .forEach(complaint -> complaint.print(printer));
    }

    private record Result(
            List<DoctorReport.Way> ways,
            List<DoctorReport.Complaint> complaints,
            boolean healthy,
            @JsonInline DoctorReport.Figures figures) {}
}
