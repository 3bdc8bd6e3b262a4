package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.kindling.protocol.Check;
import org.kindling.protocol.Fault;

/**
 * Runs a failure plan for several designs and seeds, as many runs at a time as there are cores. The results do not
 * depend on that.
 */
public final class Comparison {
    /** As in networks of {@code kindling up}. */
    public static final long SLOT_MILLIS = 2_000;

    /** Members pay for this long before a plan begins, so that every plan has a calm time for measuring traffic. */
    public static final int LEAD_SECONDS = 10;

    /** The reasons with which an overloaded peer refuses a payment. */
    public static final Set<Fault> BUSY = Set.of(Fault.TOO_FAST, Fault.TOO_MANY_UNSETTLED);

    private static final long POLL_MILLIS = 200;
    private static final double PROGRESS_STEP = 0.05;
    /** Before that an estimate of the remaining time would be far off. */
    private static final double SHARE_MIN = 0.01;

    private final FailurePlan plan;
    private final List<Design> designs;
    private final int members;
    private final long seedFrom;
    private final long seedTo;

    /** Receives the progress whenever a run has ended or another twentieth of the work is done. */
    @FunctionalInterface
    public interface ProgressListener {
        /**
         * @param done number of finished runs
         * @param all number of all runs
         * @param share of the whole work that is done, above 0
         */
        void progressed(int done, int all, double share);
    }

    /** @param seedTo inclusive */
    public Comparison(FailurePlan plan, List<Design> designs, int members, long seedFrom, long seedTo) {
        Check.argument(members >= 4, "a network has at least 4 members, not %s", members);
        Check.argument(seedFrom <= seedTo, "the seed range %s..%s is empty", seedFrom, seedTo);
        this.plan = plan;
        this.designs = List.copyOf(designs);
        this.members = members;
        this.seedFrom = seedFrom;
        this.seedTo = seedTo;
    }

    /** Whether a run takes much time: clients are not simulated as peers. */
    private static boolean isSimulatedByPeer(Design design) {
        return design != Design.CLIENT_SERVER;
    }

    /** Runs one design with one seed, on this thread. */
    static RunResult runOnce(FailurePlan plan, Design design, int members, long seed) {
        return runOnce(plan, design, members, seed, () -> {});
    }

    private static RunResult runOnce(FailurePlan plan, Design design, int members, long seed, Runnable secondPassed) {
        return new ComparisonRun(design, plan, members, seed).run(secondPassed);
    }

    /**
     * Runs everything, one seed after the other.
     *
     * @param isStopped whether to give up; then the results of the finished runs are returned
     * @return in the order of the designs, then of the seeds
     */
    public List<RunResult> run(ProgressListener progress, BooleanSupplier isStopped) {
        AtomicLong seconds = new AtomicLong();
        List<Callable<RunResult>> runs = new ArrayList<>();
        for (long seed = seedFrom; seed <= seedTo; seed++) {
            long thisSeed = seed;
            for (Design design : designs) {
                Runnable secondPassed = isSimulatedByPeer(design) ? seconds::incrementAndGet : () -> {};
                runs.add(() -> runOnce(plan, design, members, thisSeed, secondPassed));
            }
        }
        double allSeconds = (double) runs.size()
                / designs.size()
                * Math.max(
                        1,
                        designs.stream().filter(Comparison::isSimulatedByPeer).count())
                * ComparisonRun.seconds(plan);
        List<RunResult> results =
                runAll(runs, Integer.MAX_VALUE, () -> seconds.get() / allSeconds, progress, isStopped);
        results.sort(Comparator.comparing(RunResult::design).thenComparingLong(RunResult::seed));
        return results;
    }

    /**
     * @param atOnceMax runs at a time, also with more cores
     * @param done the share of the whole work that is done
     * @return the results of the finished runs, in any order
     */
    static <R> List<R> runAll(
            List<Callable<R>> runs,
            int atOnceMax,
            DoubleSupplier done,
            ProgressListener progress,
            BooleanSupplier isStopped) {
        ExecutorService runners = Executors.newFixedThreadPool(
                Math.min(atOnceMax, Runtime.getRuntime().availableProcessors()));
        try {
            CompletionService<R> running = new ExecutorCompletionService<>(runners);
            for (Callable<R> run : runs) {
                running.submit(run);
            }
            double reported = 0;
            List<R> results = new ArrayList<>();
            while (results.size() < runs.size() && !isStopped.getAsBoolean()) {
                Future<R> finished = running.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (finished != null) {
                    results.add(finished.get());
                }
                double share = Math.min(1, done.getAsDouble());
                if (share >= SHARE_MIN && (finished != null || share >= reported + PROGRESS_STEP)) {
                    progress.progressed(results.size(), runs.size(), share);
                    reported = share;
                }
            }
            return results;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a run", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a run failed", e.getCause());
        } finally {
            runners.shutdownNow();
        }
    }
}
