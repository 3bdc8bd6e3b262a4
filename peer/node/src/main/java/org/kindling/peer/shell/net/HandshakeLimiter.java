package org.kindling.peer.shell.net;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.TokenBucket;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.front.Rate;
import org.kindling.tracker.front.TokenBuckets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds inbound connections whose node key is not proven yet. Not thread-safe.
 *
 * <p>When the set is full, the oldest connection is closed. Rationale: an honest handshake takes a moment, so an old
 * entry is unlikely to be one; refusing the newest instead would let a few silent sockets lock out all others.
 *
 * <p>While the processor is behind with handshakes, new connections are refused instead. Rationale: if they replaced
 * older ones, no handshake would ever end.
 *
 * <p>Each source address has its own token bucket, checked before the common one. Rationale: otherwise one host that
 * connects all the time would use up the tokens of all others.
 *
 * <p>Refusals are counted, and logged at most once a second: other programs connect to every open port.
 */
final class HandshakeLimiter {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakeLimiter.class);
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NetLimits limits;
    private final IntSupplier openTasks;
    private final TokenBuckets hosts;
    private final TokenBucket all;
    private final ArrayDeque<Channel> pending = new ArrayDeque<>();
    private long loggedNanos;
    private final AtomicLong refused = new AtomicLong();

    /** @param openTasks the number of computations of these handshakes that are not done yet */
    HandshakeLimiter(NetLimits limits, IntSupplier openTasks, long nowNanos) {
        this.limits = limits;
        this.openTasks = openTasks;
        this.hosts = new TokenBuckets(
                new Rate(limits.hostAcceptsPerSecond(), limits.hostAcceptsBurst(), limits.hostsMax(), false));
        this.all = new TokenBucket(limits.acceptsPerSecond(), limits.acceptsBurst(), millis(nowNanos));
        this.loggedNanos = nowNanos - SECOND_NANOS;
    }

    /** Whether this connection may start its handshake; if not, it is closed. */
    boolean admits(Channel caller, long nowNanos) {
        long nowMillis = millis(nowNanos);
        if (caller.remoteAddress() instanceof InetSocketAddress from
                && !hosts.admits(new SeenHost(Bytes.wrap(from.getAddress().getAddress())), nowMillis)) {
            refuse(caller, "this address connects too often", nowNanos);
            return false;
        }
        if (openTasks.getAsInt() >= limits.handshakeTasksMax()) {
            refuse(caller, "earlier handshakes wait for the processor", nowNanos);
            return false;
        }
        if (!all.take(1, nowMillis)) {
            refuse(caller, "too many connections a second", nowNanos);
            return false;
        }
        if (pending.size() >= limits.strangersMax()) {
            Connections.on(pending.remove());
        }
        pending.add(caller);
        return true;
    }

    /** Stops counting a connection: its handshake is over, or it is closed. */
    void leave(Channel caller) {
        pending.remove(caller);
    }

    void refuse(Channel caller, String reason, long nowNanos) {
        leave(caller);
        Connections.on(caller);
        long count = refused.incrementAndGet();
        if (nowNanos - loggedNanos >= SECOND_NANOS) {
            loggedNanos = nowNanos;
            LOG.debug("refused-stranger remote={} reason=\"{}\" total={}", caller.remoteAddress(), reason, count);
        }
    }

    private static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    int pending() {
        return pending.size();
    }

    /** Any thread. */
    long refused() {
        return refused.get();
    }
}
