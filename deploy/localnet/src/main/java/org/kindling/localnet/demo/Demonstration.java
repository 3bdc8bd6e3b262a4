package org.kindling.localnet.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.kindling.api.PeerRoutes;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.localnet.LocalNetwork;
import org.kindling.localnet.LocalPeer;
import org.kindling.localnet.LocalTracker;
import org.kindling.localnet.load.PaymentLoad;
import org.kindling.localnet.process.Stopper;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Capsule;

/**
 * Runs the demonstration and returns its result. All figures come from the APIs of the peers.
 *
 * <p>The duration has three parts: the network runs with its tracker; the tracker is killed and the network continues;
 * new peers join and a killed peer is restarted. Then no more transactions are submitted. Once all of them are in a
 * block, and final if there are validators, the peers stop making blocks, and their ledgers are compared when all have
 * the same tip.
 */
public final class Demonstration {
    /** Funded accounts, which pay each other. */
    public static final int ACCOUNTS = 8;

    private static final int PAYMENTS_PER_SECOND = 10;

    /** Greater than any sum of heights, so that one more joined peer always counts as progress. */
    private static final long HEIGHT_MAX = 1_000_000;

    private static final int ROUNDS_MAX = 5;
    /** With the shortest poll interval: two seconds of equal tips, within at most fifteen. */
    private static final int EQUAL_POLLS = 8;

    private static final int POLLS_MAX = 60;

    private final LocalNetwork network;
    private final Duration duration;
    private final DemoOutput demoOutput;
    private final Stopper stopper;
    private final PeerWait wait;
    private final SplittableRandom random;
    private final List<Hash> acknowledged = new CopyOnWriteArrayList<>();

    /**
     * @param network in this JVM, with {@link #ACCOUNTS} accounts, and not started yet
     * @param duration from the time all peers have joined until transactions are no longer submitted
     * @param stopper aborts the demonstration
     */
    public Demonstration(LocalNetwork network, Duration duration, long seed, DemoOutput demoOutput, Stopper stopper) {
        this.network = network;
        this.duration = duration;
        this.demoOutput = demoOutput;
        this.stopper = stopper;
        this.random = new SplittableRandom(seed);
        this.wait = new PeerWait(network.founders(), network.spec().blockIntervalMillis(), stopper);
    }

    /** Starts the network and runs the demonstration. Afterwards the peers run, but make no blocks. */
    public DemoResult run() {
        startFounders();
        int joined = countJoined(network.running(), this::hasJoined, "joining");
        demoOutput.event(joined + " of " + network.founders() + " peers have joined");
        try (PaymentLoad load = new PaymentLoad(network, ACCOUNTS, Optional.of(random.split()), this::note)) {
            SplittableRandom choice = random.split();
            load.start(new PaymentLoad.Pace(1, PAYMENTS_PER_SECOND, connection -> randomPeer(choice)), 1);
            return runUnderLoad(load, joined);
        }
    }

    /** Lets the peers make blocks again after {@link #run}. */
    public void resumeBlocks() {
        PeerQueries.setMakingBlocks(network.running(), true);
    }

    private void note(PaymentLoad.Attempt attempt) {
        if (attempt.answer().isAccepted()) {
            acknowledged.add(attempt.payment().id());
        }
    }

    private LocalPeer randomPeer(SplittableRandom choice) {
        List<LocalPeer> running = network.running();
        return running.get(choice.nextInt(running.size()));
    }

    private boolean hasValidators() {
        return network.spec().voting().isOn();
    }

    private DemoResult runUnderLoad(PaymentLoad load, int joined) {
        long third = duration.toMillis() / 3;
        awaitFirstFinalPayment();
        showProgress(third);
        long killedAt = killTracker();
        long finalBefore = wait.awaitAnswer(this::finalHeight);
        Map<Integer, Long> callsBefore = neededTrackerCalls();
        showProgress(third);
        reportFinalBlocks(wait.awaitAnswer(this::finalHeight) - finalBefore);
        int newcomers = inviteNewcomers();
        boolean isBack = killAndRestart(callsBefore);
        showProgress(third);
        load.stop();
        demoOutput.event(
                "stopped submitting after " + acknowledged.size() + " transactions; waiting for the peers to agree");
        settle();
        DemoLedgers ledgers = DemoLedgers.of(network.running());
        long finalAtEnd = wait.awaitAnswer(this::finalHeight);
        return new DemoResult(
                network.founders(),
                network.tracker().isPresent(),
                joined,
                killedAt,
                newcomers,
                isBack,
                ledgers.height(),
                acknowledged.size(),
                acknowledged.size() - ledgers.missing(acknowledged).size(),
                ledgers.tips().size(),
                ledgers.stateRoots().size(),
                neededSince(callsBefore, neededTrackerCalls()),
                new DemoResult.Finality(
                        hasValidators(), finalBefore, finalAtEnd, ledgers.below(finalAtEnd, acknowledged)),
                ProcessMemory.miBPerPeer(network.running().size()));
    }

    private void startFounders() {
        network.tracker().ifPresent(LocalTracker::start);
        demoOutput.event(network.tracker()
                .map(tracker -> "tracker at " + tracker.url())
                .orElse("no tracker: all peers after the first join from a capsule"));
        network.watch(peer -> {
            if (network.peers().size() < network.founders()) {
                demoOutput.plain(String.format(
                        Locale.ROOT,
                        "          peer %-3d %s  listens at %-21s API %s",
                        peer.number() + 1,
                        name(peer),
                        peer.inJvm().orElseThrow().endpoint(),
                        peer.apiUrl()));
            }
        });
        network.start(demoOutput::progress, stopper);
        wait.pause();
    }

    private static String name(LocalPeer peer) {
        return peer.node().orElseThrow().shortHex();
    }

    /**
     * Number of peers that had joined at least once while this waited; a peer that falls a block behind later still
     * counts.
     */
    private int countJoined(List<LocalPeer> peers, Predicate<LocalPeer> hasJoined, String what) {
        List<LocalPeer> missing = new ArrayList<>(peers);
        wait.whileProgressing(
                () -> {
                    missing.removeIf(peer ->
                            PeerQueries.tryNow(() -> hasJoined.test(peer)).orElse(false));
                    return missing.isEmpty();
                },
                () -> (peers.size() - missing.size()) * HEIGHT_MAX + PeerQueries.heights(missing),
                () -> progress(what + ", " + (peers.size() - missing.size()) + " of " + peers.size() + " joined"));
        return peers.size() - missing.size();
    }

    private boolean hasJoined(LocalPeer peer) {
        StatusAnswer status = PeerQueries.status(peer);
        return status.links() >= Math.min(2, network.founders() - 1)
                && status.sync().caughtUp();
    }

    private long killTracker() {
        long height = height();
        network.tracker().ifPresent(tracker -> {
            tracker.kill();
            demoOutput.event("the tracker is killed at height " + height + "; the network continues without one");
        });
        return height;
    }

    private int inviteNewcomers() {
        LocalPeer host = randomPeer(random);
        Capsule capsule = capsuleWithoutTrackers(wait.awaitAnswer(
                () -> host.invitation().orElseThrow(() -> new UncheckedIOException(new IOException("no answer")))));
        demoOutput.event(
                "peer " + name(host) + " creates a capsule: " + capsule.text().substring(0, 32) + "…");
        List<LocalPeer> newcomers = Stream.generate(() -> network.add(capsule))
                .limit(DemoResult.NEWCOMERS)
                .toList();
        long atLeast = height();
        int in = countJoined(
                newcomers,
                peer -> hasJoined(peer) && PeerQueries.height(peer) >= atLeast,
                "new peers are synchronising");
        demoOutput.event(in + " of " + DemoResult.NEWCOMERS + " new peers have joined without a tracker");
        return in;
    }

    private boolean killAndRestart(Map<Integer, Long> callsBefore) {
        LocalPeer killed = network.peer(random.nextInt(network.founders()));
        HeadAnswer head = wait.awaitAnswer(() -> PeerQueries.status(killed)).head();
        killed.kill();
        callsBefore.remove(killed.number()); // its counter restarts at 0
        demoOutput.event("killed peer " + name(killed) + " at height " + head.height());
        killed.restartWithoutTracker();
        boolean isFromDisk = wait.awaitAnswer(() -> PeerQueries.height(killed)) > 0 || head.height() == 0;
        int in = countJoined(
                List.of(killed),
                peer -> hasJoined(peer)
                        && peer.read(PeerRoutes.BLOCK.at(head.id().hex())).isPresent(),
                "the killed peer is synchronising");
        boolean isBack = isFromDisk && in == 1;
        demoOutput.event("peer " + name(killed) + (isBack ? " is back from its own disk" : " has not resumed"));
        return isBack;
    }

    private void awaitFirstFinalPayment() {
        if (!hasValidators()) {
            return;
        }
        wait.until(() -> !acknowledged.isEmpty(), () -> {});
        long since = System.nanoTime();
        wait.whileProgressing(
                () -> acknowledged.stream().limit(1).anyMatch(id -> PeerQueries.isFinalOn(id, network.running())),
                () -> PeerQueries.finalHeights(network.running()),
                () -> progress("waiting for the first payment to be final"));
        long millis = Duration.ofNanos(System.nanoTime() - since).toMillis();
        demoOutput.event(
                String.format(Locale.ROOT, "the first payment is final on every peer after %.1f s", millis / 1000.0));
    }

    private void reportFinalBlocks(long blocks) {
        if (hasValidators()) {
            demoOutput.event(blocks + " blocks became final without a tracker");
        }
    }

    /**
     * Makes blocks until no transaction waits and all blocks are final, then stops making blocks and waits for one
     * common tip.
     */
    private void settle() {
        int rounds = 0;
        do {
            resumeBlocks();
            wait.whileProgressing(
                    () -> PeerQueries.waiting(network.running()) == 0,
                    () -> PeerQueries.heights(network.running()),
                    () -> progress("waiting for the last transactions"));
            long last = height();
            wait.whileProgressing(
                    () -> !hasValidators() || finalHeight() >= last,
                    () -> PeerQueries.finalHeights(network.running()),
                    () -> progress("waiting for them to be final"));
            PeerQueries.setMakingBlocks(network.running(), false);
        } while (!hasConverged() && ++rounds < ROUNDS_MAX);
        demoOutput.event("stopped making blocks; comparing the ledgers of all peers");
    }

    /**
     * Whether all peers have the same tip for some time. Rationale: a block may still be on its way when its producer
     * is stopped.
     */
    private boolean hasConverged() {
        int equalPolls = 0;
        for (int poll = 0; poll < POLLS_MAX && equalPolls < EQUAL_POLLS; poll++) {
            equalPolls = DemoLedgers.isEqual(network.running()) ? equalPolls + 1 : 0;
            progress("waiting for one tip");
            wait.pause();
        }
        return equalPolls == EQUAL_POLLS;
    }

    private void showProgress(long millis) {
        long deadline = System.nanoTime() + Duration.ofMillis(millis).toNanos();
        while (System.nanoTime() < deadline) {
            progress(acknowledged.size() + " submitted");
            wait.pause();
        }
    }

    private void progress(String what) {
        List<LocalPeer> running = network.running();
        running.get(0)
                .status()
                .ifPresent(
                        status -> demoOutput.progress("height " + status.head().height() + "   peers " + running.size()
                                + "   links " + status.links() + "   waiting " + status.waiting() + "   " + what));
    }

    /** The lowest final height of all peers. */
    private long finalHeight() {
        return network.running().stream()
                .mapToLong(PeerQueries::finalHeight)
                .min()
                .orElse(0);
    }

    private long height() {
        return wait.awaitAnswer(() ->
                network.running().stream().mapToLong(PeerQueries::height).max().orElse(0));
    }

    /** Requests to a tracker that were needed, by the number of each peer. */
    private Map<Integer, Long> neededTrackerCalls() {
        Map<Integer, Long> calls = new HashMap<>();
        for (LocalPeer peer : network.running()) {
            calls.put(
                    peer.number(),
                    wait.awaitAnswer(() -> PeerQueries.status(peer)).discovery().trackerCallsNeeded());
        }
        return calls;
    }

    private static long neededSince(Map<Integer, Long> before, Map<Integer, Long> after) {
        return after.entrySet().stream()
                .mapToLong(entry -> entry.getValue() - before.getOrDefault(entry.getKey(), 0L))
                .sum();
    }

    /** Removes the trackers, so that a new peer cannot try the killed one. */
    private static Capsule capsuleWithoutTrackers(Capsule capsule) {
        return new Capsule(capsule.network(), List.of(), capsule.doors(), capsule.vouched());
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
