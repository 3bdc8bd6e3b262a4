package org.kindling.peer.lab.compare;

/**
 * Measures the times in which no block became final on any peer or server of a network. Times are seconds since the
 * start of the run. Thread-safe.
 */
public final class FinalityGaps {
    private long finalHeight;
    private double lastSecond;
    private double longestSeconds;

    /** A peer has this final height now. */
    public synchronized void reached(long height, double second) {
        if (height > finalHeight) {
            finalHeight = height;
            longestSeconds = longestSeconds(second);
            lastSecond = Math.max(lastSecond, second);
        }
    }

    /** Time since the last block became final. */
    public synchronized double presentSeconds(double second) {
        return Math.max(0, second - lastSecond);
    }

    /** The longest gap so far, the present one included. */
    public synchronized double longestSeconds(double second) {
        return Math.max(longestSeconds, presentSeconds(second));
    }
}
