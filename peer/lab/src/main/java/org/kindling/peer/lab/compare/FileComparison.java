package org.kindling.peer.lab.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.kindling.peer.lab.compare.FileResult.Kill;
import org.kindling.protocol.Check;

/** Sends one file to all members in each design: in networks of growing size, and with its origin killed halfway. */
public final class FileComparison {
    public static final int BYTES = 8 << 20;

    /** Of the server and of each member: 8 Mbit/s. */
    public static final long UPLINK_BYTES_PER_SECOND = 1_000_000;

    /** Rationale: each simulated disk keeps its copy in memory. */
    public static final int MEMBERS_MAX = 50;

    private static final int MEMBERS_MIN = 4;

    private final int members;
    private final long seedFrom;
    private final long seedTo;

    /** @param seedTo inclusive */
    public FileComparison(int members, long seedFrom, long seedTo) {
        Check.argument(
                members >= MEMBERS_MIN && members <= MEMBERS_MAX,
                "a network has %s to %s members here, not %s",
                MEMBERS_MIN,
                MEMBERS_MAX,
                members);
        Check.argument(seedFrom <= seedTo, "the seed range %s..%s is empty", seedFrom, seedTo);
        this.members = members;
        this.seedFrom = seedFrom;
        this.seedTo = seedTo;
    }

    /** Half of the time in which one uplink carries a copy for each receiver. */
    public static double halfwaySeconds(int members) {
        return 0.5 * (members - 1) * BYTES / UPLINK_BYTES_PER_SECOND;
    }

    /** The members of the networks, ascending; the origin is killed only in the largest. */
    public static List<Integer> sizes(int members) {
        return Stream.of(members / 4, members / 2, members)
                .filter(size -> size >= MEMBERS_MIN)
                .toList();
    }

    /**
     * @param isStopped whether to give up; then the results of the finished runs are returned
     * @return in the order of the designs, then of the seeds
     */
    public List<FileResult> run(Comparison.ProgressListener progress, BooleanSupplier isStopped) {
        AtomicLong done = new AtomicLong();
        List<Callable<List<FileResult>>> runs = new ArrayList<>();
        for (long seed = seedFrom; seed <= seedTo; seed++) {
            long thisSeed = seed;
            for (Design design : Design.values()) {
                runs.add(() -> runAll(design, thisSeed, done::addAndGet));
            }
        }
        double work = runs.size()
                * (2.0 * members
                        + sizes(members).stream().mapToInt(size -> size).sum());
        // The copies of all runs may take a third of the heap.
        int atOnce = (int) Math.max(1, Runtime.getRuntime().maxMemory() / (3L * members * BYTES));
        return Comparison.runAll(runs, atOnce, () -> done.get() / work, progress, isStopped).stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(FileResult::design).thenComparingLong(FileResult::seed))
                .toList();
    }

    /** @param worked gets the members of each finished network */
    private List<FileResult> runAll(Design design, long seed, IntConsumer worked) {
        List<FileResult> results = new ArrayList<>();
        for (int size : sizes(members)) {
            results.add(new FileRun(design, seed, size, Kill.NEVER).run());
            worked.accept(size);
        }
        // The same run ends before the origin is killed, so it need not be repeated.
        FileResult calm = results.getLast();
        results.add(
                calm.isComplete() && calm.seconds() < halfwaySeconds(members)
                        ? calm.with(Kill.SERVER_HALFWAY)
                        : new FileRun(design, seed, members, Kill.SERVER_HALFWAY).run());
        results.add(new FileRun(design, seed, members, Kill.OWN_HALFWAY).run());
        worked.accept(2 * members);
        return results;
    }
}
