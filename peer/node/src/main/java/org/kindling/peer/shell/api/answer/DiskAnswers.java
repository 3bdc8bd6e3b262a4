package org.kindling.peer.shell.api.answer;

import java.util.Optional;
import org.kindling.api.status.IndexStatus;
import org.kindling.api.status.RepairLog;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.IndexProgress;
import org.kindling.peer.shell.disk.RecentDiskReports;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Height;

/** The index of transactions and account histories, and repairs of the data directory. */
final class DiskAnswers {
    /** The index follows a new block within milliseconds; a smaller lag is no problem. */
    private static final long LAG_MAX = 64;

    private DiskAnswers() {}

    /** @param head height of the best chain */
    static IndexStatus index(IndexProgress progress, Height head) {
        long target = head.value();
        long height = Math.min(progress.height().value(), target);
        boolean isFollowing = progress.phase() == IndexProgress.Phase.FOLLOWING;
        boolean isComplete = target - height <= (isFollowing ? LAG_MAX : 0);
        if (isComplete) {
            return new IndexStatus(
                    height,
                    target,
                    /* complete= */ true,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
        String lag = "transactions and account histories are indexed up to height " + height + " of " + target;
        boolean hasFailed = progress.phase() == IndexProgress.Phase.FAILED;
        return new IndexStatus(
                height,
                target,
                /* complete= */ false,
                Optional.of(isFollowing ? "behind" : Slug.of(progress.phase())),
                Optional.of(isFollowing ? lag : lag + "; the index was deleted: " + progress.cause()),
                hasFailed ? Optional.of(progress.nextTry()) : Optional.empty(),
                Optional.of(
                        hasFailed
                                ? "make room on the disk or repair it; the peer tries again by itself"
                                : "wait: nothing is lost, the index is completed from the blocks on disk"));
    }

    static RepairLog repairs(RecentDiskReports.Summary reports) {
        return new RepairLog(
                reports.count(),
                reports.latest().stream().map(DiskAnswers::entry).toList());
    }

    private static RepairLog.Entry entry(RecentDiskReports.Entry entry) {
        DiskReport report = entry.report();
        return new RepairLog.Entry(
                entry.at(),
                Slug.of(report.kind()),
                String.valueOf(report.file().getFileName()),
                report.text(),
                report.remedy(),
                report.isOrdinary());
    }
}
