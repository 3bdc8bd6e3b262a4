package org.kindling.cli.peer;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.peer.shell.api.ApiException;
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
            printer.json(json(doctorReport));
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
        ObjectNode status = peer.ask(client -> client.read("/v1/status")).deepCopy();
        status.set("finality", peer.ask(client -> client.read("/v1/finality")));
        return PeerCheck.of(status, peer.ask(DoctorCommand::isReady));
    }

    private static boolean isReady(ApiClient client) throws IOException {
        try {
            return client.find("/readyz").isPresent();
        } catch (ApiException e) {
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
                        .map(way -> List.of(way.kind(), way.name(), way.standing(), way.state(), way.nextTry()))
                        .toList());
        printer.line("");
        if (doctorReport.complaints().isEmpty()) {
            boolean isFailing =
                    doctorReport.ways().stream().anyMatch(way -> way.standing().equals(DoctorReport.Way.FAILS));
            printer.line(isFailing ? "no problems: what fails is not needed now" : "no problems");
        }
        doctorReport.complaints().stream()
                .filter(complaint -> !complaint.isUrgent())
                .forEach(complaint -> complaint.print(printer));
    }

    private static ObjectNode json(DoctorReport doctorReport) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode ways = answer.putArray("ways");
        for (DoctorReport.Way way : doctorReport.ways()) {
            ObjectNode shape = ways.addObject()
                    .put("kind", way.kind())
                    .put("name", way.name())
                    .put("standing", way.standing())
                    .put("state", way.state())
                    .put("works", way.works());
            if (!way.nextTry().isEmpty()) {
                shape.put("nextTry", way.nextTry());
            }
        }
        ArrayNode complaints = answer.putArray("complaints");
        for (DoctorReport.Complaint complaint : doctorReport.complaints()) {
            complaints
                    .addObject()
                    .put("reason", Slug.of(complaint.reason()))
                    .put("words", complaint.words())
                    .put("remedy", complaint.remedy());
        }
        return answer.put("healthy", doctorReport.complaints().isEmpty()).setAll(doctorReport.figures());
    }
}
