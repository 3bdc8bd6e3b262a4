package org.kindling.peer.lab.scenario;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.core.Peer;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabTracker;
import org.kindling.peer.lab.engine.Partitions;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.invariant.InvariantChecker;
import org.kindling.peer.lab.invariant.Invariants;
import org.kindling.peer.lab.model.PeerFactory;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.report.RunReport;
import org.kindling.peer.lab.scenario.measure.Distribution;
import org.kindling.peer.lab.scenario.measure.FactRecorder;
import org.kindling.peer.lab.scenario.setup.HomeShare;
import org.kindling.peer.lab.scenario.setup.Participants;
import org.kindling.peer.lab.scenario.setup.SimulatedPayments;
import org.kindling.peer.lab.scenario.setup.SimulatedSpec;
import org.kindling.peer.lab.scenario.setup.UntrustedPeers;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Voting;

/** One run of one scenario: its simulation and participants, the measured figures and the failed expectations. */
public final class ScenarioRun {
    /** The nominal time between two blocks. */
    public static final Duration INTERVAL = Duration.ofMillis(SimulatedSpec.INTERVAL_MILLIS);

    /** Base URL of the tracker. */
    public static final String TRACKER = "http://tracker.lab";

    private static final Duration START_WINDOW = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(500);
    /** As many as a capsule names. */
    public static final int DOORS = 4;

    private final Simulation simulation;
    private final Scenario scenario;
    private final HomeShare homeShare;
    private final int founders;
    private final Participants participants;
    private final LabTracker tracker;
    private final SimulatedPayments paymentLoad;
    private final FactRecorder factRecorder = new FactRecorder();
    private final JoinTimes joinTimes;
    private final UntrustedPeers untrustedPeers;
    private final List<Address> addresses = new ArrayList<>();
    private final Map<String, Double> figures = new LinkedHashMap<>();
    private final List<String> failures = new ArrayList<>();
    private final List<Simulation> included = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    /** A run whose peers are at home only where the scenario says so. */
    public ScenarioRun(long seed, int peers, Scenario scenario) {
        this(seed, peers, scenario, HomeShare.NONE);
    }

    public ScenarioRun(long seed, int peers, Scenario scenario, HomeShare homeShare) {
        this.scenario = scenario;
        this.homeShare = homeShare;
        simulation = new Simulation(seed, scenario.networkConditions());
        founders = peers;
        joinTimes = new JoinTimes(simulation, this::isHonest, peers);
        participants = new Participants(
                simulation.random(), peers, scenario.consensusSetup(peers), scenario.limits(), scenario::spec);
        untrustedPeers = new UntrustedPeers(simulation, participants, peers);
        tracker = simulation.addTracker(TRACKER);
        paymentLoad = new SimulatedPayments(simulation, participants.spec());
        List<PeerPlan> plans = participants.founders(scenario.trackers(), scenario.seeds(), scenario.doors());
        for (Voting.Founder founder : participants.spec().voting().founders()) {
            addresses.add(Bond.founding(founder.validator()));
            addresses.add(Address.of(founder.validator()));
        }
        for (int i = 0; i < peers; i++) {
            addresses.add(Address.of(participants.owners().get(i).publicKey()));
            boolean isLiar = i >= peers - scenario.liars(peers);
            PeerPlan plan = scenario.founder(plans.get(i));
            LabPeer peer = isLiar
                    ? simulation.add(plan, untrustedPeers.peerFactory(i))
                    : simulation.add(scenario.place(plan, i, this), Peer::new);
            addresses.add(peer.plan().rewardTo());
            if (isLiar) {
                untrustedPeers.add(peer);
            } else {
                paymentLoad.add(participants.owners().get(i), peer);
            }
        }
        addListeners();
    }

    private void addListeners() {
        Predicate<NodeId> isHonestNode = node -> !untrustedPeers.contains(node);
        InvariantChecker invariantChecker = new InvariantChecker(
                simulation,
                Invariants.all(participants.spec(), addresses, isHonestNode, simulation.faultCounts()),
                this::isHonest);
        simulation.addListener(invariantChecker);
        simulation.addListener(paymentLoad);
        simulation.addListener(factRecorder);
        simulation.addListener(joinTimes);
        simulation.every(interval().dividedBy(2), invariantChecker::checkpoint);
    }

    // ------------------------------------------------------------------ start and final check

    /**
     * Starts all peers, payments and mining, and waits until the peers form one component and the chain has this many
     * blocks.
     */
    public void bootstrap(int blocks, double paymentsPerSecond) {
        startPeers(simulation.peers());
        paymentLoad.start();
        simulation.every(Duration.ofNanos((long) (1e9 / paymentsPerSecond)), paymentLoad::payOnce);
        boolean isOne = simulation.runUntil(() -> components() == 1, POLL, Duration.ofMinutes(2));
        expect(isOne, "after two minutes with a tracker the peers form " + components() + " components");
        boolean isGrowing =
                simulation.runUntil(() -> factRecorder.height() >= blocks, POLL, longestFor(blocks, interval()));
        expect(isGrowing, "the chain is at height " + factRecorder.height() + " and should be at " + blocks);
    }

    /**
     * The longest time that this many blocks take, as proof of work is random; exceeded in less than one of a million
     * runs.
     */
    public static Duration longestFor(int blocks) {
        return longestFor(blocks, INTERVAL);
    }

    private static Duration longestFor(int blocks, Duration interval) {
        return interval.multipliedBy(10L + 4L * blocks);
    }

    /** The unit of all waits: {@link #INTERVAL}, or one slot where slots are longer. */
    Duration interval() {
        Duration slot = Duration.ofMillis(participants.spec().voting().slotMillis());
        return slot.compareTo(INTERVAL) > 0 ? slot : INTERVAL;
    }

    /** Starts these peers one after the other, within ten seconds. */
    public void startPeers(List<LabPeer> peers) {
        startPeers(peers, START_WINDOW);
    }

    public void startPeers(List<LabPeer> peers, Duration within) {
        Duration gap = within.dividedBy(Math.max(1, peers.size()));
        for (LabPeer peer : peers) {
            simulation.start(peer);
            simulation.run(gap);
        }
    }

    /** Newcomers join with a capsule that names four running peers and no tracker. */
    public List<LabPeer> join(int count) {
        return join(count, List.of(), DOORS);
    }

    /** Newcomers join with a capsule that names the tracker and one running peer. */
    public List<LabPeer> joinThroughOneDoor(int count) {
        return join(count, List.of(TRACKER), 1);
    }

    /** Newcomers join with a capsule that names these trackers and up to this many running peers. */
    public List<LabPeer> join(int count, List<String> trackers, int doorsMax) {
        List<Door> doors = doors(honest(), doorsMax);
        List<LabPeer> newcomers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            newcomers.add(add(participants.newcomer(simulation.peers().size(), trackers, doors), Peer::new));
        }
        startPeers(newcomers);
        return newcomers;
    }

    /** Adds an untrusted peer that has the key of this peer's validator and knows these peers. */
    public LabPeer addClone(LabPeer original, List<LabPeer> known) {
        PeerPlan plan = participants.newcomer(simulation.peers().size(), doors(known, DOORS));
        return addUntrusted(plan.votingAs(original.plan().validator()), Peer::new);
    }

    /** Adds an untrusted peer with this share of the total hash rate. */
    public LabPeer addMiner(double share) {
        return addUntrusted(participants.miner(simulation.peers().size(), doors(honest(), DOORS), share), Peer::new);
    }

    /** Names peers that can be dialled first, as a capsule does. */
    private static List<Door> doors(List<LabPeer> known, int doorsMax) {
        return known.stream()
                .sorted(Comparator.comparing(peer ->
                        peer.plan().home().filter(kind -> !kind.isDialable()).isPresent()))
                .limit(doorsMax)
                .map(peer -> new Door(peer.node(), peer.plan().endpoint()))
                .toList();
    }

    /** Adds a peer, which is not started yet. */
    public LabPeer add(PeerPlan plan, PeerFactory peerFactory) {
        return addPlaced(scenario.place(plan, simulation.peers().size(), this), peerFactory);
    }

    private LabPeer addPlaced(PeerPlan plan, PeerFactory peerFactory) {
        LabPeer peer = simulation.add(plan, peerFactory);
        addresses.add(plan.rewardTo());
        if (participants.spec().membership().isOn()) {
            addresses.add(Address.of(plan.key().publicKey()));
        }
        return peer;
    }

    /** Lets the invariants count the units of a further account. */
    public void watch(Address account) {
        addresses.add(account);
    }

    /** Adds an untrusted peer, which is not started yet. */
    public LabPeer addUntrusted(PeerPlan plan, PeerFactory peerFactory) {
        LabPeer peer = addPlaced(plan, peerFactory);
        untrustedPeers.add(peer);
        return peer;
    }

    /** Expects that all honest peers come to one tip that includes every acknowledged payment. */
    public void expectAgreement() {
        Agreement.reach(this);
    }

    /** Stops mining on all running peers, for scenarios that need no blocks. */
    public void stopMining() {
        instructMiners(new Instruction.StopMining());
    }

    void startMining() {
        instructMiners(new Instruction.StartMining());
    }

    public void stopMining(LabPeer peer) {
        simulation.instruct(peer, new Instruction.StopMining());
    }

    private void instructMiners(Instruction instruction) {
        for (LabPeer peer : simulation.living()) {
            if (peer.plan().isMining()) {
                simulation.instruct(peer, instruction);
            }
        }
    }

    // ------------------------------------------------------------------ state

    public Simulation simulation() {
        return simulation;
    }

    /** How many peers exist from the start. */
    public int founders() {
        return founders;
    }

    public HomeShare homeShare() {
        return homeShare;
    }

    public LabTracker tracker() {
        return tracker;
    }

    public Participants participants() {
        return participants;
    }

    /** Times from the start of each honest peer to its links and to the chain. */
    public JoinTimes joinTimes() {
        return joinTimes;
    }

    /** A control run: the same seed and number of peers, before anything has happened. */
    public ScenarioRun controlRun(Scenario control) {
        return new ScenarioRun(simulation.seed(), founders, control, homeShare);
    }

    public SimulatedPayments paymentLoad() {
        return paymentLoad;
    }

    public FactRecorder factRecorder() {
        return factRecorder;
    }

    public UntrustedPeers untrustedPeers() {
        return untrustedPeers;
    }

    public boolean isHonest(LabPeer peer) {
        return !untrustedPeers.contains(peer.node());
    }

    /** The honest peers that run now. */
    public List<LabPeer> honest() {
        return simulation.living().stream().filter(this::isHonest).toList();
    }

    public int components() {
        return Partitions.count(simulation, honest());
    }

    /** Number of different tips of the honest peers. */
    public long tips() {
        return honest().stream()
                .map(peer -> peer.view().orElseThrow().head().block())
                .distinct()
                .count();
    }

    /** The highest tip of an honest peer. */
    public long height() {
        return honest().stream()
                .mapToLong(peer -> peer.view().orElseThrow().head().height().value())
                .max()
                .orElse(0);
    }

    /** How many tracker calls honest peers needed so far, because they had no links and no peers to dial. */
    public long trackerCallsNeeded() {
        return honest().stream()
                .mapToLong(peer -> peer.view().orElseThrow().neighbourhood().trackerCallsNeeded())
                .sum();
    }

    /** Waits until the honest peers form one component. @return virtual seconds it took, or the limit */
    public double awaitOneComponent(Duration limit) {
        Duration from = simulation.elapsed();
        boolean isOne = simulation.runUntil(() -> components() == 1, POLL, limit);
        double seconds = seconds(simulation.elapsed().minus(from));
        expect(isOne, "after " + seconds + " s the peers still form " + components() + " components");
        return seconds;
    }

    /**
     * Runs for this long.
     *
     * @return virtual seconds, by samples, in which the honest peers were more than one component
     */
    public double secondsSplit(Duration time) {
        int splitSamples = 0;
        for (Duration passed = Duration.ZERO; passed.compareTo(time) < 0; passed = passed.plus(POLL)) {
            simulation.run(POLL);
            splitSamples += components() == 1 ? 0 : 1;
        }
        return splitSamples * seconds(POLL);
    }

    public static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    // ------------------------------------------------------------------ results

    public void measure(String figure, double value) {
        figures.put(figure, value);
    }

    public void measure(String figure, long count) {
        figures.put(figure, (double) count);
    }

    /** Records an event, which a failure names with all others. */
    public void note(String event) {
        events.add(event);
    }

    public boolean hasFailed() {
        return !failures.isEmpty();
    }

    /** Records a failure if the condition does not hold. */
    public void expect(boolean condition, String failure) {
        if (!condition) {
            failures.add(failure);
        }
    }

    /** Measures how long these peers took to get eight links, and expects that 95 % took no longer than this. */
    public void expectLinks(List<LabPeer> peers, double p95SecondsMax) {
        Distribution taken =
                new Distribution(peers.stream().map(joinTimes::secondsToLinks).toList());
        measure("linksMedianSeconds", taken.median());
        measure("linksP95Seconds", taken.quantile(0.95));
        measure("linksMaxSeconds", taken.max());
        expect(
                taken.quantile(0.95) <= p95SecondsMax,
                "95 % of the peers had enough links only after " + taken.quantile(0.95) + " s, at most "
                        + p95SecondsMax);
    }

    /** Measures how long these peers took to join, and expects that none took longer than this. */
    public void expectJoined(String group, List<LabPeer> peers, double secondsMax) {
        Distribution taken =
                new Distribution(peers.stream().map(joinTimes::secondsToJoin).toList());
        measure(group + "JoinedMedianSeconds", taken.median());
        measure(group + "JoinedP95Seconds", taken.quantile(0.95));
        measure(group + "JoinedMaxSeconds", taken.max());
        expect(taken.max() <= secondsMax, group + " joined only after " + taken.max() + " s, at most " + secondsMax);
    }

    /** Expects that this fault took effect; otherwise the run proves nothing. */
    public void expectFault(String fault) {
        expect(simulation.faultCounts().of(fault) > 0, "the fault '" + fault + "' never fired");
    }

    /** Adds the simulation of a further ledger to the report. */
    public void include(Simulation other) {
        included.add(other);
        other.faultCounts().all().forEach(simulation.faultCounts()::add);
    }

    private String fingerprint() {
        String all = included.stream().map(Simulation::fingerprint).reduce(simulation.fingerprint(), String::concat);
        return included.isEmpty()
                ? all
                : Hash.sha256(all.getBytes(StandardCharsets.UTF_8))
                        .hex()
                        .substring(0, simulation.fingerprint().length());
    }

    public RunReport report() {
        String history = events.isEmpty() ? "" : "; after: " + String.join("; ", events);
        String verdict = failures.isEmpty() ? RunReport.OK : String.join("; ", failures) + history;
        return new RunReport(
                simulation.seed(),
                fingerprint(),
                verdict,
                seconds(included.stream()
                        .map(Simulation::elapsed)
                        .reduce(simulation.elapsed(), BinaryOperator.maxBy(Comparator.naturalOrder()))),
                simulation.steps()
                        + included.stream().mapToLong(Simulation::steps).sum(),
                figures,
                simulation.faultCounts().all());
    }
}
