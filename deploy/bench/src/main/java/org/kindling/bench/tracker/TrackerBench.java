package org.kindling.bench.tracker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.kindling.bench.ServerUse;
import org.kindling.files.FileAccess;
import org.kindling.peer.lab.scenario.measure.Distribution;

/**
 * Measures trackers: answers per second of CPU time, response times, and memory per registered peer.
 *
 * <p>One thread generates the load, with {@value TrackerLoad#AT_ONCE} requests under way; on a machine with two cores
 * the tracker has the other one. Each round measures every tracker once, one after another, so that other load on the
 * machine affects all of them.
 */
public final class TrackerBench {
    /** Fifty per swarm, which is as many as one answer holds. */
    public static final int PEERS_ASKING = 50 * AnnounceLoad.SWARMS;

    /** The most peers that Kindling's tracker remembers. */
    public static final int REGISTERED_MAX = 1_000_000;

    private static final Duration REGISTERING_MAX = Duration.ofMinutes(10);
    private static final int WARM_UPS_MAX = 4;
    private static final int REPEATS_MAX = 50;
    private static final long PAUSE_MILLIS = 1_000;

    private final Plan plan;
    private final Consumer<String> progress;
    private final AnnounceLoad announceLoad = new AnnounceLoad();
    private final Map<String, TrackerFigures> resultsByName = new LinkedHashMap<>();

    /**
     * Size of the benchmark.
     *
     * @param rounds that are measured; the median of them is reported
     * @param length duration of each load, and of the warm-up before it
     * @param asking peers that announce, all registered before
     * @param peers registered at most to measure memory; a tenth of them is measured first. 0 skips this
     */
    public record Plan(int rounds, Duration length, int asking, int peers) {}

    /** @param progress receives progress messages */
    public TrackerBench(Plan plan, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /**
     * Writes the whitelist of the announced swarms, readable by every user, for trackers that serve only listed swarms.
     */
    public static void writeWhitelist(Path directory) throws IOException {
        Path file = Files.write(directory.resolve(TrackerSubject.WHITELIST), new AnnounceLoad().whitelist());
        FileAccess.set(file, "rw-r--r--");
        FileAccess.set(directory, "rwxr-xr-x");
    }

    /** @param trackers by the name of the tracker, then of the load or {@code memory}, then of the figure */
    public record Result(
            int cores,
            int rounds,
            int requestsAtOnce,
            int peersWanted,
            Map<String, Map<String, Map<String, Spread>>> trackers) {}

    /** One figure over all rounds. */
    public record Spread(double median, double min, double max) {}

    /** Measures each tracker. */
    public Result run(List<TrackerSubject> subjects) throws IOException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (TrackerSubject subject : subjects) {
                progress.accept("round " + round + " of " + plan.rounds() + ": " + subject.name());
                TrackerFigures results = resultsByName.computeIfAbsent(subject.name(), name -> new TrackerFigures());
                measureLoads(subject, results);
                if (plan.peers() > 0) {
                    measureMemory(subject, results);
                }
            }
        }
        Map<String, Map<String, Map<String, Spread>>> trackers = new LinkedHashMap<>();
        resultsByName.forEach((name, results) -> trackers.put(name, results.spreads()));
        return new Result(
                Runtime.getRuntime().availableProcessors(),
                plan.rounds(),
                TrackerLoad.AT_ONCE,
                AnnounceLoad.WANT,
                trackers);
    }

    private void measureLoads(TrackerSubject subject, TrackerFigures results) throws IOException {
        try (TrackerServer server = subject.start()) {
            if (server.udp().isPresent()) {
                try (UdpLoad trackerLoad = new UdpLoad(server.udp().get(), announceLoad, plan.asking())) {
                    trackerLoad.register(
                            0, plan.asking(), System.nanoTime() + REGISTERING_MAX.toNanos(), new LoadTally());
                    measure("udp", trackerLoad, server, results);
                }
            }
            if (server.http().isPresent()) {
                InetSocketAddress address = server.http().get();
                try (HttpLoad trackerLoad = http(address, true)) {
                    measure("httpKeptConnections", trackerLoad, server, results);
                }
                try (HttpLoad trackerLoad = http(address, false)) {
                    measure("httpConnectionEach", trackerLoad, server, results);
                }
            }
        }
    }

    private HttpLoad http(InetSocketAddress address, boolean isKept) throws IOException {
        String host = address.getHostString() + ":" + address.getPort();
        return new HttpLoad(address, host, announceLoad, plan.asking(), isKept);
    }

    /** Runs the load for the planned duration, or longer if no request was answered in that time. */
    private void measure(String name, TrackerLoad trackerLoad, TrackerServer server, TrackerFigures results)
            throws IOException {
        LoadTally tally = new LoadTally();
        warmUp(trackerLoad, server, tally);
        tally.clear();
        Duration before = cpu(server);
        long startNanos = System.nanoTime();
        int repeats = 0;
        do {
            trackerLoad.run(System.nanoTime() + plan.length().toNanos(), tally);
            repeats++;
        } while (tally.answers() == 0 && repeats < REPEATS_MAX);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double cpuSeconds = cpu(server).minus(before).toMillis() / 1e3;
        results.add(name, tally, seconds, cpuSeconds);
    }

    /**
     * Runs the load until the tracker has used as much CPU time as the load lasts, but at most four times. Rationale:
     * on a busy machine a fixed time would leave the tracker's JIT compiler cold.
     */
    private void warmUp(TrackerLoad trackerLoad, TrackerServer server, LoadTally tally) throws IOException {
        Duration before = cpu(server);
        int repeats = 0;
        do {
            trackerLoad.run(System.nanoTime() + plan.length().toNanos(), tally);
            repeats++;
        } while (repeats < WARM_UPS_MAX
                && server.use().isPresent()
                && cpu(server).minus(before).compareTo(plan.length()) < 0);
    }

    private static Duration cpu(TrackerServer server) {
        return server.use().map(ServerUse::cpu).orElse(Duration.ZERO);
    }

    /**
     * Measures resident memory before and after peers are registered. Rationale: announces of leaving peers, which
     * register nothing, come first, so that memory for warming up is not counted as memory for peers.
     */
    private void measureMemory(TrackerSubject subject, TrackerFigures results) throws IOException {
        try (TrackerServer server = subject.start()) {
            Optional<ServerUse> use = server.use();
            if (use.isEmpty() || server.udp().isEmpty()) {
                return;
            }
            try (UdpLoad trackerLoad = new UdpLoad(server.udp().get(), announceLoad, plan.asking())) {
                LoadTally tally = new LoadTally();
                long endNanos = System.nanoTime() + REGISTERING_MAX.toNanos();
                trackerLoad.leave(0, plan.asking(), endNanos, tally);
                server.pause(PAUSE_MILLIS);
                long emptyBytes = use.get().residentBytes();
                results.addEmpty(emptyBytes);
                int registered = 0;
                for (int peers : List.of(plan.peers() / 10, plan.peers())) {
                    tally.clear();
                    trackerLoad.register(registered, peers, endNanos, tally);
                    registered += tally.answers();
                    if (registered < peers) {
                        progress.accept(subject.name() + " accepted " + registered + " of " + peers + " peers");
                        return;
                    }
                    server.pause(PAUSE_MILLIS);
                    results.addPeers(peers, use.get().residentBytes() - emptyBytes);
                }
            }
        }
    }

    /** Measurements of one tracker, one value per round; reported as median, least and greatest. */
    private static final class TrackerFigures {
        private static final double MIB = 1 << 20;

        private final Map<String, Map<String, List<Double>>> loads = new LinkedHashMap<>();
        private final Map<String, List<Double>> memory = new LinkedHashMap<>();

        /** @param cpuSeconds CPU time of the tracker; 0 if unknown */
        void add(String load, LoadTally tally, double seconds, double cpuSeconds) {
            Map<String, List<Double>> figures = loads.computeIfAbsent(load, name -> new LinkedHashMap<>());
            if (cpuSeconds > 0) {
                put(figures, "answersPerCpuSecond", tally.answers() / cpuSeconds);
                put(figures, "coresBusy", cpuSeconds / seconds);
            }
            put(figures, "answersPerSecond", tally.answers() / seconds);
            put(figures, "p50Micros", tally.microsAt(0.5));
            put(figures, "p99Micros", tally.microsAt(0.99));
            put(figures, "bytesPerAnswer", tally.answerBytes());
            put(figures, "refused", tally.refusals());
            put(figures, "lost", tally.losses());
        }

        /** @param bytes resident memory without any peer */
        void addEmpty(long bytes) {
            put(memory, "mibWithoutPeers", bytes / MIB);
        }

        /** @param bytes resident memory beyond that without peers */
        void addPeers(int peers, long bytes) {
            put(memory, "bytesPerPeerAt" + peers, (double) bytes / peers);
        }

        Map<String, Map<String, Spread>> spreads() {
            Map<String, Map<String, Spread>> all = new LinkedHashMap<>();
            loads.forEach((name, figures) -> all.put(name, spreads(figures)));
            all.put("memory", spreads(memory));
            return all;
        }

        private static Map<String, Spread> spreads(Map<String, List<Double>> figures) {
            Map<String, Spread> all = new LinkedHashMap<>();
            figures.forEach((name, values) -> all.put(
                    name,
                    new Spread(
                            rounded(new Distribution(values).median()),
                            rounded(Collections.min(values)),
                            rounded(Collections.max(values)))));
            return all;
        }

        private static void put(Map<String, List<Double>> figures, String name, double value) {
            figures.computeIfAbsent(name, none -> new ArrayList<>()).add(value);
        }

        /** Rounds to an integer from 100 on, and to two decimals below. */
        private static double rounded(double value) {
            return Math.abs(value) >= 100 ? Math.rint(value) : Math.rint(value * 100) / 100;
        }
    }
}
