package org.kindling.peer.core.file;

import org.kindling.protocol.file.Content;

/**
 * Limits the bytes of files that are requested from one link, so that votes and blocks find short queues on the way.
 *
 * <p>As in LEDBAT (RFC 6817), it grows while answers come about as fast as the fastest ones, and shrinks when they are
 * late. Below one block it becomes a pause between requests. Rationale: many receivers may share one slow uplink.
 */
final class RequestWindow {

    static final int BYTES_MAX = 4 << 20;

    /** The time that a slice may spend in queues. */
    private static final long DELAY_MILLIS_MAX = 75;

    /** A queue delays every answer. A busy processor or a wireless link delays some, whatever the window. */
    private static final int LATE_ANSWERS = 3;

    /** One block takes so long at 0.4 Mbit/s; a longer excess over a ping is a queue. */
    private static final long BLOCK_MILLIS_MAX = 300;

    /** In a round trip: two segments, as in RFC 6817. */
    private static final int BYTES_MIN = 3_000;

    private static final long PAUSE_MILLIS_MAX = 3_000;
    private static final long MEMORY_MILLIS = 300_000;
    /** A link that answers within this time loses nothing while a part of its window waits. */
    private static final long NEAR_MILLIS = 10;

    private static final int SLICES = 4;
    private static final double REDUCTION = 0.6;

    /** Short answers and blocks take different times on a slow line. */
    private final Shortest ofShort = new Shortest();

    private final Shortest ofBlocks = new Shortest();
    private double windowBytes = Content.BLOCK_BYTES;
    private long openBytes;
    private long pauseEndMillis;
    private long reducedMillis;
    private long answeredMillis;
    private int lateInARow;
    private boolean isNear;

    /** The shortest time of the last five to ten minutes. */
    private static final class Shortest {
        private long earlier = Long.MAX_VALUE;
        private long recent = Long.MAX_VALUE;
        private long turnMillis;

        long add(long millis, long nowMillis) {
            if (nowMillis >= turnMillis) {
                earlier = recent;
                recent = Long.MAX_VALUE;
                turnMillis = nowMillis + MEMORY_MILLIS;
            }
            recent = Math.min(recent, millis);
            return Math.min(earlier, recent);
        }
    }

    /** The level of the largest slice to request. */
    int level() {
        int blocks = Math.max(1, (int) windowBytes / (SLICES * Content.BLOCK_BYTES));
        return Math.min(Content.PIECE_LEVEL, Integer.SIZE - 1 - Integer.numberOfLeadingZeros(blocks));
    }

    boolean hasRoom() {
        return openBytes == 0 || openBytes + (Content.BLOCK_BYTES << level()) <= windowBytes;
    }

    /** On a near and fast link, so many bytes are requested together, in one write; otherwise 0. */
    int burstBytes() {
        return isNear && level() == Content.PIECE_LEVEL ? (int) windowBytes / 2 : 0;
    }

    boolean hasRoomForBurst() {
        return openBytes + burstBytes() <= windowBytes;
    }

    /** Nothing is requested before this time. */
    long pauseEndMillis() {
        return pauseEndMillis;
    }

    void pauseUntil(long millis) {
        pauseEndMillis = Math.max(pauseEndMillis, millis);
    }

    void requested(int bytes, long nowMillis) {
        if (openBytes == 0 && nowMillis - answeredMillis > 2 * PAUSE_MILLIS_MAX) {
            windowBytes = Content.BLOCK_BYTES;
        }
        openBytes += bytes;
    }

    /** A request is refused or given up. */
    void ended(int bytes) {
        openBytes -= bytes;
    }

    /** @param pingMillis the shortest round trip of a ping on this link */
    void answered(int bytes, long requestedMillis, long pingMillis, long nowMillis) {
        boolean wasUsed = 2.0 * openBytes >= windowBytes || !hasRoom();
        ended(bytes);
        answeredMillis = nowMillis;
        long tookMillis = nowMillis - requestedMillis;
        long idleMillis = (bytes < Content.BLOCK_BYTES / 2 ? ofShort : ofBlocks).add(tookMillis, nowMillis);
        idleMillis = idleMillis - BLOCK_MILLIS_MAX > pingMillis ? pingMillis + BLOCK_MILLIS_MAX : idleMillis;
        isNear = idleMillis <= NEAR_MILLIS;
        double load = (double) (tookMillis - idleMillis) / DELAY_MILLIS_MAX;
        lateInARow = load > 1 ? Math.min(LATE_ANSWERS, lateInARow + 1) : 0;
        if (load <= 1 && wasUsed) {
            windowBytes = Math.min(BYTES_MAX, windowBytes + (1 - load) * Math.min(bytes, windowBytes) / 2);
        } else if (lateInARow == LATE_ANSWERS && requestedMillis >= reducedMillis) {
            windowBytes = Math.max(BYTES_MIN, REDUCTION * windowBytes);
            reducedMillis = nowMillis;
        }
        if (bytes > windowBytes && windowBytes < Content.BLOCK_BYTES) {
            pauseUntil(nowMillis + Math.min(PAUSE_MILLIS_MAX, Math.round(tookMillis * (bytes / windowBytes - 1))));
        }
    }
}
