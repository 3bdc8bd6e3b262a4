package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.engine.StepListener.ObservedStep;
import org.kindling.peer.lab.model.EventQueue;
import org.kindling.peer.lab.model.FaultCounts;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerFactory;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.model.RandomStreams;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.file.FileRecord;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Transaction;

/**
 * A deterministic discrete-event simulation of any number of peers, on one thread and in virtual time.
 *
 * <p>The same seed and the same calls give the same run in any JVM; {@link #fingerprint()} identifies a run.
 */
public final class Simulation {
    /** Virtual time at the start of every run. */
    public static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    private static final long SUBMISSIONS_FROM = 1L << 40;
    private static final Duration SHUTDOWN = Duration.ofMillis(100);

    private final RandomStreams random;
    private final EventQueue eventQueue = new EventQueue(ORIGIN);
    private final FaultCounts faultCounts = new FaultCounts();
    private final Fingerprint fingerprint = new Fingerprint();
    private final ComputationCache computationCache;
    private final LabNetwork network;
    private final List<LabPeer> peers = new ArrayList<>();
    private final Map<String, LabTracker> trackers = new LinkedHashMap<>();
    private final LabSignalling signalling;
    private final LabSeeds seeds;
    private final LabHashTable hashTable;
    private final List<StepListener> listeners = new ArrayList<>();
    private final Map<Token, Consumer<Verdict>> submitters = new HashMap<>();
    private Duration timerPause = Duration.ZERO;
    private Duration trackerInterval = Duration.ZERO;
    private long steps;
    private long submissions;
    private boolean hasFiles;

    /** Creates a simulation without peers and trackers. */
    public Simulation(long seed, NetworkConditions networkConditions) {
        this.random = new RandomStreams(seed);
        this.computationCache = new ComputationCache(SignatureRule.best());
        this.network = new LabNetwork(this, networkConditions);
        this.signalling = new LabSignalling(this);
        this.seeds = new LabSeeds(this);
        this.hashTable = new LabHashTable(this);
    }

    // ------------------------------------------------------------------ peers, trackers and listeners

    /** Adds a peer, which is not started yet. */
    public LabPeer add(PeerPlan plan, PeerFactory peerFactory) {
        LabPeer peer = new LabPeer(this, peers.size(), plan, peerFactory);
        peers.add(peer);
        network.register(peer);
        return peer;
    }

    /** Adds a tracker at this base URL. */
    public LabTracker addTracker(String url) {
        LabTracker tracker = new LabTracker(this, url, trackers.size());
        Check.argument(trackers.putIfAbsent(url, tracker) == null, "there is already a tracker at %s", url);
        return tracker;
    }

    public void addListener(StepListener stepListener) {
        listeners.add(stepListener);
    }

    /**
     * Makes everything periodic rare, so that months can be simulated.
     *
     * @param pause shortest time between two timer events of one peer
     * @param announceInterval what trackers ask for, if it is longer than their standard
     */
    public void slowTimers(Duration pause, Duration announceInterval) {
        timerPause = pause;
        trackerInterval = announceInterval;
        trackers.values().forEach(tracker -> tracker.slowDown(announceInterval));
    }

    long timerPauseNanos() {
        return timerPause.toNanos();
    }

    /** All peers, running or stopped, by index. */
    public List<LabPeer> peers() {
        return Collections.unmodifiableList(peers);
    }

    /** The running peers, by index. */
    public List<LabPeer> living() {
        return peers.stream().filter(LabPeer::isAlive).toList();
    }

    public LabNetwork network() {
        return network;
    }

    /** Which faults took effect, and how often. */
    public FaultCounts faultCounts() {
        return faultCounts;
    }

    /** The random numbers of this run; each user takes a stream of its own. */
    public RandomStreams random() {
        return random;
    }

    /** Sources of peer addresses other than trackers. */
    public LabSeeds seeds() {
        return seeds;
    }

    /** The distributed hash table, in which all peers with the seed {@code DHT} take part. */
    public LabHashTable hashTable() {
        return hashTable;
    }

    /** The stand-in tracker at this peer's own endpoint. */
    LabTracker standIn(LabPeer peer) {
        return trackers.computeIfAbsent("http://" + peer.plan().endpoint(), url -> {
            LabTracker tracker = new LabTracker(this, url, trackers.size());
            tracker.slowDown(trackerInterval);
            return tracker;
        });
    }

    @Nullable
    LabTracker findTracker(String url) {
        return trackers.get(url);
    }

    LabSignalling signalling() {
        return signalling;
    }

    EventQueue eventQueue() {
        return eventQueue;
    }

    ComputationCache computationCache() {
        return computationCache;
    }

    /** Whether a record of files has been submitted. */
    boolean hasFiles() {
        return hasFiles;
    }

    List<StepListener> listeners() {
        return listeners;
    }

    // ------------------------------------------------------------------ faults, submissions and scheduled tasks

    /** Starts a peer from the content of its disk. */
    public void start(LabPeer peer) {
        peer.start();
    }

    /** Stops a peer without warning, as {@code kill -9} does. */
    public void crash(LabPeer peer) {
        peer.crash();
    }

    /**
     * Stops a peer as SIGTERM does: it says goodbye and saves its address book, which takes a moment of virtual time.
     */
    public void shutDown(LabPeer peer) {
        instruct(peer, new Instruction.Leave());
        run(SHUTDOWN);
        peer.crash();
    }

    /** Moves a running peer to another address in the middle of its work. */
    public void move(LabPeer peer, Endpoint endpoint) {
        peer.move(endpoint);
    }

    /** Submits a transaction to a running peer, as its HTTP API does. */
    public void submit(LabPeer peer, Transaction transaction) {
        submit(peer, transaction, /* mayReplace= */ true);
    }

    public void submit(LabPeer peer, Transaction transaction, boolean mayReplace) {
        hasFiles = hasFiles || FileRecord.in(transaction).isPresent();
        peer.deliver(new Event.Submitted(new Token(SUBMISSIONS_FROM + submissions++), transaction, mayReplace));
    }

    /** The same for a client that waits for the verdict, which it gets after the step. */
    public void submit(LabPeer peer, Transaction transaction, Consumer<Verdict> client) {
        submitters.put(new Token(SUBMISSIONS_FROM + submissions), client);
        submit(peer, transaction);
    }

    /** Gives a running peer an instruction of its operator. */
    public void instruct(LabPeer peer, Instruction instruction) {
        peer.deliver(new Event.Instructed(instruction));
    }

    /** Schedules a task once. */
    public void after(Duration delay, Runnable task) {
        eventQueue.after(delay.toNanos(), task);
    }

    /** Schedules a task periodically, first after one period. */
    public void every(Duration period, Runnable task) {
        eventQueue.after(period.toNanos(), () -> {
            task.run();
            every(period, task);
        });
    }

    // ------------------------------------------------------------------ time

    /** Advances virtual time by this much. */
    public void run(Duration time) {
        eventQueue.runTo(eventQueue.nanos() + time.toNanos());
    }

    /**
     * Advances virtual time until a condition holds, checking it once a period.
     *
     * @return whether it held within the limit
     */
    public boolean runUntil(BooleanSupplier condition, Duration period, Duration limit) {
        long endNanos = eventQueue.nanos() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (eventQueue.nanos() >= endNanos) {
                return false;
            }
            eventQueue.runTo(Math.min(endNanos, eventQueue.nanos() + period.toNanos()));
        }
        return true;
    }

    /** The current virtual time. */
    public Instant now() {
        return eventQueue.now();
    }

    /** Virtual time since the start of the run. */
    public Duration elapsed() {
        return Duration.ofNanos(eventQueue.nanos());
    }

    // ------------------------------------------------------------------ results

    /** The seed of all random numbers of this run. */
    public long seed() {
        return random.seed();
    }

    /** Steps of all peers together. */
    public long steps() {
        return steps;
    }

    /** How many computations ran, cache hits excluded. */
    public long computations() {
        return computationCache.runs();
    }

    /** 32 hexadecimal digits over all steps so far. */
    public String fingerprint() {
        return fingerprint.hex();
    }

    void stepped(LabPeer peer, Event event, Step step) {
        steps++;
        ObservedStep observedStep = new ObservedStep(peer, eventQueue.now(), event, step, steps);
        fingerprint.add(observedStep, eventQueue.nanos());
        for (StepListener stepListener : listeners) {
            stepListener.stepped(observedStep);
        }
        for (Action action : submitters.isEmpty() ? List.<Action>of() : step.actions()) {
            if (action instanceof Action.Report report && report.fact() instanceof Fact.SubmissionSettled settled) {
                Optional.ofNullable(submitters.remove(settled.token()))
                        .ifPresent(client -> client.accept(settled.verdict()));
            }
        }
    }
}
