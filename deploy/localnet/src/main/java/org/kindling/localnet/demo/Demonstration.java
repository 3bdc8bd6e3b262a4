package org.kindling.localnet.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.kindling.localnet.process.PeerWaves;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.localnet.show.NetworkPage;
import org.kindling.peer.boundary.Limits;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Capsule;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Runs the demonstration and returns its result. All figures come from the APIs of the peers.
 *
 * <p>The duration has three parts: the network runs with its tracker; the tracker is killed and the network continues;
 * new peers join and a killed peer is restarted. Then no more transactions are submitted. Once all of them are in a
 * block, and final if there are validators, the peers stop making blocks, and their ledgers are compared when all have
 * the same tip.
 */
public final class Demonstration {
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(2);
    /** Greater than any sum of heights, so that one more joined peer always counts as progress. */
    private static final long HEIGHT_MAX = 1_000_000;

    private static final int ROUNDS_MAX = 5;
    /** With the shortest poll interval: two seconds of equal tips, within at most fifteen. */
    private static final int EQUAL_POLLS = 8;

    private static final int POLLS_MAX = 60;

    private final Plan plan;
    private final DemoOutput demoOutput;
    private final PeerWait wait;
    private final SplittableRandom random;

    /**
     * Parameters of the demonstration.
     *
     * @param validators keys of the first peers, one each; empty with proof of work
     * @param isPure no tracker is ever started: all peers but the first join from a capsule
     * @param isKept whether the network makes blocks again after the comparison
     * @param duration from the time all peers have joined until transactions are no longer submitted
     */
    public record Plan(
            NetworkSpec spec,
            List<KeyPair> accounts,
            List<KeyPair> validators,
            int peers,
            Duration duration,
            long seed,
            boolean isPure,
            boolean isKept,
            Limits limits,
            Path folder) {
        boolean hasValidators() {
            return !validators.isEmpty();
        }
    }

    public Demonstration(Plan plan, DemoOutput demoOutput) {
        this.plan = plan;
        this.demoOutput = demoOutput;
        this.random = new SplittableRandom(plan.seed());
        this.wait = new PeerWait(plan.peers(), plan.spec().blockIntervalMillis());
    }

    /**
     * Runs the demonstration, passes on its result and always stops the network.
     *
     * @param kept receives the address of the page if the network is kept, and returns when it shall stop
     */
    public DemoResult run(Consumer<DemoResult> listener, Consumer<String> kept) {
        try (DemoNetwork network = new DemoNetwork(plan)) {
            DemoResult demoResult = runPhases(network);
            listener.accept(demoResult);
            if (plan.isKept()) {
                PeerQueries.instruct(network.running(), "mine");
                try (NetworkPage page = network.openPage()) {
                    kept.accept(page.url());
                }
            }
            return demoResult;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Aborts the demonstration; called from another thread. */
    public void abort() {
        wait.stop();
    }

    private DemoResult runPhases(DemoNetwork network) throws IOException {
        Optional<String> tracker = plan.isPure() ? Optional.empty() : Optional.of(network.startTracker());
        demoOutput.event(tracker.map(url -> "tracker at " + url)
                .orElse("no tracker: all peers after the first join from a capsule"));
        startFounders(network, tracker);
        int joined = waitForLinks(network, network.running());
        demoOutput.event(joined + " of " + plan.peers() + " peers have joined");
        DemoPayments demoPayments = new DemoPayments(plan.spec(), plan.accounts(), network::clients, random.split());
        Thread submitter = new Thread(demoPayments, "payments");
        submitter.start();
        try {
            return runUnderLoad(network, demoPayments, submitter, joined);
        } finally {
            demoPayments.stop();
        }
    }

    private DemoResult runUnderLoad(DemoNetwork network, DemoPayments demoPayments, Thread submitter, int joined)
            throws IOException {
        long third = plan.duration().toMillis() / 3;
        awaitFirstFinalPayment(network, demoPayments);
        showProgress(network, demoPayments, third);
        long killedAt = killTracker(network);
        long finalBefore = wait.awaitAnswer(() -> finalHeight(network));
        Map<String, Long> callsBefore = neededTrackerCalls(network);
        showProgress(network, demoPayments, third);
        reportFinalBlocks(wait.awaitAnswer(() -> finalHeight(network)) - finalBefore);
        int newcomers = inviteNewcomers(network);
        boolean isBack = killAndRestart(network, callsBefore);
        showProgress(network, demoPayments, third);
        demoPayments.stop();
        join(submitter);
        demoOutput.event("stopped submitting after "
                + demoPayments.acknowledged().size() + " transactions; waiting for the peers to agree");
        settle(network);
        return compare(network, demoPayments, joined, killedAt, finalBefore, newcomers, isBack, callsBefore);
    }

    private void startFounders(DemoNetwork network, Optional<String> tracker) {
        PeerWaves<RunningPeer> waves = new PeerWaves<>(
                plan.peers(),
                peer -> PeerQueries.tryNow(
                                () -> PeerQueries.status(peer).path("links").asInt() > 0)
                        .orElse(false),
                demoOutput::progress,
                () -> {
                    wait.pause();
                    return false;
                });
        for (int number = 1; number <= plan.peers(); number++) {
            boolean isInvited = plan.isPure() && number > 1;
            RunningPeer peer = isInvited
                    ? network.startInvited(number, capsuleOf(network.running().get(random.nextInt(number - 1))))
                    : network.startFounder(number, tracker);
            demoOutput.plain(String.format(
                    Locale.ROOT,
                    "          peer %-3d %s  listens at %-21s API %s",
                    number,
                    peer.node().node().shortHex(),
                    peer.endpoint(),
                    peer.apiUrl()));
            waves.started(peer);
        }
    }

    private int waitForLinks(DemoNetwork network, List<RunningPeer> peers) {
        return countJoined(network, peers, this::hasJoined, "joining");
    }

    /**
     * Number of peers that had joined at least once while this waited; a peer that falls a block behind later still
     * counts.
     */
    private int countJoined(
            DemoNetwork network, List<RunningPeer> peers, Predicate<RunningPeer> hasJoined, String what) {
        List<RunningPeer> missing = new ArrayList<>(peers);
        wait.whileProgressing(
                () -> {
                    missing.removeIf(peer ->
                            PeerQueries.tryNow(() -> hasJoined.test(peer)).orElse(false));
                    return missing.isEmpty();
                },
                () -> (peers.size() - missing.size()) * HEIGHT_MAX + PeerQueries.heights(missing),
                () -> progress(
                        network, what + ", " + (peers.size() - missing.size()) + " of " + peers.size() + " joined"));
        return peers.size() - missing.size();
    }

    private boolean hasJoined(RunningPeer peer) {
        JsonNode status = PeerQueries.status(peer);
        return status.path("links").asInt() >= Math.min(2, plan.peers() - 1)
                && status.path("sync").path("caughtUp").asBoolean();
    }

    private long killTracker(DemoNetwork network) {
        long height = height(network);
        if (!plan.isPure()) {
            network.killTracker();
            demoOutput.event("the tracker is killed at height " + height + "; the network continues without one");
        }
        return height;
    }

    private int inviteNewcomers(DemoNetwork network) {
        List<RunningPeer> running = network.running();
        RunningPeer host = running.get(random.nextInt(running.size()));
        Capsule capsule = capsuleWithoutTrackers(capsuleOf(host));
        demoOutput.event("peer " + host.node().node().shortHex() + " creates a capsule: "
                + capsule.text().substring(0, 32) + "…");
        List<RunningPeer> newcomers = new ArrayList<>();
        for (int i = 1; i <= DemoResult.NEWCOMERS; i++) {
            newcomers.add(network.startInvited(plan.peers() + i, capsule));
        }
        long atLeast = height(network);
        int in = countJoined(
                network,
                newcomers,
                peer -> hasJoined(peer) && PeerQueries.height(peer) >= atLeast,
                "new peers are synchronising");
        demoOutput.event(in + " of " + DemoResult.NEWCOMERS + " new peers have joined without a tracker");
        return in;
    }

    private boolean killAndRestart(DemoNetwork network, Map<String, Long> callsBefore) {
        List<RunningPeer> running = network.running();
        RunningPeer killed = running.get(random.nextInt(plan.peers()));
        JsonNode lastHead = wait.awaitAnswer(() -> PeerQueries.status(killed)).path("head");
        String head = lastHead.path("id").asText();
        long height = lastHead.path("height").asLong();
        network.kill(killed);
        callsBefore.remove(killed.apiUrl()); // its counter restarts at 0
        demoOutput.event("killed peer " + killed.node().node().shortHex() + " at height " + height);
        RunningPeer back = network.restart(killed.folder());
        boolean isFromDisk = wait.awaitAnswer(() -> PeerQueries.height(back)) > 0 || height == 0;
        int in = countJoined(
                network,
                List.of(back),
                peer -> hasJoined(peer)
                        && PeerQueries.find(peer, "/v1/blocks/" + head).isPresent(),
                "the killed peer is synchronising");
        boolean isBack = isFromDisk && in == 1;
        demoOutput.event(
                "peer " + back.node().node().shortHex() + (isBack ? " is back from its own disk" : " has not resumed"));
        return isBack;
    }

    private void awaitFirstFinalPayment(DemoNetwork network, DemoPayments demoPayments) {
        if (!plan.hasValidators()) {
            return;
        }
        wait.until(() -> !demoPayments.acknowledged().isEmpty(), () -> {});
        long since = System.nanoTime();
        wait.whileProgressing(
                () -> demoPayments.acknowledged().stream()
                        .limit(1)
                        .anyMatch(id -> PeerQueries.isFinalOn(id, network.running())),
                () -> PeerQueries.finalHeights(network.running()),
                () -> progress(network, "waiting for the first payment to be final"));
        long millis = Duration.ofNanos(System.nanoTime() - since).toMillis();
        demoOutput.event(
                String.format(Locale.ROOT, "the first payment is final on every peer after %.1f s", millis / 1000.0));
    }

    private void reportFinalBlocks(long blocks) {
        if (plan.hasValidators()) {
            demoOutput.event(blocks + " blocks became final without a tracker");
        }
    }

    /**
     * Makes blocks until no transaction waits and all blocks are final, then stops making blocks and waits for one
     * common tip.
     */
    private void settle(DemoNetwork network) {
        int rounds = 0;
        do {
            PeerQueries.instruct(network.running(), "mine");
            wait.whileProgressing(
                    () -> PeerQueries.waiting(network.running()) == 0,
                    () -> PeerQueries.heights(network.running()),
                    () -> progress(network, "waiting for the last transactions"));
            long last = height(network);
            wait.whileProgressing(
                    () -> !plan.hasValidators() || finalHeight(network) >= last,
                    () -> PeerQueries.finalHeights(network.running()),
                    () -> progress(network, "waiting for them to be final"));
            PeerQueries.instruct(network.running(), "stop-mining");
        } while (!hasConverged(network) && ++rounds < ROUNDS_MAX);
        demoOutput.event("stopped making blocks; comparing the ledgers of all peers");
    }

    /**
     * Whether all peers have the same tip for some time. Rationale: a block may still be on its way when its producer
     * is stopped.
     */
    private boolean hasConverged(DemoNetwork network) {
        int equalPolls = 0;
        for (int poll = 0; poll < POLLS_MAX && equalPolls < EQUAL_POLLS; poll++) {
            equalPolls = LedgerComparison.isEqual(network.clients()) ? equalPolls + 1 : 0;
            progress(network, "waiting for one tip");
            wait.pause();
        }
        return equalPolls == EQUAL_POLLS;
    }

    private DemoResult compare(
            DemoNetwork network,
            DemoPayments demoPayments,
            int joined,
            long killedAt,
            long finalBefore,
            int newcomers,
            boolean isBack,
            Map<String, Long> callsBefore)
            throws IOException {
        LedgerComparison ledgerComparison = LedgerComparison.of(network.clients());
        List<String> submitted = demoPayments.acknowledged();
        long finalAtEnd = wait.awaitAnswer(() -> finalHeight(network));
        return new DemoResult(
                plan.peers(),
                !plan.isPure(),
                joined,
                killedAt,
                newcomers,
                isBack,
                ledgerComparison.height(),
                submitted.size(),
                submitted.size() - ledgerComparison.missing(submitted).size(),
                ledgerComparison.tips().size(),
                ledgerComparison.stateRoots().size(),
                neededSince(callsBefore, neededTrackerCalls(network)),
                new DemoResult.Finality(
                        plan.hasValidators(), finalBefore, finalAtEnd, ledgerComparison.below(finalAtEnd, submitted)),
                ProcessMemory.miBPerPeer(network.running().size()));
    }

    private void showProgress(DemoNetwork network, DemoPayments demoPayments, long millis) {
        long deadline = System.nanoTime() + Duration.ofMillis(millis).toNanos();
        while (System.nanoTime() < deadline) {
            progress(network, demoPayments.acknowledged().size() + " submitted");
            wait.pause();
        }
    }

    private void progress(DemoNetwork network, String what) {
        List<RunningPeer> running = network.running();
        Optional<JsonNode> answer = PeerQueries.tryNow(() -> PeerQueries.status(running.get(0)));
        answer.ifPresent(status -> demoOutput.progress(
                "height " + status.path("head").path("height").asLong() + "   peers " + running.size()
                        + "   links " + status.path("links").asInt() + "   waiting "
                        + status.path("waiting").asInt() + "   " + what));
    }

    /** The lowest final height of all peers. */
    private static long finalHeight(DemoNetwork network) {
        return network.running().stream()
                .mapToLong(PeerQueries::finalHeight)
                .min()
                .orElse(0);
    }

    private long height(DemoNetwork network) {
        return wait.awaitAnswer(() ->
                network.running().stream().mapToLong(PeerQueries::height).max().orElse(0));
    }

    /** Requests to a tracker that were needed, by the API address of each peer. */
    private Map<String, Long> neededTrackerCalls(DemoNetwork network) {
        Map<String, Long> calls = new LinkedHashMap<>();
        for (RunningPeer peer : network.running()) {
            JsonNode discovery =
                    wait.awaitAnswer(() -> PeerQueries.status(peer)).path("discovery");
            calls.put(peer.apiUrl(), discovery.path("trackerCallsNeeded").asLong());
        }
        return calls;
    }

    private static long neededSince(Map<String, Long> before, Map<String, Long> after) {
        return after.entrySet().stream()
                .mapToLong(entry -> entry.getValue() - before.getOrDefault(entry.getKey(), 0L))
                .sum();
    }

    private Capsule capsuleOf(RunningPeer peer) {
        try {
            return Capsule.parse(wait.awaitAnswer(() -> PeerQueries.read(peer, "/v1/capsule"))
                    .path("capsule")
                    .asText());
        } catch (MalformedException e) {
            throw new IllegalStateException("a peer created an invalid capsule", e);
        }
    }

    /** Removes the trackers, so that a new peer cannot try the killed one. */
    private static Capsule capsuleWithoutTrackers(Capsule capsule) {
        return new Capsule(capsule.network(), List.of(), capsule.doors(), capsule.vouched());
    }

    private static void join(Thread thread) {
        try {
            thread.join(JOIN_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Memory that this process occupies. */
    private static final class ProcessMemory {
        private static final Path STATUS = Path.of("/proc/self/status");

        private ProcessMemory() {}

        /** Memory in MiB divided by the number of peers. */
        static double miBPerPeer(int peers) {
            return rounded(miB() / peers);
        }

        /** Resident set size in MiB (VmRSS, proc(5)); where that is not available, the used Java heap. */
        private static double miB() {
            try {
                for (String line : Files.readAllLines(STATUS)) {
                    if (line.startsWith("VmRSS:")) {
                        return Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024.0;
                    }
                }
            } catch (IOException e) {
                return heapMiB();
            }
            return heapMiB();
        }

        private static double heapMiB() {
            Runtime runtime = Runtime.getRuntime();
            return (runtime.totalMemory() - runtime.freeMemory()) / (1024.0 * 1024.0);
        }

        private static double rounded(double value) {
            return Math.round(value * 10) / 10.0;
        }
    }
}
