package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Check;

/**
 * The size of a swarm. Each number is at least 0, or {@link #UNSAID}.
 *
 * @param complete seeders
 * @param incomplete all other peers
 * @param downloaded the number of completed downloads reported so far
 */
public record SwarmCounts(int complete, int incomplete, int downloaded) {
    /** The value of a number that the tracker does not report. */
    public static final int UNSAID = -1;

    public SwarmCounts {
        Check.argument(
                complete >= UNSAID && incomplete >= UNSAID && downloaded >= UNSAID,
                "invalid swarm size %s, %s, %s",
                complete,
                incomplete,
                downloaded);
    }

    /** Normalises a number from a tracker: negative ones become {@link #UNSAID}, too large ones the maximum. */
    static int said(long count) {
        return count < 0 ? UNSAID : (int) Math.min(count, Integer.MAX_VALUE);
    }
}
