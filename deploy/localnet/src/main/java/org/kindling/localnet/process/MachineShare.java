package org.kindling.localnet.process;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.DoubleAdder;
import org.kindling.peer.boundary.Limits;

/**
 * Settings for a network whose peers all run on this machine, so that the machine can sustain it.
 *
 * @param freeCores CPU time available to this process, in cores
 */
public record MachineShare(int peers, double freeCores) {
    /**
     * CPU time of a peer per slot, times ten. Rationale: nine tenths of the machine remain for links, payments and
     * other programs.
     */
    private static final long MILLIS_PER_PEER = 40;

    private static final long STEP_MILLIS = 500;
    private static final long MEASURED_NANOS = Duration.ofMillis(200).toNanos();
    private static final double CORES_MIN = 0.25;

    /**
     * Outbound links per peer in a network with more than 16 peers; smaller ones are a full mesh. Rationale: each link
     * costs two TLS handshakes on this machine.
     */
    private static final int LINKS_OF_EACH = 8;

    private static final int FULL_MESH_PEERS = 16;
    /** Timeout of a dial. Rationale: a dial that times out on a busy machine is repeated and adds load. */
    private static final long CALL_MILLIS = 30_000;

    /** Spins on all cores for 200 ms and measures how much CPU time the process gets. */
    public static MachineShare measure(int peers) {
        int cores = Runtime.getRuntime().availableProcessors();
        DoubleAdder share = new DoubleAdder();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < cores; i++) {
            Thread thread = new Thread(() -> share.add(shareOfOne()), "measure-" + i);
            thread.start();
            threads.add(thread);
        }
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new MachineShare(peers, Math.max(CORES_MIN, share.sum()));
    }

    /** CPU time of this thread as a share of one core, from 0 to 1. */
    private static double shareOfOne() {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        if (!clock.isCurrentThreadCpuTimeSupported()) {
            return 1;
        }
        long start = System.nanoTime();
        long cpuNanos = clock.getCurrentThreadCpuTime();
        while (System.nanoTime() - start < MEASURED_NANOS) {
            Thread.onSpinWait();
        }
        return (double) (clock.getCurrentThreadCpuTime() - cpuNanos) / (System.nanoTime() - start);
    }

    /** 40 ms per peer and free core, rounded up to half a second, and at least {@code leastMillis}. */
    public long slotMillis(long leastMillis) {
        long needed = (long) Math.ceil(peers * MILLIS_PER_PEER / freeCores);
        return Math.max(leastMillis, (needed + STEP_MILLIS - 1) / STEP_MILLIS * STEP_MILLIS);
    }

    /** Limits for each peer of the network. */
    public static Limits limits(int peers) {
        Limits standard = Limits.standard();
        return peers <= FULL_MESH_PEERS
                ? standard
                : standard.withLinks(standard.links().withOutboundMax(LINKS_OF_EACH))
                        .withDiscovery(standard.discovery().calling(CALL_MILLIS, LINKS_OF_EACH));
    }
}
