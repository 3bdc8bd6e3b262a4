package org.kindling.peer.shell.net;

import java.util.function.Consumer;

/**
 * Resource limits of a peer's sockets.
 *
 * @param handshakeMillis time limit for a handshake
 * @param strangersMax inbound connections at once whose node key is not proven; one more closes the oldest
 * @param handshakeTasksMax computations of inbound handshakes that wait for a core; while there are so many, further
 *     connections are refused
 * @param acceptsPerSecond rate of inbound connections that are considered at all, with {@code acceptsBurst}
 * @param hostAcceptsPerSecond the same for one source address, checked first, so that one host does not lock out all
 *     others
 * @param hostsMax source addresses tracked; the least recently used one is replaced
 * @param sendQueueBytesMax data queued for one link; a link that exceeds it is closed
 * @param stallMillis how long queued data may wait without a byte being accepted
 * @param farewellMillis how long closing a link waits for queued data to be sent
 * @param annexMax HTTP connections relayed at once to a server on this machine; one more is refused
 */
public record NetLimits(
        long handshakeMillis,
        int strangersMax,
        int handshakeTasksMax,
        int acceptsPerSecond,
        int acceptsBurst,
        int hostAcceptsPerSecond,
        int hostAcceptsBurst,
        int hostsMax,
        long sendQueueBytesMax,
        long stallMillis,
        long farewellMillis,
        int annexMax) {
    /** With the standard {@code handshakeTasksMax}. */
    public NetLimits(
            long handshakeMillis,
            int strangersMax,
            int acceptsPerSecond,
            int acceptsBurst,
            int hostAcceptsPerSecond,
            int hostAcceptsBurst,
            int hostsMax,
            long sendQueueBytesMax,
            long stallMillis,
            long farewellMillis,
            int annexMax) {
        this(
                handshakeMillis,
                strangersMax,
                standard().handshakeTasksMax(),
                acceptsPerSecond,
                acceptsBurst,
                hostAcceptsPerSecond,
                hostAcceptsBurst,
                hostsMax,
                sendQueueBytesMax,
                stallMillis,
                farewellMillis,
                annexMax);
    }

    public static NetLimits standard() {
        return new NetLimits(
                /* handshakeMillis= */ 10_000,
                /* strangersMax= */ 128,
                /* handshakeTasksMax= */ 32,
                /* acceptsPerSecond= */ 400,
                /* acceptsBurst= */ 400,
                /* hostAcceptsPerSecond= */ 5,
                /* hostAcceptsBurst= */ 20,
                /* hostsMax= */ 4_096,
                /* sendQueueBytesMax= */ 9L << 20,
                /* stallMillis= */ 20_000,
                /* farewellMillis= */ 3_000,
                /* annexMax= */ 64);
    }

    /** A copy with some limits changed. */
    public NetLimits with(Consumer<Changes> change) {
        Changes to = new Changes();
        change.accept(to);
        return new NetLimits(
                to.handshakeMillis,
                to.strangersMax,
                to.handshakeTasksMax,
                to.acceptsPerSecond,
                to.acceptsBurst,
                to.hostAcceptsPerSecond,
                to.hostAcceptsBurst,
                to.hostsMax,
                to.sendQueueBytesMax,
                to.stallMillis,
                to.farewellMillis,
                to.annexMax);
    }

    /** The components by name; each starts with the value of this record. */
    public final class Changes {
        public long handshakeMillis = NetLimits.this.handshakeMillis;
        public int strangersMax = NetLimits.this.strangersMax;
        public int handshakeTasksMax = NetLimits.this.handshakeTasksMax;
        public int acceptsPerSecond = NetLimits.this.acceptsPerSecond;
        public int acceptsBurst = NetLimits.this.acceptsBurst;
        public int hostAcceptsPerSecond = NetLimits.this.hostAcceptsPerSecond;
        public int hostAcceptsBurst = NetLimits.this.hostAcceptsBurst;
        public int hostsMax = NetLimits.this.hostsMax;
        public long sendQueueBytesMax = NetLimits.this.sendQueueBytesMax;
        public long stallMillis = NetLimits.this.stallMillis;
        public long farewellMillis = NetLimits.this.farewellMillis;
        public int annexMax = NetLimits.this.annexMax;
    }
}
