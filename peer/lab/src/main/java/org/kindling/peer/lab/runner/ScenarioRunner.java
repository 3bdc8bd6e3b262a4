package org.kindling.peer.lab.runner;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.kindling.peer.lab.engine.InvariantViolation;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.report.ScenarioReport;
import org.kindling.peer.lab.scenario.Scenario;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.setup.HomeShare;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.SignatureRule;

/**
 * Runs scenarios over ranges of seeds.
 *
 * <p>A run has one thread; several runs execute in parallel, because they share only verdicts on signatures. Results
 * come in the order of the seeds.
 */
public final class ScenarioRunner {
    /** Receives each result as soon as this run and all runs before it are finished. */
    @FunctionalInterface
    public interface ProgressListener {
        /** @param done how many runs are finished, this one included */
        void finished(RunReport run, int done, int all);
    }

    private static final int LARGE_RUN_PEERS = 500;
    private static final int SHRINKING_RUNS_MAX = 100;
    /** Rationale: all peers verify the same signatures. */
    private static final int VERDICTS_MAX = 65_536;

    private record Population(int count, HomeShare homes) {}

    private ScenarioRunner() {}

    /**
     * Runs one scenario once for each seed.
     *
     * @param name one of {@link Scenarios#all()}
     * @param peers number of peers, or empty for the scenario's default
     * @param seedTo inclusive
     * @throws IllegalArgumentException if there is no such scenario, fewer than two peers or no seed
     */
    public static ScenarioReport run(
            String name, OptionalInt peers, long seedFrom, long seedTo, ProgressListener progress) {
        return run(name, peers, HomeShare.NONE, seedFrom, seedTo, progress);
    }

    /** The same with a share of the peers at home. */
    public static ScenarioReport run(
            String name, OptionalInt peers, HomeShare homes, long seedFrom, long seedTo, ProgressListener progress) {
        Scenario scenario = Scenarios.find(name)
                .orElseThrow(() -> new IllegalArgumentException("there is no scenario '" + name + "'"));
        int count = peers.orElse(scenario.peers());
        Check.argument(count >= 2, "a network needs at least 2 peers, not %s", count);
        Check.argument(seedFrom <= seedTo, "the seed range %s..%s is empty", seedFrom, seedTo);
        int threads = count > LARGE_RUN_PEERS ? 1 : Runtime.getRuntime().availableProcessors();
        ExecutorService runners = Executors.newFixedThreadPool(threads);
        try {
            return execute(scenario, new Population(count, homes), seedFrom, seedTo, progress, runners);
        } finally {
            runners.shutdownNow();
        }
    }

    private static ScenarioReport execute(
            Scenario scenario,
            Population peers,
            long seedFrom,
            long seedTo,
            ProgressListener progress,
            ExecutorService runners) {
        List<Future<RunReport>> running = new ArrayList<>();
        for (long seed = seedFrom; seed <= seedTo; seed++) {
            long thisSeed = seed;
            running.add(runners.submit(() -> runOnce(scenario, thisSeed, peers)));
        }
        List<RunReport> reports = new ArrayList<>();
        for (Future<RunReport> run : running) {
            RunReport report = outcome(run);
            reports.add(report);
            progress.finished(report, reports.size(), running.size());
        }
        return new ScenarioReport(scenario.name(), peers.count(), reports);
    }

    private static RunReport outcome(Future<RunReport> run) {
        try {
            return run.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a run", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run failed without a report", e.getCause());
        }
    }

    /** Runs a scenario with one seed, on this thread. */
    public static RunReport runOnce(Scenario scenario, long seed, int peers) {
        return runOnce(scenario, seed, new Population(peers, HomeShare.NONE));
    }

    private static RunReport runOnce(Scenario scenario, long seed, Population peers) {
        Scenario drawn = scenario.drawn(seed);
        RunReport report = attempt(drawn, seed, peers);
        if (report.isOk()) {
            return report;
        }
        String verdict = shrunk(drawn, seed, peers).orElse(report).verdict();
        String homes =
                peers.homes().isNone() ? "" : " --home-share " + peers.homes().share();
        return report.with(verdict + "; replay: " + replay(scenario.name(), seed, peers.count()) + homes);
    }

    private static RunReport attempt(Scenario scenario, long seed, Population peers) {
        SignatureRule.best().rememberVerdicts(VERDICTS_MAX);
        ScenarioRun run = new ScenarioRun(seed, scenario.founders(peers.count()), scenario, peers.homes());
        try {
            scenario.execute(run);
            return run.report();
        } catch (InvariantViolation e) {
            run.expect(false, e.description());
            return run.report();
        }
    }

    /** The failure of the smallest variant that was found to fail, too (delta debugging). */
    private static Optional<RunReport> shrunk(Scenario failed, long seed, Population peers) {
        Optional<RunReport> smallest = Optional.empty();
        Iterator<Scenario> variants = failed.smaller().iterator();
        for (int runs = 0; runs < SHRINKING_RUNS_MAX && variants.hasNext(); runs++) {
            Scenario variant = variants.next();
            RunReport report = attempt(variant, seed, peers);
            if (!report.isOk()) {
                smallest = Optional.of(report);
                variants = variant.smaller().iterator();
            }
        }
        return smallest;
    }

    /** The command that repeats this run. */
    public static String replay(String scenario, long seed, int peers) {
        return "kindling lab run " + scenario + " --peers " + peers + " --seeds " + seed + ".." + seed;
    }
}
