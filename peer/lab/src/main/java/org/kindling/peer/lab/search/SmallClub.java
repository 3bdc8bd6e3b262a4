package org.kindling.peer.lab.search;

import static org.kindling.peer.lab.scenario.membership.LabClub.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.Peer;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.lab.engine.LabPeer;
import org.kindling.peer.lab.engine.LabRegister;
import org.kindling.peer.lab.engine.Partitions;
import org.kindling.peer.lab.engine.Simulation;
import org.kindling.peer.lab.invariant.InvariantChecker;
import org.kindling.peer.lab.invariant.Invariants;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.scenario.ScenarioRun;
import org.kindling.peer.lab.scenario.rules.LedgerAudit;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;

/** The machines of a small club in one run, what happens to them, and the properties that were found broken. */
final class SmallClub {

    private static final Duration WEEKS = Duration.ofDays(21);

    private final Founding founding;
    private final Set<PublicKey> leavers = new HashSet<>();
    private final NetworkSpec spec;
    private final Simulation simulation;
    private final InvariantChecker invariants;
    private final LabRegister<LedgerAudit> audits;
    private final Map<LabPeer, Instant> asleepSince = new HashMap<>();
    private final Set<LabPeer> cutOff = new HashSet<>();
    private final Set<LabPeer> lost = new HashSet<>();
    private final Map<LabPeer, Duration> wrongClocks = new HashMap<>();
    private final Map<ClubProperty, String> broken = new EnumMap<>(ClubProperty.class);
    private final List<String> log = new ArrayList<>();
    private final List<Address> holders = new ArrayList<>();
    private final List<KeyPair> newcomers = new ArrayList<>();

    /** The club whose log and results this one shares, as its second ledger. */
    private Optional<SmallClub> first = Optional.empty();

    private int moves;

    SmallClub(Founding founding, List<PeerPlan> plans, long seed) {
        this.founding = founding;
        this.spec = plans.get(0).spec();
        this.simulation = new Simulation(seed, NetworkConditions.fair());
        this.audits = new LabRegister<>(() -> new LedgerAudit(spec, simulation.peers()), LedgerAudit::read);
        simulation.addTracker(ScenarioRun.TRACKER);
        plans.forEach(plan -> simulation.add(plan, Peer::new));
        people().forEach(key -> holders.add(Founding.addressOf(key)));
        spec.voting().founders().forEach(founder -> holders.add(Bond.founding(founder.validator())));
        this.invariants = new InvariantChecker(
                simulation, Invariants.exceptFinality(spec, holders, simulation.faultCounts()), any -> true);
        simulation.addListener(invariants);
    }

    Founding founding() {
        return founding;
    }

    NetworkSpec spec() {
        return spec;
    }

    Simulation simulation() {
        return simulation;
    }

    void reportTo(SmallClub club) {
        first = Optional.of(club);
    }

    /** Lets the invariants count the units of a further account. */
    void watch(Address account) {
        holders.add(account);
    }

    /** A further one of the {@link #people}. */
    KeyPair newcomer() {
        KeyPair key = Founding.key("newcomer " + newcomers.size());
        newcomers.add(key);
        watch(Founding.addressOf(key));
        return key;
    }

    /** The keys that can be members or own units. */
    List<KeyPair> people() {
        Set<KeyPair> all = new LinkedHashSet<>(founding.admins());
        all.addAll(List.of(Founding.EVE, Founding.ANNA, Founding.BOB));
        simulation
                .peers()
                .forEach(machine ->
                        all.addAll(List.of(machine.plan().key(), machine.plan().validator())));
        all.addAll(newcomers);
        return List.copyOf(all);
    }

    // ------------------------------------------------------------------ machines

    /** The machines that are not lost. */
    List<LabPeer> machines() {
        return simulation.peers().stream()
                .filter(machine -> !lost.contains(machine))
                .toList();
    }

    /** The same, beginning with the one of this number or the next. */
    List<LabPeer> from(int number) {
        return machines().stream()
                .sorted(Comparator.comparingInt(
                        machine -> Math.floorMod(machine.index() - number, founding.machines())))
                .toList();
    }

    List<LabPeer> running() {
        return simulation.peers().stream().filter(SmallClub::runs).toList();
    }

    static boolean runs(LabPeer machine) {
        return machine.isAlive() && !machine.isSuspended();
    }

    static PublicKey validatorOf(LabPeer machine) {
        return machine.plan().validator().publicKey();
    }

    LabPeer machineOf(PublicKey validator) {
        return simulation.peers().stream()
                .filter(machine -> validatorOf(machine).equals(validator))
                .findFirst()
                .orElseThrow();
    }

    boolean isLost(PublicKey validator) {
        return lost.contains(machineOf(validator));
    }

    boolean reaches(LabPeer machine, LabPeer other) {
        return runs(other) && !simulation.network().isPartitioned(machine, other);
    }

    /** Whether all machines that are not lost run, and reach each other and the tracker. */
    boolean isWhole() {
        return cutOff.isEmpty() && running().equals(machines());
    }

    /** Whether all running machines are linked, directly or through others. */
    boolean isLinked() {
        return Partitions.count(simulation, running()) == 1;
    }

    /** Whether the club is whole and linked, with right clocks, and no peer has advice. */
    boolean isSound() {
        return isWhole()
                && isLinked()
                && running().stream().allMatch(any -> view(any).remedies().isEmpty() && !hasWrongClock(any));
    }

    boolean hasWrongClock(LabPeer machine) {
        return wrongClocks.containsKey(machine);
    }

    long clocksAhead() {
        return wrongClocks.values().stream()
                .filter(ahead -> !ahead.isNegative())
                .count();
    }

    // ------------------------------------------------------------------ what happens to them

    /** Starts or wakes the machine, unless it runs. */
    void start(LabPeer machine) {
        Instant since = asleepSince.remove(machine);
        if (since != null) {
            route();
            machine.wakeAfter(Duration.between(since, simulation.now()));
        } else if (!machine.isAlive()) {
            simulation.start(machine);
        }
    }

    void stop(LabPeer machine) {
        if (runs(machine)) {
            simulation.shutDown(machine);
        } else if (asleepSince.remove(machine) != null) {
            simulation.crash(machine);
            route();
        }
    }

    void restart(LabPeer machine, Runnable meanwhile) {
        stop(machine);
        meanwhile.run();
        start(machine);
    }

    /** A sleeping machine answers no packet, and its links are not closed. */
    void suspend(LabPeer machine) {
        machine.suspend();
        asleepSince.put(machine, simulation.now());
        route();
    }

    /** The last machine is never lost. */
    void lose(LabPeer machine) {
        if (machines().size() > 1) {
            note(machine + " is gone for good");
            stop(machine);
            lost.add(machine);
            wrongClocks.remove(machine);
        }
    }

    void setClock(LabPeer machine, Duration ahead) {
        restart(machine, () -> {
            machine.setClockAhead(ahead);
            wrongClocks.put(machine, ahead);
            wrongClocks.remove(machine, Duration.ZERO);
        });
    }

    /** Stops the running machines for weeks; sleeping ones sleep on, and keep their addresses. */
    void pauseForWeeks() {
        running().forEach(this::stop);
        simulation.run(WEEKS);
        moves++;
        for (LabPeer machine : machines()) {
            Endpoint next = Founding.endpoint(machine.index(), moves);
            if (!machine.isAlive()) {
                machine.reconfigure(
                        machine.plan().with(to -> to.endpoint = next).advertising(List.of(next)));
            }
        }
    }

    /** Separates these machines from the others and from the tracker, and ends an earlier split. */
    void split(List<LabPeer> side) {
        cutOff.clear();
        cutOff.addAll(side);
        route();
    }

    void heal() {
        split(List.of());
        machines().forEach(this::start);
    }

    private void route() {
        simulation.network().heal();
        if (!cutOff.isEmpty() || !asleepSince.isEmpty()) {
            int[] sides = simulation.peers().stream().mapToInt(this::sideOf).toArray();
            simulation.network().split(index -> sides[index]);
        }
    }

    private int sideOf(LabPeer machine) {
        if (asleepSince.containsKey(machine)) {
            return 2 + machine.index();
        }
        return cutOff.contains(machine) ? 1 : 0;
    }

    // ------------------------------------------------------------------ time and results

    /** Runs for one slot, and then until the condition holds or so many slots are over. */
    boolean await(BooleanSupplier condition, int slotsMax) {
        simulation.run(Founding.SLOT);
        boolean holds = simulation.runUntil(condition, Founding.SLOT, Founding.SLOT.multipliedBy(slotsMax - 1));
        invariants.checkpoint();
        return holds;
    }

    /** Runs until all running peers rest and are linked where they can be, or so many slots are over. */
    boolean awaitRest(int slotsMax) {
        return await(() -> running().stream().allMatch(this::rests), slotsMax);
    }

    private boolean rests(LabPeer machine) {
        PeerView view = view(machine);
        return view.rules().isResting()
                && running().stream()
                        .filter(other -> !other.equals(machine) && reaches(machine, other))
                        .allMatch(other -> isLinked(machine, other)
                                && view(other).head().block().equals(view.head().block()));
    }

    static boolean isLinked(LabPeer machine, LabPeer other) {
        return view(machine).links().stream().anyMatch(link -> link.node().equals(other.node()));
    }

    /** The audit of a running peer's best chain, which must be complete. */
    LedgerAudit audit(LabPeer at) {
        return audits.of(at).orElseThrow();
    }

    /** The blocks of a peer's best chain after genesis. */
    static List<Block> blocksOf(PeerView view) {
        return LongStream.rangeClosed(1, view.head().height().value())
                .mapToObj(height -> view.headerAt(Height.of(height)).flatMap(header -> view.block(header.id())))
                .flatMap(Optional::stream)
                .toList();
    }

    void note(String what) {
        String time = simulation.now().toString().substring(0, "2026-01-01T00:00:00".length());
        first.orElse(this).log.add(time + "  " + where() + what);
    }

    private String where() {
        return first.isPresent() ? "in the " + spec.name() + ", " : "";
    }

    /** Counts a step that a search should reach. */
    void count(String what) {
        first.orElse(this).simulation.faultCounts().count(what);
    }

    /** Keeps the first failure of each property. */
    void fail(ClubProperty property, String how) {
        if (first.orElse(this).broken.putIfAbsent(property, where() + how) == null) {
            note("broken: " + how);
        }
    }

    Map<ClubProperty, String> broken() {
        return broken;
    }

    List<String> log() {
        return log;
    }

    /** Of a checked child: the accounts whose owners have asked its parent for their whole balances. */
    Set<PublicKey> leavers() {
        return leavers;
    }
}
