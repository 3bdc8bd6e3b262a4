package org.kindling.peer.lab.model;

import org.kindling.protocol.Check;

/**
 * Latency, jitter, loss and bandwidth of a simulated network.
 *
 * @param latencyMillisMin one way, between the nearest pair of peers
 * @param latencyMillisMax one way, between the farthest pair
 * @param jitter largest deviation of a message from the latency of its pair, as a share of that latency
 * @param loss share of packets lost; a loss delays a message and never drops it, because links are TCP
 * @param retransmitMillis delay of the first retransmission; it doubles with each further one (RFC 6298 §5.5)
 * @param bytesPerSecond upload bandwidth of one peer over all its links; 0 for no limit
 */
public record NetworkConditions(
        long latencyMillisMin,
        long latencyMillisMax,
        double jitter,
        double loss,
        long retransmitMillis,
        long bytesPerSecond) {
    public NetworkConditions {
        Check.argument(
                latencyMillisMin > 0 && latencyMillisMin <= latencyMillisMax,
                "latency range %s..%s ms is empty or not positive",
                latencyMillisMin,
                latencyMillisMax);
        Check.argument(jitter >= 0 && jitter < 1, "jitter %s is outside 0..1", jitter);
        Check.argument(loss >= 0 && loss < 1, "loss %s is outside 0..1", loss);
        Check.argument(retransmitMillis > 0, "retransmission delay %s ms is not positive", retransmitMillis);
        Check.argument(bytesPerSecond >= 0, "bandwidth %s is negative", bytesPerSecond);
    }

    /** Peers across a continent: 10 to 60 ms one way, one packet in a thousand lost. */
    public static NetworkConditions fair() {
        return new NetworkConditions(
                /* latencyMillisMin= */ 10,
                /* latencyMillisMax= */ 60,
                /* jitter= */ 0.1,
                /* loss= */ 0.001,
                /* retransmitMillis= */ 200,
                /* bytesPerSecond= */ 0);
    }

    public NetworkConditions withLoss(double other) {
        return new NetworkConditions(
                latencyMillisMin, latencyMillisMax, jitter, other, retransmitMillis, bytesPerSecond);
    }

    public NetworkConditions withBandwidth(long other) {
        return new NetworkConditions(latencyMillisMin, latencyMillisMax, jitter, loss, retransmitMillis, other);
    }
}
