package org.kindling.cli.localnet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lab.SeedRange;
import org.kindling.cli.lifecycle.ShutdownSignal;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import org.kindling.localnet.DistinctMessages;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.compare.Calibration;
import org.kindling.localnet.compare.FileSummary;
import org.kindling.localnet.compare.Findings;
import org.kindling.localnet.compare.PlanFile;
import org.kindling.localnet.compare.PngDrawing;
import org.kindling.localnet.compare.RealRun;
import org.kindling.localnet.compare.ReportFiles;
import org.kindling.localnet.compare.SearchSummary;
import org.kindling.localnet.compare.Summary;
import org.kindling.localnet.process.Directories;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;
import org.kindling.peer.lab.compare.Comparison;
import org.kindling.peer.lab.compare.Design;
import org.kindling.peer.lab.compare.FailurePlan;
import org.kindling.peer.lab.compare.FailurePlan.Kind;
import org.kindling.peer.lab.compare.FileComparison;
import org.kindling.peer.lab.compare.FileResult;
import org.kindling.peer.lab.compare.RunResult;
import org.kindling.peer.lab.compare.SearchComparison;
import org.kindling.protocol.Printable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kindling compare}: simulates networks of different designs under the same failures. */
@Command(
        name = "compare",
        description = {
            "Simulate client-server, tracker-only, pure, structured and hybrid networks under the same failures.",
            "Writes a report with a timeline and a table: report.html, timeline.svg, timeline.png, runs.csv, table.tex."
                    + " The same command gives the same report."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling compare",
            "  kindling compare split-in-half --peers 50 --seeds 1..20 --out split",
            "  kindling compare double-spend",
            "  kindling compare homes            members behind routers",
            "  kindling compare one-file --seeds 1..1    a file for all members, and its origin killed",
            "  kindling compare censorship       validators leave out one payer",
            "  kindling compare search           central index, flooding and hash table",
            "  kindling compare plan.yaml        with events of your own, see docs/show.md",
            "  kindling compare newcomers-without-servers --calibrate"
        })
public final class CompareCommand implements Runnable {
    private static final int PEERS = 20;
    private static final int SEARCHING_PEERS = 1_000;
    private static final int PEERS_MAX = 2_000;
    private static final int PROCESSES = 25;
    private static final int PROCESSES_MAX = 50;
    /** With the members that a plan adds. */
    private static final int ALL_PROCESSES_MAX = 100;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Parameters(
            arity = "0..1",
            paramLabel = "PLAN",
            defaultValue = "everything-fails",
            completionCandidates = Plans.class,
            description = "What fails: one of ${COMPLETION-CANDIDATES}, or a YAML file (default: ${DEFAULT-VALUE}).")
    private String plan;

    @Option(
            names = "--peers",
            paramLabel = "N",
            description =
                    "Members of each network at the start, 4 to 2000; for one-file at most 50, for search at least 20"
                            + " (default: 20; 25 with --calibrate; 1000 for search).")
    private @Nullable Integer members;

    private int peers;

    @Option(
            names = "--seeds",
            defaultValue = "1..5",
            paramLabel = "A..B",
            description = "Range of seeds, both ends included (default: ${DEFAULT-VALUE}).")
    private String seeds;

    @Option(
            names = "--out",
            defaultValue = "comparison",
            paramLabel = "DIR",
            description = "Directory of the report (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(
            names = "--calibrate",
            description = "Run the plan once with real processes, at most 50, and compare the figures with those of the"
                    + " simulated hybrid network.")
    private boolean isCalibrating;

    /** For shell completion. */
    static final class Plans implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return PlanFile.NAMES.iterator();
        }
    }

    /** The output of {@code --json}; the keys of the maps are the slugs of designs and figures. */
    private record Compared(
            String plan,
            int members,
            int seeds,
            Map<String, Map<String, Double>> designs,
            Map<String, List<String>> best,
            Map<String, String> definitions,
            List<String> notes,
            List<String> warnings,
            List<Path> files) {}

    /** The output of {@code --json} with {@code --calibrate}. */
    private record Calibrated(String plan, int members, Map<String, Calibration.Agreement> figures) {}

    @Mixin
    private OverwriteOption overwrite;

    @Override
    public void run() {
        if (plan.equals(SearchSummary.PLAN)) {
            search();
            return;
        }
        boolean isFile = plan.equals(FileSummary.PLAN);
        if (isFile && isCalibrating) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    FileSummary.PLAN
                            + " cannot be calibrated; leave out --calibrate, or watch real peers send a file with: kindling show");
        }
        int most = isFile ? FileComparison.MEMBERS_MAX : isCalibrating ? PROCESSES_MAX : PEERS_MAX;
        peers = Objects.requireNonNullElse(members, isCalibrating ? PROCESSES : PEERS);
        Count.require("--peers", peers, 4, most);
        SeedRange range = SeedRange.parse(seeds);
        if (isFile) {
            List<FileResult> results = simulate(new FileComparison(peers, range.from(), range.to())::run);
            report(plan, new FileSummary(peers, results), range, List.of());
            return;
        }
        FailurePlan failures = readPlan();
        PlanFile.warnings(failures, peers).forEach(printer::message);
        if (isCalibrating) {
            calibrate(failures, range);
            return;
        }
        List<RunResult> results =
                simulate(new Comparison(failures, List.of(Design.values()), peers, range.from(), range.to())::run);
        report(failures.name(), new Summary(failures, peers, results), range, PlanFile.warnings(failures, peers));
    }

    private void search() {
        if (isCalibrating) {
            throw new CommandFailed(ExitCode.USAGE, "search is only simulated; leave out --calibrate");
        }
        peers = Objects.requireNonNullElse(members, SEARCHING_PEERS);
        Count.require("--peers", peers, SearchComparison.PEERS_MIN, PEERS_MAX);
        SeedRange range = SeedRange.parse(seeds);
        SearchComparison comparison = new SearchComparison(peers, range.from(), range.to());
        report(plan, new SearchSummary(comparison, simulate(comparison::run)), range, List.of());
    }

    private <R> List<R> simulate(BiFunction<Comparison.ProgressListener, BooleanSupplier, List<R>> comparison) {
        requireWritable();
        PngDrawing.prepare();
        AtomicBoolean isStopped = new AtomicBoolean();
        ShutdownSignal.prepare(() -> isStopped.set(true));
        long start = System.nanoTime();
        List<R> results = comparison.apply(
                (done, all, share) -> printer.message(progress(done, all, share, System.nanoTime() - start)),
                isStopped::get);
        if (results.isEmpty()) {
            throw new CommandFailed(ExitCode.FAILED, "interrupted before the first run was finished");
        }
        return results;
    }

    private void report(String name, Findings summary, SeedRange range, List<String> warnings) {
        String command = "kindling compare " + ShellWord.of(plan) + " --peers " + peers + " --seeds " + range;
        String setup =
                peers + " members, " + Summary.counted(summary.seeds(), "seed") + " (" + range + "), " + version();
        List<Path> files = write(new ReportFiles(summary, setup, Printable.line(command)));
        print(name, summary, warnings, files);
    }

    private FailurePlan readPlan() {
        try {
            return PlanFile.read(plan);
        } catch (PlanFile.Invalid e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (UncheckedIOException e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        }
    }

    /** Creates the directory. Rationale: a comparison takes minutes, and must not fail at its end. */
    private void requireWritable() {
        ReportFiles.NAMES.stream().map(out::resolve).forEach(overwrite::requireWritable);
        try {
            Draft.in(out).close();
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    private List<Path> write(ReportFiles report) {
        try (Draft draft = Draft.in(out)) {
            List<String> written = report.write(draft.directory());
            overwrite.publish(draft);
            for (String name : ReportFiles.NAMES) {
                if (!written.contains(name)) {
                    overwrite.deleteOutdated(out.resolve(name));
                }
            }
            return written.stream().map(out::resolve).toList();
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    private CommandFailed notWritable(IOException cause) {
        return new CommandFailed(
                ExitCode.FAILED, "the report cannot be written to '" + out + "': " + FileFailure.reason(cause), cause);
    }

    private void calibrate(FailurePlan failures, SeedRange range) {
        if (!failures.homes().isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the plan has homes, and --calibrate starts processes without routers; leave out --calibrate,"
                            + " or watch real peers behind simulated routers with: kindling show --homes");
        }
        if (failures.hasCensors()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the plan has censors, and a peer's process cannot be made one; leave out --calibrate,"
                            + " or watch real peers censor with: kindling show");
        }
        int processes = peers
                + failures.effects(peers).stream()
                        .filter(effect -> Set.of(Kind.NEWCOMERS, Kind.INVITED)
                                .contains(effect.incident().kind()))
                        .mapToInt(FailurePlan.Effect::members)
                        .sum();
        if (processes > ALL_PROCESSES_MAX) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "with its new members the plan needs " + processes + " processes; --calibrate starts at most "
                            + ALL_PROCESSES_MAX + ", so add fewer or leave out --calibrate");
        }
        Stopper stopper = new Stopper();
        ShutdownSignal.prepare(stopper::stop);
        List<RunResult> simulated = new Comparison(failures, List.of(Design.HYBRID), peers, range.from(), range.to())
                .run(
                        (done, all, share) -> printer.message(done + " of " + Summary.counted(all, "simulated run")),
                        stopper::isStopped);
        Path directory = Directories.temporary("calibration");
        try (LocalNetwork network = LocalNetwork.builder(directory)
                .name("calibration")
                .peers(peers)
                .accounts(peers)
                .slot(Duration.ofMillis(Comparison.SLOT_MILLIS))
                .processes(true)
                .build()) {
            network.start(new DistinctMessages(printer::message), stopper);
            printer.message("the network runs; the plan takes " + failures.seconds() + " s");
            RealRun run = new RealRun(failures, network, stopper);
            RunResult real = run.run();
            if (stopper.isStopped()) {
                throw new CommandFailed(ExitCode.FAILED, "interrupted before the plan had ended");
            }
            Summary summary = new Summary(failures, peers, simulated);
            List<Double> startSeconds = network.peers().stream()
                    .flatMap(peer -> peer.startSeconds().stream())
                    .toList();
            print(failures, new Calibration(summary, real, startSeconds, run.overloaded()));
        } catch (StartFailed e) {
            throw new CommandFailed(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
        } finally {
            Directories.delete(directory);
        }
    }

    private void print(FailurePlan failures, Calibration calibration) {
        if (printer.isJson()) {
            printer.json(new Calibrated(failures.name(), peers, calibration.agreements()));
            return;
        }
        printer.line(failures.title());
        printer.table(List.of("", "simulated", peers + " processes", ""), calibration.table());
    }

    private String version() {
        try {
            IVersionProvider provider = spec.root().versionProvider();
            return provider == null ? "kindling" : String.join(" ", provider.getVersion());
        } catch (Exception e) {
            throw new IllegalStateException("the version is unknown", e);
        }
    }

    private static String progress(int done, int all, double share, long nanos) {
        Duration left = Duration.ofSeconds((long) Math.ceil(nanos / 1e9 / share * (1 - share)));
        return String.format(
                Locale.ROOT, "%d of %d runs, about %d:%02d left", done, all, left.toMinutes(), left.toSecondsPart());
    }

    private void print(String name, Findings summary, List<String> warnings, List<Path> files) {
        if (printer.isJson()) {
            Map<String, Map<String, Double>> designs = new LinkedHashMap<>();
            Map<String, List<String>> best = new LinkedHashMap<>();
            Map<String, String> definitions = new LinkedHashMap<>();
            for (Design design : summary.designs()) {
                designs.put(design.slug(), summary.medians(design));
                best.put(design.slug(), summary.bestFigures(design));
                definitions.put(design.slug(), summary.definition(design));
            }
            printer.json(new Compared(
                    name, peers, summary.seeds(), designs, best, definitions, summary.notes(), warnings, files));
            return;
        }
        printer.line(summary.title());
        printer.table(summary.heads(), summary.textRows());
        printer.line("");
        printer.line("Medians and ranges of " + Summary.counted(summary.seeds(), "seed") + ";" + Findings.BEST
                + " marks the best designs where they differ.");
        summary.notes().forEach(printer::line);
        printer.line("");
        files.forEach(file -> printer.line("wrote " + Printable.line(file.toString())));
    }
}
