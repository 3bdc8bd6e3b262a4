package org.kindling.cli.lab;

import java.util.Iterator;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.lifecycle.ReaderWatch;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.report.ScenarioReport;
import org.kindling.peer.lab.runner.ScenarioRunner;
import org.kindling.peer.lab.runner.Scenarios;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.setup.HomeShare;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling lab run}: runs one scenario for a range of seeds. */
@Command(
        name = "run",
        description = "Run a scenario once per seed and report whether its checks passed.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling lab run tracker-dies",
            "  kindling lab run eighty-percent-gone --peers 200 --seeds 1..100 --json",
            "  kindling lab run tracker-dies --home-share 0.5",
            "",
            "The same seed gives the same fingerprint on every machine.",
            "Exit codes: 0 every verdict is ok, 5 any verdict is not."
        })
final class LabRunCommand implements Callable<Integer> {
    @Mixin
    private Printer printer;

    @Parameters(
            paramLabel = "SCENARIO",
            completionCandidates = Names.class,
            description = "Scenario to run; 'kindling lab list' prints all.")
    private String name;

    @Option(names = "--peers", paramLabel = "N", description = "Number of peers (default: set by the scenario).")
    private @Nullable Integer peers;

    @Option(
            names = "--home-share",
            defaultValue = "0",
            paramLabel = "SHARE",
            description =
                    "Share of the peers, from 0 to 1, that are at home behind routers of random kinds, unless the scenario places its peers itself (default: ${DEFAULT-VALUE}).")
    private double homes;

    @Option(
            names = "--seeds",
            defaultValue = "1..5",
            paramLabel = "A..B",
            description = "Range of seeds, both ends included (default: ${DEFAULT-VALUE}).")
    private String seeds;

    /** Names of all scenarios, for shell completion. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Scenarios.all().stream().map(Scenario::name).iterator();
        }
    }

    @Override
    @SuppressWarnings("try") // the watch acts by itself
    public Integer call() {
        Scenario scenario = scenario();
        OptionalInt count = peers == null ? OptionalInt.empty() : OptionalInt.of(checked(peers));
        SeedRange range = SeedRange.parse(seeds);
        ScenarioReport report;
        try (ReaderWatch reader = ReaderWatch.exiting(ExitCode.FAILED)) {
            report = ScenarioRunner.run(
                    scenario.name(),
                    count,
                    homeShare(),
                    range.from(),
                    range.to(),
                    (run, done, all) -> printer.message(line(run, done, all)));
        }
        if (printer.isJson()) {
            printer.line(report.json());
        } else {
            printer.line(report.table().stripTrailing());
        }
        return report.isOk() ? ExitCode.OK.code() : ExitCode.VERIFICATION_FAILED.code();
    }

    private Scenario scenario() {
        return Scenarios.find(name)
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.USAGE,
                        "unknown scenario '" + name + "'; the scenarios are "
                                + Scenarios.all().stream().map(Scenario::name).collect(Collectors.joining(", "))));
    }

    private HomeShare homeShare() {
        if (homes >= 0 && homes <= 1) {
            return new HomeShare(homes);
        }
        throw new CommandFailed(
                ExitCode.USAGE, "--home-share is " + homes + "; it must be a share from 0 to 1, such as 0.5");
    }

    private static int checked(int count) {
        Count.atLeast("--peers", count, 2);
        return count;
    }

    /** One line of progress per run; a failed verdict contains the command that repeats the run. */
    private static String line(RunReport run, int done, int all) {
        return String.format(
                Locale.ROOT,
                "%d/%d  seed %d  %.0f virtual s, %d steps: %s",
                done,
                all,
                run.seed(),
                run.virtualSeconds(),
                run.steps(),
                run.verdict());
    }
}
