package org.kindling.tracker;

import org.kindling.tracker.cluster.ClusterLimits;
import org.kindling.tracker.directory.BareLimits;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.signalling.SignallingLimits;
import org.kindling.tracker.front.Rate;
import org.kindling.tracker.http.HttpLimits;
import org.kindling.tracker.udp.UdpLimits;

/**
 * Lowers the limits of a tracker by one factor, until its tables fit into a heap when all of them are full.
 *
 * <p>Rationale for fixed shares: BitTorrent clients then never take the room of Kindling's peers.
 */
public final class TrackerMemory {
    /** The old generation of the serial collector, less room for an array that grows. */
    private static final double LIVE_SHARE = 0.65;

    private static final long IDLE_BYTES = 12L << 20;
    private static final long HAZELCAST_BYTES = 24L << 20;
    private static final double FACTOR_MIN = 0.005;

    /** With a swarm and a subnet of its own, and its part of the empty swarms. */
    private static final long CLIENT_BYTES = 280;

    private static final long LEASE_BYTES = 2_048;
    private static final long NETWORK_BYTES = 1_024;
    private static final long CONNECTION_BYTES = 24 * 1_024;
    private static final long CHANNEL_BYTES = 8 * 1_024;

    /** A token bucket, the result of a dial-back, or an update that waits for the replicas. */
    private static final long ENTRY_BYTES = 256;

    /** The writer's copy, Hazelcast's entry and backup, and what a member that has left leaves behind. */
    private static final long BATCH_COPIES = 4;

    private static final int BATCH_BYTES_MIN = 2_048;

    /** Enough for peers that start together, and twice what one address may have. */
    private static final int CONNECTIONS_MIN = 128;

    private final double factor;

    private TrackerMemory(double factor) {
        this.factor = factor;
    }

    /** @param heapBytes the heap that this tracker may use; no limit is raised */
    public static TrackerOptions fit(TrackerOptions options, long heapBytes) {
        long fixedBytes = IDLE_BYTES + (options.cluster().isAlone() ? 0 : HAZELCAST_BYTES);
        double factor = (LIVE_SHARE * heapBytes - fixedBytes) / bytesWhenFull(options);
        if (factor >= 1) {
            return options;
        }
        TrackerMemory memory = new TrackerMemory(Math.max(FACTOR_MIN, factor));
        return options.with(memory.scaled(options.directoryLimits()))
                .with(memory.scaled(options.httpLimits()))
                .with(memory.scaled(options.udpLimits()))
                .with(options.cluster().with(memory.scaled(options.cluster().limits())));
    }

    private static long bytesWhenFull(TrackerOptions options) {
        DirectoryLimits directory = options.directoryLimits();
        HttpLimits http = options.httpLimits();
        ClusterLimits cluster = options.cluster().limits();
        long entries = (long) http.rate().hostsMax()
                + http.swarmRate().hostsMax()
                + http.probes().rememberedMax()
                + options.udpLimits().strangers().hostsMax()
                + options.udpLimits().callers().hostsMax();
        long batches = BATCH_COPIES * (cluster.signedBatchesMax() + cluster.bareBatchesMax()) + cluster.queuedMax();
        long replicaBytes = batches * cluster.batchBytesMax()
                + LEASE_BYTES * cluster.signedWaitingMax()
                + ENTRY_BYTES * cluster.bareWaitingMax();
        return CLIENT_BYTES * directory.bare().peersMax()
                + LEASE_BYTES * directory.leasesMax()
                + NETWORK_BYTES * directory.networksMax()
                + CONNECTION_BYTES * http.connections().total()
                + CHANNEL_BYTES * http.signalling().channelsMax()
                + ENTRY_BYTES * entries
                + (options.cluster().isAlone() ? 0 : replicaBytes);
    }

    private DirectoryLimits scaled(DirectoryLimits limits) {
        BareLimits bare = limits.bare();
        return limits.with(to -> {
            to.networksMax = scaled(to.networksMax);
            to.leasesMax = scaled(to.leasesMax);
            to.bare = new BareLimits(
                    bare.rhythm(),
                    bare.swarms(),
                    scaled(bare.peersMax()),
                    bare.peersPerHostMax(),
                    bare.peersPerNeighbourhoodMax(),
                    bare.namedMax(),
                    bare.namedUsual());
        });
    }

    private HttpLimits scaled(HttpLimits limits) {
        int perHost = limits.connections().perHost();
        HttpLimits.Probes probes = limits.probes();
        SignallingLimits signalling = limits.signalling();
        return new HttpLimits(
                limits.requests(),
                new HttpLimits.Connections(
                        scaled(limits.connections().total(), Math.max(CONNECTIONS_MIN, perHost)), perHost),
                scaled(limits.rate()),
                scaled(limits.swarmRate()),
                new HttpLimits.Probes(
                        probes.atOnceMax(),
                        probes.patienceMillis(),
                        probes.againMillis(),
                        scaled(probes.rememberedMax(), probes.atOnceMax())),
                limits.verificationsMax(),
                signalling.withChannels(
                        scaled(signalling.channelsMax(), CONNECTIONS_MIN),
                        signalling.channelsPerHostMax(),
                        scaled(signalling.channelsPerNetworkMax(), CONNECTIONS_MIN / 2)));
    }

    private UdpLimits scaled(UdpLimits limits) {
        return new UdpLimits(
                scaled(limits.strangers()), scaled(limits.callers()), limits.epochMillis(), limits.replyBytesMax());
    }

    private Rate scaled(Rate rate) {
        return new Rate(rate.perSecond(), rate.burst(), scaled(rate.hostsMax()), rate.isForLoopbackToo());
    }

    /** Batches get smaller before they get fewer. Rationale: each second needs one, however few updates it has. */
    private ClusterLimits scaled(ClusterLimits limits) {
        int batchBytes = scaled(limits.batchBytesMax(), BATCH_BYTES_MIN);
        TrackerMemory batches = new TrackerMemory(factor * limits.batchBytesMax() / batchBytes);
        return new ClusterLimits(
                scaled(limits.signedWaitingMax()),
                scaled(limits.bareWaitingMax()),
                batchBytes,
                batches.scaled(limits.signedBatchesMax()),
                batches.scaled(limits.bareBatchesMax()),
                limits.signedSeconds(),
                limits.bareSeconds(),
                batches.scaled(limits.queuedMax()),
                limits.onTheWayMax());
    }

    private int scaled(int limit) {
        return scaled(limit, 1);
    }

    private int scaled(int limit, int least) {
        return Math.min(limit, Math.max(least, (int) Math.ceil(limit * factor)));
    }
}
