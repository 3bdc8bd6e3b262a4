package org.kindling.bench.tracker;

import java.util.Arrays;

/** Counts the outcomes of requests, and response times in microseconds up to one second. Used by one thread. */
final class LoadTally {
    private static final int MICROS_MAX = 1_000_000;

    private final int[] micros = new int[MICROS_MAX + 1];
    private int answered;
    private int refused;
    private int lost;
    private long answerBytes;

    /** @param bytes length of the response without the HTTP head */
    void answered(long tookNanos, int bytes) {
        answered++;
        answerBytes += bytes;
        micros[(int) Math.min(Math.max(tookNanos, 0) / 1_000, MICROS_MAX)]++;
    }

    /** The tracker answered with a refusal. */
    void refused() {
        refused++;
    }

    /** No answer within the time limit, or the connection broke. */
    void lost() {
        lost++;
    }

    int answers() {
        return answered;
    }

    int refusals() {
        return refused;
    }

    int losses() {
        return lost;
    }

    /** Average bytes per answer; 0 without answers. */
    double answerBytes() {
        return answered == 0 ? 0 : (double) answerBytes / answered;
    }

    /** The response time in microseconds that this share of the answers did not exceed; 0 without answers. */
    int microsAt(double share) {
        long left = (long) Math.ceil(share * answered);
        for (int i = 0; i < micros.length; i++) {
            left -= micros[i];
            if (left <= 0) {
                return i;
            }
        }
        return MICROS_MAX;
    }

    void clear() {
        answered = 0;
        refused = 0;
        lost = 0;
        answerBytes = 0;
        Arrays.fill(micros, 0);
    }
}
