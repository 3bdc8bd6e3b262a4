package org.kindling.cli.once;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.kindling.tracker.Patience;

/**
 * Runs {@link Scenario}s in rounds on one network whose peers are killed, and judges after each round. A seed fixes
 * orders and faults, but not the timing of threads, so a finding may need several runs to show again.
 */
final class Checker {
    private static final int PHASE_MINUTES_MAX = 30;
    private static final int SUBMISSIONS_PER_STEP = 8;

    private final Cluster cluster;
    private final String command;
    private final List<Program.Kind> kinds;
    private final List<Judge.Call> calls = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    interface Work {
        void run() throws Exception;
    }

    interface Task<T> {
        void run(T subject) throws Exception;
    }

    /** The property {@code kindling.once.seeds}, as {@code 7} or {@code 1..200}. */
    record Seeds(long first, long last) {
        static Seeds chosen(String standard) {
            String[] ends = System.getProperty("kindling.once.seeds", standard).split("\\.\\.", 2);
            return new Seeds(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }
    }

    Checker(Cluster cluster, Class<?> test) {
        this.cluster = cluster;
        this.command = "mvn -B -pl deploy/cli -am verify -Dtest=none -Dit.test=" + test.getSimpleName()
                + (cluster.hasProcesses() ? " -Pprocesses" : "");
        this.kinds = Stream.concat(Stream.of(Program.Kind.values()), Stream.of(Program.Kind.JAVASCRIPT))
                .filter(kind -> cluster.hasProcesses() || !kind.needsNode())
                .toList();
    }

    /** Runs these seeds at the same time. */
    void round(long first, long last) throws Exception {
        String repetition = "repeat it with: " + command + " -Dkindling.once.seeds=" + first + ".." + last;
        List<Scenario> scenarios = LongStream.rangeClosed(first, last)
                .mapToObj(seed -> new Scenario(seed, cluster))
                .toList();
        try {
            for (Scenario scenario : scenarios) {
                scenario.prepare(kinds);
            }
            cluster.awaitFunds();
            payWhilePeersDie(scenarios, new Random(new SplittableRandom(first).nextLong()));
            cluster.awaitFinality();
            inParallel(scenarios, Scenario::resolve);
            for (Scenario scenario : scenarios) {
                judge(scenario, repetition);
            }
            System.out.println("up to seed " + last + ": " + failures.size() + " findings, " + counts);
        } catch (ExecutionException | TimeoutException | IOException e) {
            for (Scenario scenario : scenarios) {
                System.out.println("the requests of " + scenario + " are in " + scenario.saveRequests());
            }
            throw new AssertionError("a round has not ended; " + repetition, e);
        } finally {
            for (Scenario scenario : scenarios) {
                scenario.close();
            }
        }
    }

    /** Peers die after a number of submissions, so that a slow machine tests the same. */
    private void payWhilePeersDie(List<Scenario> scenarios, Random random) throws Exception {
        AtomicBoolean isPaid = new AtomicBoolean();
        IntSupplier submissions =
                () -> scenarios.stream().mapToInt(Scenario::submissionCount).sum();
        Runnable step = () -> {
            int goal = submissions.getAsInt() + SUBMISSIONS_PER_STEP * scenarios.size();
            Patience.within(Duration.ofMinutes(PHASE_MINUTES_MAX))
                    .until("payments go on", () -> isPaid.get() || submissions.getAsInt() >= goal);
        };
        together(
                () -> {
                    inParallel(scenarios, Scenario::pay);
                    isPaid.set(true);
                },
                () -> cluster.disturb(random, step));
    }

    private void judge(Scenario scenario, String repetition) throws Exception {
        Judge judge = scenario.judge();
        for (String report : scenario.reports(judge)) {
            System.out.println(report + "\n    all requests are in " + scenario.saveRequests() + "; " + repetition);
            failures.add(report.lines().findFirst().orElseThrow() + "; " + repetition);
        }
        calls.addAll(judge.calls());
        for (Judge.Call call : judge.calls()) {
            counts.merge(call.last().name(), 1, Integer::sum);
            counts.merge("unknown at first", call.was(Told.State.UNKNOWN) ? 1 : 0, Integer::sum);
        }
        judge.excuses().forEach(excuse -> counts.merge(excuse.name(), 1, Integer::sum));
        counts.merge("killed programs", scenario.kills(), Integer::sum);
    }

    /** Of all rounds so far; the output has the details. */
    List<String> failures() {
        return Stream.concat(
                        failures.stream(),
                        Judge.ofProgress(kinds, calls).stream().map(Judge.Finding::toString))
                .toList();
    }

    static void together(Work... all) throws Exception {
        inParallel(List.of(all), Work::run);
    }

    /** Ends at the first failure, and interrupts the other tasks. */
    static <T> void inParallel(List<T> subjects, Task<T> task) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            CompletionService<T> ended = new ExecutorCompletionService<>(threads);
            List<Future<T>> running = new ArrayList<>();
            for (T subject : subjects) {
                running.add(ended.submit(() -> {
                    task.run(subject);
                    return subject;
                }));
            }
            for (int i = 0; i < running.size(); i++) {
                Optional.ofNullable(ended.poll(PHASE_MINUTES_MAX, TimeUnit.MINUTES))
                        .orElseThrow(TimeoutException::new)
                        .get();
            }
        } finally {
            threads.shutdownNow();
            threads.awaitTermination(1, TimeUnit.MINUTES);
        }
    }
}
