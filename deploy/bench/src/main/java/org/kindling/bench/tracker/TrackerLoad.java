package org.kindling.bench.tracker;

import java.io.IOException;

/**
 * A load generator: keeps a fixed number of requests to one tracker under way and sends the next one as soon as an
 * answer arrives.
 */
interface TrackerLoad {
    /** Requests under way. */
    int AT_ONCE = 32;

    /** A request without an answer for this long counts as lost. */
    long TIMEOUT_NANOS = 2_000_000_000L;

    /** Sends requests until this time of {@link System#nanoTime}. */
    void run(long endNanos, LoadTally tally) throws IOException;
}
