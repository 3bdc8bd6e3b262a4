package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Check;

/**
 * The progress of a download as reported by the peer. Unverifiable.
 *
 * @param uploadedBytes since the peer started, or {@link #UNSAID}
 * @param downloadedBytes since the peer started, or {@link #UNSAID}
 * @param leftBytes missing bytes, 0 for a seeder, or {@link #UNSAID}
 */
public record SwarmProgress(long uploadedBytes, long downloadedBytes, long leftBytes) {
    /** The value of a number that is not reported; the highest unsigned number in a datagram. */
    public static final long UNSAID = -1;

    /**
     * The progress that Kindling peers report: always one byte left.
     *
     * <p>Rationale: a ledger is never complete, and many trackers do not return seeders to seeders, so that peers that
     * all reported to be seeders would never find each other.
     */
    public static final SwarmProgress NEVER_DONE = new SwarmProgress(0, 0, 1);

    public SwarmProgress {
        Check.argument(
                uploadedBytes >= UNSAID && downloadedBytes >= UNSAID && leftBytes >= UNSAID,
                "invalid progress %s, %s, %s",
                uploadedBytes,
                downloadedBytes,
                leftBytes);
    }

    /** Whether the download is complete. */
    public boolean isSeeder() {
        return leftBytes == 0;
    }
}
