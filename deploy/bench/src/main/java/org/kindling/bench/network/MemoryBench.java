package org.kindling.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.bench.Jvm;
import org.kindling.bench.ServerUse;
import org.kindling.localnet.DistinctMessages;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.StartFailed;
import org.kindling.localnet.process.Stopper;

/**
 * Measures the resident memory of a peer process, idle and while it receives as many payments as it accepts. The limit
 * is the memory of a JVM that does nothing.
 */
public final class MemoryBench {
    private static final Duration SLOT = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 500;
    private static final int ACCOUNTS = 200;
    private static final long MIB = 1 << 20;

    private final Plan plan;
    private final Path directory;
    private final Consumer<String> progress;
    private final Stopper stopper = new Stopper();

    /**
     * @param idle time after the start until the idle memory is read
     * @param transactions payments of the load
     */
    public record Plan(int peers, Duration idle, int transactions) {}

    /** @param directory directory for the data of all peers; not deleted */
    public MemoryBench(Plan plan, Path directory, Consumer<String> progress) {
        this.plan = plan;
        this.directory = directory;
        this.progress = new DistinctMessages(progress);
    }

    /** The figures. */
    public record Result(
            int peers, int transactions, long emptyJvmMiB, long idleMiB, long idleWithoutFilesMiB, long underLoadMiB) {}

    public Result run() {
        return BenchNetwork.measure(
                LocalNetwork.builder(directory)
                        .peers(plan.peers())
                        .accounts(ACCOUNTS)
                        .slot(SLOT),
                progress,
                this::measure);
    }

    private Result measure(LocalNetwork network) {
        progress.accept("waiting " + plan.idle().toSeconds() + " s without load");
        stopper.pause(plan.idle().toMillis());
        long idle = largest(network, ServerUse::residentBytes);
        long idleOwn = largest(network, ServerUse::ownBytes);
        long busy = 0;
        try (PaymentLoad payments = new PaymentLoad(network, ACCOUNTS, Optional.empty(), attempt -> {})) {
            payments.signInAdvance(plan.transactions());
            progress.accept("sending " + plan.transactions() + " payments");
            payments.start(PaymentLoad.Pace.toAll(network, 0), 1);
            do {
                payments.requireNoRefusal();
                stopper.pause(POLL_MILLIS);
                busy = Math.max(busy, largest(network, ServerUse::residentBytes));
            } while (payments.accepted() < plan.transactions());
        }
        return new Result(plan.peers(), plan.transactions(), emptyJvm() / MIB, idle / MIB, idleOwn / MIB, busy / MIB);
    }

    /** One figure of a process. */
    private interface Figure {
        long of(ServerUse use) throws IOException;
    }

    private long largest(LocalNetwork network, Figure figure) {
        long largest = 0;
        for (int peer = 0; peer < plan.peers(); peer++) {
            largest = Math.max(largest, memory(network.peer(peer).process(), figure));
        }
        return largest;
    }

    private static long memory(ProcessHandle process, Figure figure) {
        try {
            return figure.of(new ServerUse(process));
        } catch (IOException e) {
            throw new StartFailed("the memory of a peer cannot be read: " + e.getMessage(), e);
        }
    }

    private long emptyJvm() {
        try {
            Process nothing = Jvm.empty().start();
            try {
                stopper.pause(2 * POLL_MILLIS);
                return memory(nothing.toHandle(), ServerUse::residentBytes);
            } finally {
                nothing.destroyForcibly();
            }
        } catch (IOException e) {
            throw new StartFailed("cannot start a JVM: " + e.getMessage(), e);
        }
    }
}
