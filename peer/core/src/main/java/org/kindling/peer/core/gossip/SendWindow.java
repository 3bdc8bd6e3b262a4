package org.kindling.peer.core.gossip;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.kindling.protocol.message.Message;

/**
 * Limits the bytes of transactions that are on their way over one link, so that blocks and votes do not wait behind
 * them in the buffers of sockets and routers (decision 20).
 *
 * <p>A ping follows the transactions, and its pong acknowledges them. As in LEDBAT (RFC 6817), the window grows while
 * pongs come about as fast as on an idle link, and shrinks when they are late.
 */
final class SendWindow {
    static final int BYTES_AT_START = 32 * 1024;
    static final int BYTES_MIN = 8 * 1024;
    static final int BYTES_MAX = 2 * 1024 * 1024;
    /** The time that a round trip may spend in queues. */
    static final long DELAY_MILLIS_MAX = 200;

    static final long REPEAT_MILLIS = 2_000;
    private static final double REDUCTION = 0.75;

    /** @param bytes sent before this ping, which is also its nonce */
    private record Probe(long bytes, long sentMillis) {}

    /** Without a pong yet, the oldest first; few, because half a window lies between two. */
    private final Deque<Probe> probes = new ArrayDeque<>();

    private long windowBytes = BYTES_AT_START;
    private long sentBytes;
    private long probedBytes;
    private long acknowledgedBytes;
    private long lastPingMillis;
    private long idleMillis = Long.MAX_VALUE;
    private long roundTripMillis;
    private boolean wasFull;

    /** Whether one more transaction of any size may be sent. */
    boolean isOpen() {
        return sentBytes - acknowledgedBytes < windowBytes;
    }

    void sent(int bytes) {
        sentBytes += bytes;
        wasFull |= !isOpen();
    }

    /** About how long this many more bytes take, at one window for each round trip. */
    long millisFor(long bytes, long nowMillis) {
        long waitedMillis = probes.isEmpty() ? 0 : nowMillis - probes.getFirst().sentMillis();
        return bytes * Math.max(roundTripMillis, waitedMillis) / windowBytes;
    }

    /** The ping to send now: after half a window, and again while the window is closed, as a pong may be lost. */
    Optional<Message.Ping> ping(long nowMillis) {
        if (sentBytes - probedBytes >= windowBytes / 2) {
            probedBytes = sentBytes;
            probes.addLast(new Probe(sentBytes, nowMillis));
        } else if (isOpen() || nowMillis - lastPingMillis < REPEAT_MILLIS) {
            return Optional.empty();
        }
        lastPingMillis = nowMillis;
        return Optional.of(new Message.Ping(probedBytes));
    }

    /**
     * Acknowledges what was sent before the ping with this nonce; other pongs are ignored.
     *
     * @param shortestMillis the shortest round trip of other pings on this link
     */
    void pong(long nonce, long shortestMillis, long nowMillis) {
        Optional<Probe> answered =
                probes.stream().filter(probe -> probe.bytes() == nonce).findFirst();
        if (answered.isEmpty()) {
            return;
        }
        probes.removeIf(probe -> probe.bytes() <= nonce);
        roundTripMillis = nowMillis - answered.get().sentMillis();
        idleMillis = Math.min(idleMillis, Math.min(shortestMillis, roundTripMillis));
        double load = (double) (roundTripMillis - idleMillis) / DELAY_MILLIS_MAX;
        if (load > 1) {
            windowBytes = Math.max(BYTES_MIN, Math.round(REDUCTION * windowBytes));
        } else if (wasFull) {
            long provenBytes = Math.min(windowBytes, nonce - acknowledgedBytes);
            windowBytes = Math.min(BYTES_MAX, windowBytes + Math.round((1 - load) * provenBytes));
        }
        acknowledgedBytes = nonce;
        wasFull = !isOpen();
    }
}
