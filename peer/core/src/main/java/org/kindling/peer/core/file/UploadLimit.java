package org.kindling.peer.core.file;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.file.Content;

/**
 * Lets the slices for all partners wait in one queue, so that they leave at the rate that the operator allows. To the
 * {@link RequestWindow} of a partner this looks like a slow line.
 */
final class UploadLimit {

    /** Well below the timeout of {@link Downloads}. */
    private static final long WAIT_SECONDS_MAX = 10;

    /** Covers a timer that is late. */
    private static final double BURST_SECONDS = 0.05;

    private final Deque<Waiting> queue = new ArrayDeque<>();

    /** Null without a limit. */
    private @Nullable TokenBucket bucket;

    private long bytesPerSecond;
    private long waitingBytes;

    private static final class Waiting {
        final Partner partner;
        final Runnable send;
        int bytes;

        Waiting(Partner partner, int bytes, Runnable send) {
            this.partner = partner;
            this.bytes = bytes;
            this.send = send;
        }
    }

    /** @param rate in bytes a second; 0 for no limit */
    void configure(long rate, long nowMillis) {
        bytesPerSecond = rate;
        double burst = Math.max(2.0 * Content.BLOCK_BYTES, rate * BURST_SECONDS);
        bucket = rate == 0 ? null : new TokenBucket((double) rate, burst, nowMillis);
    }

    boolean isIdle() {
        return queue.isEmpty();
    }

    boolean isFull() {
        return bucket != null && waitingBytes / WAIT_SECONDS_MAX > bytesPerSecond;
    }

    /** Sends at once without a limit, and never if the partner is lost before its turn. */
    void add(Partner partner, int bytes, Runnable send) {
        if (bucket == null) {
            send.run();
        } else {
            queue.add(new Waiting(partner, bytes, send));
            waitingBytes += bytes;
        }
    }

    /** A slice takes its tokens block by block, because it may be larger than the bucket. */
    void wake(long nowMillis) {
        while (!queue.isEmpty()) {
            Waiting first = queue.getFirst();
            int part = Math.min(first.bytes, Content.BLOCK_BYTES);
            if (!first.partner.isLost && bucket != null && !bucket.take(part, nowMillis)) {
                return;
            }
            first.bytes -= part;
            waitingBytes -= part;
            if (first.bytes == 0) {
                queue.removeFirst();
                if (!first.partner.isLost) {
                    first.send.run();
                }
            }
        }
    }

    long nextDeadlineMillis(long nowMillis) {
        return queue.isEmpty()
                ? Long.MAX_VALUE
                : nowMillis + 1 + (bucket == null ? 0 : 1_000L * Content.BLOCK_BYTES / bytesPerSecond);
    }
}
