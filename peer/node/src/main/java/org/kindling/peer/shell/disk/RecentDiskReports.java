package org.kindling.peer.shell.disk;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The latest disk reports since the start of a peer, and their number. Thread-safe.
 *
 * <p>Progress is passed on and not kept. A repeated report replaces the earlier one. Rationale: what fails again and
 * again does not displace the others.
 */
public final class RecentDiskReports implements Consumer<DiskReport> {
    private static final int KEPT_MAX = 16;

    private final Consumer<DiskReport> next;
    private final InstantSource clock;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long count;

    /** @param next receives each report too */
    public RecentDiskReports(Consumer<DiskReport> next, InstantSource clock) {
        this.next = next;
        this.clock = clock;
    }

    /** A report and its time. */
    public record Entry(Instant at, DiskReport report) {}

    /**
     * The reports at one moment.
     *
     * @param count number of all reports since the start
     * @param latest newest first
     */
    public record Summary(long count, List<Entry> latest) {}

    @Override
    public void accept(DiskReport report) {
        if (report.kind() != DiskReport.Kind.PROGRESS) {
            keep(report);
        }
        next.accept(report);
    }

    private synchronized void keep(DiskReport report) {
        count++;
        entries.removeIf(entry -> entry.report().equals(report));
        entries.addFirst(new Entry(clock.instant(), report));
        if (entries.size() > KEPT_MAX) {
            entries.removeLast();
        }
    }

    public synchronized Summary summary() {
        return new Summary(count, List.copyOf(entries));
    }
}
