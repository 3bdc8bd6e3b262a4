package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import org.kindling.peer.shell.disk.DiskReport;
import org.kindling.peer.shell.disk.IndexProgress;
import org.kindling.peer.shell.disk.RecentDiskReports;
import org.kindling.protocol.Slug;
import org.kindling.protocol.ledger.Height;

/** The index of transactions and account histories, and repairs of the data directory, as JSON. */
final class DiskShape {
    /** The index follows a new block within milliseconds; a smaller lag is no problem. */
    private static final long LAG_MAX = 64;

    private DiskShape() {}

    /** @param head height of the best chain */
    static JsonObject index(IndexProgress progress, Height head) {
        long target = head.value();
        long height = Math.min(progress.height().value(), target);
        boolean isFollowing = progress.phase() == IndexProgress.Phase.FOLLOWING;
        boolean isComplete = target - height <= (isFollowing ? LAG_MAX : 0);
        JsonObject shape =
                new JsonObject().put("height", height).put("target", target).put("complete", isComplete);
        if (isComplete) {
            return shape;
        }
        String lag = "transactions and account histories are indexed up to height " + height + " of " + target;
        shape.put("reason", isFollowing ? "behind" : Slug.of(progress.phase()))
                .put("words", isFollowing ? lag : lag + "; the index was deleted: " + progress.cause());
        if (progress.phase() != IndexProgress.Phase.FAILED) {
            return shape.put("remedy", "wait: nothing is lost, the index is completed from the blocks on disk");
        }
        Instant nextTry = progress.nextTry();
        return shape.put("nextTry", nextTry.toString())
                .put("remedy", "make room on the disk or repair it; the peer tries again by itself");
    }

    static JsonObject repairs(RecentDiskReports.Summary reports) {
        JsonArray latest = new JsonArray();
        for (RecentDiskReports.Entry entry : reports.latest()) {
            DiskReport report = entry.report();
            latest.add(new JsonObject()
                    .put("at", entry.at().toString())
                    .put("kind", Slug.of(report.kind()))
                    .put("file", String.valueOf(report.file().getFileName()))
                    .put("words", report.text())
                    .put("remedy", report.remedy())
                    .put("ordinary", report.isOrdinary()));
        }
        return new JsonObject().put("count", reports.count()).put("latest", latest);
    }
}
