package org.kindling.cli.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.bench.tracker.TrackerBench;
import org.kindling.bench.tracker.TrackerSubject;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.Durations;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kindling bench tracker}: announces per second of CPU time, latency and memory of trackers. */
@Command(
        name = "tracker",
        description = {
            "Measure announces per second of CPU time, latency, and memory per registered peer of a tracker.",
            "Starts trackers on loopback, one after another: Kindling's and, where they are installed, opentracker and"
                    + " npm's bittorrent-tracker. With --against it measures a running tracker instead."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling bench tracker --json",
            "  kindling bench tracker --duration 2s --rounds 1 --registered 0",
            "  kindling bench tracker --against udp://127.0.0.1:6969 --pid 4711"
        })
final class BenchTrackerCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Option(
            names = "--against",
            paramLabel = "OTHER",
            description = "Measure only this running tracker: udp://HOST:PORT or http://HOST:PORT/announce.")
    private @Nullable URI against;

    @Option(
            names = "--pid",
            paramLabel = "N",
            description = "With --against: process id of a tracker on this machine, to measure its CPU time.")
    private @Nullable Long pid;

    @Option(
            names = "--opentracker",
            defaultValue = "opentracker",
            paramLabel = "FILE",
            description = "Path of opentracker, if it is not on the PATH.")
    private String opentracker;

    @Option(
            names = "--bittorrent-tracker",
            defaultValue = "bittorrent-tracker",
            paramLabel = "FILE",
            description = "Path of bittorrent-tracker, if it is not on the PATH.")
    private String bittorrentTracker;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            paramLabel = "N",
            description = "Number of times each tracker is measured (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--duration",
            defaultValue = "5s",
            paramLabel = "TIME",
            description = "Duration of each load, and of the warm-up before it (default: ${DEFAULT-VALUE}).")
    private String duration;

    @Option(
            names = "--registered",
            defaultValue = "1000000",
            paramLabel = "N",
            description = "Measure memory with N registered peers and with a tenth of them; 0 skips this"
                    + " (default: ${DEFAULT-VALUE}).")
    private int registered;

    @Override
    public void run() {
        BenchCommand.measure(printer, directory -> {
            List<TrackerSubject> subjects = against == null ? installed(directory, printer) : List.of(running(against));
            return new TrackerBench(plan(), printer::message).run(subjects);
        });
    }

    private TrackerBench.Plan plan() {
        Count.require("--registered", registered, 0, TrackerBench.REGISTERED_MAX);
        return new TrackerBench.Plan(
                Count.atLeast("--rounds", rounds, 1),
                Durations.positive("--duration", duration),
                TrackerBench.PEERS_ASKING,
                against == null ? registered : 0);
    }

    private List<TrackerSubject> installed(Path directory, Printer printer) throws IOException {
        TrackerBench.writeWhitelist(directory);
        List<TrackerSubject> subjects = new ArrayList<>();
        subjects.add(TrackerSubject.kindling(directory));
        TrackerSubject.opentracker(opentracker, directory)
                .ifPresentOrElse(subjects::add, () -> printer.message(missing("opentracker", "--opentracker")));
        TrackerSubject.bittorrentTracker(bittorrentTracker, directory)
                .ifPresentOrElse(
                        subjects::add, () -> printer.message(missing("bittorrent-tracker", "--bittorrent-tracker")));
        return subjects;
    }

    private TrackerSubject running(URI url) {
        Optional<ProcessHandle> process = Optional.ofNullable(pid)
                .map(number -> ProcessHandle.of(number)
                        .orElseThrow(() -> new CommandFailed(
                                ExitCode.USAGE, "--pid is " + number + ", which is not a running process")));
        try {
            return TrackerSubject.running(url, process);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, "--against: " + e.getMessage(), e);
        }
    }

    private static String missing(String program, String option) {
        return program + " is skipped because it is not on the PATH; install it, or give its path with " + option;
    }
}
