package org.kindling.api.status;

import java.time.Instant;
import java.util.List;

/**
 * What was discarded, truncated, rebuilt or not written in the data directory since the start of the peer.
 *
 * @param count of all reports, repeated ones included
 * @param latest newest first
 */
public record RepairLog(long count, List<Entry> latest) {
    /**
     * One report.
     *
     * @param kind such as {@code tail-cut}
     * @param ordinary whether this is normal, such as an index that is rebuilt after a crash
     */
    public record Entry(Instant at, String kind, String file, String words, String remedy, boolean ordinary) {}
}
