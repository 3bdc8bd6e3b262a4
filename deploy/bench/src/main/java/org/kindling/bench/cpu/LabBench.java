package org.kindling.bench.cpu;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.kindling.bench.Rounding;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.Peer;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Target;

/**
 * Measures the lab: steps of simulated peers per second of wall-clock time, and heap bytes per peer.
 *
 * <p>The peers find each other through a tracker, mine and gossip. Heap is the used heap after the run less the used
 * heap before it, both after a full garbage collection.
 */
public final class LabBench {
    private static final String TRACKER = "http://tracker.lab";
    private static final long INTERVAL_MILLIS = 10_000;
    private static final int GROUPS = 250;

    private final int peers;
    private final Duration virtual;
    private final long seed;

    /** @param virtual how much virtual time is simulated */
    public LabBench(int peers, Duration virtual, long seed) {
        this.peers = peers;
        this.virtual = virtual;
        this.seed = seed;
    }

    /** The figures. */
    public record Result(
            int peers,
            long seed,
            long virtualSeconds,
            long height,
            long steps,
            double seconds,
            long stepsPerSecond,
            long bytesPerPeer,
            String fingerprint) {}

    public Result run() {
        long bytesBefore = heapBytes();
        Simulation simulation = new Simulation(seed, NetworkConditions.fair());
        simulation.addTracker(TRACKER);
        SplittableRandom keys = simulation.random().stream("keys");
        NetworkSpec spec = spec(keys);
        for (int i = 0; i < peers; i++) {
            simulation.start(simulation.add(plan(spec, keys, i), Peer::new));
        }
        long start = System.nanoTime();
        simulation.run(virtual);
        double seconds = (System.nanoTime() - start) / 1e9;
        long bytes = heapBytes() - bytesBefore;
        return new Result(
                peers,
                seed,
                virtual.toSeconds(),
                height(simulation),
                simulation.steps(),
                Rounding.hundredths(seconds),
                Math.round(simulation.steps() / seconds),
                bytes / peers,
                simulation.fingerprint());
    }

    private NetworkSpec spec(SplittableRandom keys) {
        Target genesis = Target.forExpectedHashes(peers * INTERVAL_MILLIS / 1_000.0);
        Address owner = Address.of(key(keys).publicKey());
        return new NetworkSpec(
                "bench",
                Simulation.ORIGIN.toEpochMilli(),
                "bench",
                1,
                new NetworkSpec.Rules.ProofOfWork(INTERVAL_MILLIS, genesis.bits(), 20 * INTERVAL_MILLIS),
                Amount.of(50),
                Amount.of(1),
                List.of(new NetworkSpec.Allocation(owner, Amount.of(1_000_000))));
    }

    private static PeerPlan plan(NetworkSpec spec, SplittableRandom keys, int index) {
        KeyPair key = key(keys);
        Endpoint endpoint = new Endpoint((11 + index / GROUPS) + "." + index % GROUPS + ".1.1", 7_000);
        Limits limits = Limits.standard().withMining(new Limits.Mining(1, 1_000, 1_000));
        return new PeerPlan(
                spec,
                key,
                limits,
                endpoint,
                true,
                List.of(TRACKER),
                List.of(),
                List.of(),
                true,
                Address.of(key.publicKey()));
    }

    private static KeyPair key(SplittableRandom random) {
        return KeyPair.fromSeed(Bytes.random(random, KeyPair.SEED_SIZE));
    }

    /**
     * Height of the longest chain. Called after the heap is measured, which keeps the simulation reachable until then.
     */
    private static long height(Simulation simulation) {
        long highest = 0;
        for (LabPeer peer : simulation.living()) {
            highest = Math.max(
                    highest,
                    peer.view().map(view -> view.head().height().value()).orElse(0L));
        }
        return highest;
    }

    private static long heapBytes() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
