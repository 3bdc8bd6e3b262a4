package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Actor;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.lab.model.PeerFactory;
import org.kindling.peer.lab.model.PeerPlan;
import org.kindling.peer.lab.nat.Passage;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.RuleSet;

/** One simulated peer across restarts: its current process (an {@link Actor}), its disk, its links and its timer. */
public final class LabPeer {
    private static final int STEPS_AT_ONCE_MAX = 100_000;

    private final Simulation simulation;
    private final int index;
    private PeerPlan plan;
    private final NodeId node;
    private final PeerFactory peerFactory;
    private final LabDisk disk;
    private final LabFiles files;
    private final SimulatedActions simulatedActions;
    private final TreeMap<LinkId, LabLink> links = new TreeMap<>();
    private final TreeSet<LinkId> dialling = new TreeSet<>();
    private final Set<String> hosts = new LinkedHashSet<>();
    private @Nullable LabHome home;
    private boolean answersInLan;
    private @Nullable Actor actor;
    private Duration clockAhead = Duration.ZERO;
    private int incarnation;
    private long lastInbound;
    private long timerFiredNanos;
    private long wakeNanos;
    private long scheduledWakeNanos = Long.MAX_VALUE;
    private long uplinkFreeNanos;
    private long lastStepNanos;
    private int stepsAtOnce;
    private long extraWorkNanos;
    /** Events that arrive while the peer is suspended; null while it runs. */
    private @Nullable List<Event> suspended;

    LabPeer(Simulation simulation, int index, PeerPlan plan, PeerFactory peerFactory) {
        this.simulation = simulation;
        this.index = index;
        this.plan = plan;
        this.node = NodeId.of(plan.key().publicKey());
        this.peerFactory = peerFactory;
        this.disk = new LabDisk(simulation, this);
        this.files = new LabFiles(simulation, this);
        this.simulatedActions = new SimulatedActions(this);
    }

    /** Position in the order of {@link Simulation#add}, from 0. */
    public int index() {
        return index;
    }

    public NodeId node() {
        return node;
    }

    /** Its configuration, the same at every start until it moves. */
    public PeerPlan plan() {
        return plan;
    }

    /** Its disk, which survives crashes. */
    public LabDisk disk() {
        return disk;
    }

    public LabFiles files() {
        return files;
    }

    public boolean isAlive() {
        return actor != null;
    }

    /** How many times it has been started. */
    public int incarnation() {
        return incarnation;
    }

    /** A read-only view of the running peer; empty while it is stopped. */
    public Optional<PeerView> view() {
        return actor == null ? Optional.empty() : Optional.of(actor.view());
    }

    /** Number of links in this direction, settled or not, including dials in progress. */
    public int links(Direction direction) {
        int count = direction == Direction.OUTBOUND ? dialling.size() : 0;
        for (LinkId link : links.keySet()) {
            if (link.direction() == direction) {
                count++;
            }
        }
        return count;
    }

    /** The home in which it is, if any. */
    public Optional<LabHome> home() {
        return Optional.ofNullable(home);
    }

    /** Whether others see or have seen it at this host. */
    public boolean wasAt(String host) {
        return hosts.contains(host);
    }

    /** Notes where it is now. */
    void locate(@Nullable LabHome in) {
        home = in;
        hosts.add(plan.endpoint().host());
        listeningEndpoint(/* isIpv6= */ false).ifPresent(endpoint -> hosts.add(endpoint.host()));
        listeningEndpoint(/* isIpv6= */ true).ifPresent(endpoint -> hosts.add(endpoint.host()));
    }

    /** Its home has another public address. */
    void readdress(String host) {
        Endpoint before = plan.endpoint();
        plan = plan.with(to -> to.endpoint = new Endpoint(host, before.port()));
        simulation.hashTable().moved(before, this);
    }

    /** Its port at the address of its machine; empty if the machine has none of that family. */
    Optional<Endpoint> listeningEndpoint(boolean isIpv6) {
        if (home == null) {
            return isIpv6 ? Optional.empty() : Optional.of(plan.endpoint());
        }
        return isIpv6 ? home.ipv6Endpoint(this) : Optional.of(home.lanEndpoint(this));
    }

    /** A packet of a handshake leaves its machine. */
    Passage leave(Endpoint local, Endpoint remote) {
        return home == null ? Passage.direct(local) : home.leave(local, remote);
    }

    /** Whether it answers queries in its LAN: it has that seed, or has asked the LAN since its start. */
    boolean answersInLan() {
        return answersInLan;
    }

    void askedLan() {
        answersInLan = true;
    }

    /** The position that determines its latency to others. */
    int site() {
        return home == null ? index : home.site();
    }

    public Simulation simulation() {
        return simulation;
    }

    // ------------------------------------------------------------------ start and crash

    /** Installs the latest release, which runs from the next start on. */
    public void update() {
        plan = plan.with(to -> to.rulesVersionMax = RuleSet.LATEST_VERSION);
    }

    /** Sets the clock skew; negative if the clock is behind. That of a running peer can only grow. */
    public void setClockAhead(Duration ahead) {
        Check.argument(
                actor == null || ahead.compareTo(clockAhead) >= 0,
                "the clock of the running peer %s cannot go back",
                index);
        clockAhead = ahead;
    }

    /** What its clock shows, Unix time. */
    public long clockMillis() {
        return clock().toEpochMilli();
    }

    private Instant clock() {
        return simulation.now().plus(clockAhead);
    }

    void start() {
        Check.argument(actor == null, "peer %s is already running", index);
        incarnation++;
        long streamNumber = ((long) index << 20) + incarnation;
        actor = peerFactory.of(
                plan.setup(simulation.random().stream("peer", streamNumber), disk), disk.storedState(), clock());
        simulation.listeners().forEach(listener -> listener.started(this));
        if (plan.seeds().contains(Seed.DHT)) {
            simulation.hashTable().join(this);
        }
        answersInLan = plan.seeds().contains(Seed.LAN);
        home().ifPresent(own -> own.started(this));
        deliver(new Event.TimerFired());
        files.started();
    }

    /** Stops the peer as a power cut or {@code kill -9} does: nothing more is sent or written, and its links reset. */
    void crash() {
        Check.argument(actor != null, "peer %s is not running", index);
        actor = null;
        suspended = null;
        scheduledWakeNanos = Long.MAX_VALUE;
        new ArrayList<>(links.values()).forEach(end -> end.close("connection reset"));
        dialling.clear();
        simulation.signalling().stopped(this);
        disk.crash();
        files.crash();
        simulation.faultCounts().count("peer-killed");
    }

    /** Pauses a running peer as SIGSTOP or a long garbage collection does: its links stay open, and its events wait. */
    public void suspend() {
        Check.argument(actor != null && suspended == null, "peer %s is stopped or suspended", index);
        suspended = new ArrayList<>();
        simulation.faultCounts().count("peer-suspended");
    }

    /** Resumes a suspended peer and delivers all waiting events. */
    public void resume() {
        List<Event> waiting = suspended;
        suspended = null;
        if (waiting != null) {
            waiting.forEach(this::deliver);
        }
    }

    /** Resumes a peer whose whole machine has slept, so that its clock jumps. */
    public void wakeAfter(Duration sleep) {
        resume();
        deliver(new Event.ClockJumped(sleep.toMillis()));
    }

    /** Changes the configuration of a stopped peer, apart from its node key. */
    public void reconfigure(PeerPlan other) {
        Check.argument(actor == null, "peer %s is running", index);
        simulation.network().unregister(this);
        plan = other;
        simulation.network().register(this);
    }

    /** Moves a running peer to another address, as a laptop does: the other ends of its links do not notice. */
    void move(Endpoint endpoint) {
        simulation.network().unregister(this);
        plan = plan.with(to -> to.endpoint = endpoint);
        simulation.network().register(this);
        home().ifPresent(own -> own.started(this));
        List<LinkId> cut = List.copyOf(links.keySet());
        List.copyOf(links.values()).forEach(LabLink::markClosed);
        simulation.faultCounts().count("address-changed");
        deliver(new Event.AddressesChanged(cut));
    }

    public boolean isSuspended() {
        return suspended != null;
    }

    /** Adds this much time to each urgent computation of this peer from now on. */
    public void slowDown(Duration extraWork) {
        extraWorkNanos = extraWork.toNanos();
        simulation.faultCounts().count("peer-slowed");
    }

    long extraWorkNanos() {
        return extraWorkNanos;
    }

    // ------------------------------------------------------------------ steps

    /**
     * Delivers an event to the peer and performs the resulting actions. Every event goes through here; a stopped peer
     * gets none.
     */
    void deliver(Event event) {
        Actor process = actor;
        if (process == null) {
            return;
        }
        if (suspended != null) {
            suspended.add(event);
            return;
        }
        detectLivelock();
        Step step = step(process, event);
        simulation.stepped(this, event, step);
        for (Action action : step.actions()) {
            action.visit(simulatedActions);
        }
        wakeNanos = Math.max(
                simulation.eventQueue().nanosAt(step.wakeAt().minus(clockAhead)),
                timerFiredNanos + simulation.timerPauseNanos());
        scheduleWake();
    }

    private Step step(Actor process, Event event) {
        try {
            return process.step(clock(), event);
        } catch (RuntimeException e) {
            String how = e + " at " + event.getClass().getSimpleName();
            throw new InvariantViolation("a peer never crashes", how, this, simulation, e);
        }
    }

    private void detectLivelock() {
        long nanos = simulation.eventQueue().nanos();
        stepsAtOnce = nanos == lastStepNanos ? stepsAtOnce + 1 : 0;
        lastStepNanos = nanos;
        if (stepsAtOnce > STEPS_AT_ONCE_MAX) {
            throw new InvariantViolation(
                    "a peer never spins", stepsAtOnce + " steps at the same virtual time", this, simulation, null);
        }
    }

    /** Delivers the event after a delay, unless the peer has been restarted by then. */
    void deliverAfter(long delayNanos, Event event) {
        int thisIncarnation = incarnation;
        simulation.eventQueue().after(delayNanos, () -> {
            if (incarnation == thisIncarnation) {
                deliver(event);
            }
        });
    }

    /** Keeps at most one wake-up in the queue: if it fires before the peer wants to wake, it is scheduled again. */
    private void scheduleWake() {
        if (wakeNanos < scheduledWakeNanos) {
            scheduledWakeNanos = wakeNanos;
            int thisIncarnation = incarnation;
            long at = wakeNanos;
            simulation.eventQueue().at(at, () -> onTimer(thisIncarnation, at));
        }
    }

    private void onTimer(int ofIncarnation, long at) {
        if (incarnation != ofIncarnation || actor == null || scheduledWakeNanos != at) {
            return;
        }
        scheduledWakeNanos = Long.MAX_VALUE;
        if (wakeNanos <= simulation.eventQueue().nanos()) {
            timerFiredNanos = simulation.eventQueue().nanos();
            deliver(new Event.TimerFired());
        } else {
            scheduleWake();
        }
    }

    // ------------------------------------------------------------------ links

    void dial(Action.Dial dial) {
        dialling.add(dial.link());
        simulation.network().dial(this, dial);
    }

    boolean isDialling(LinkId link) {
        return dialling.contains(link);
    }

    void dialFailed(LinkId link, String reason) {
        dialling.remove(link);
        deliver(new Event.DialFailed(link, reason));
    }

    void dialled(LabLink end) {
        dialling.remove(end.id());
        links.put(end.id(), end);
    }

    void accepted(LabLink end) {
        links.put(end.id(), end);
    }

    LinkId nextInbound() {
        return new LinkId(Direction.INBOUND, ++lastInbound);
    }

    void removeLink(LinkId link) {
        links.remove(link);
    }

    /** The link with this id, if it is open. */
    @Nullable
    LabLink link(LinkId link) {
        return links.get(link);
    }

    void closeLink(LinkId link, String reason) {
        dialling.remove(link);
        LabLink end = links.get(link);
        if (end != null) {
            end.close(reason);
        }
    }

    /** Whether a link to the other peer is open at both ends and known to their routers. */
    public boolean isLinkedTo(LabPeer other) {
        for (LabLink end : links.values()) {
            if (end.other().owner() == other
                    && end.other().isOpen()
                    && end.isRouted()
                    && end.other().isRouted()) {
                return true;
            }
        }
        return false;
    }

    /** Queues data on the uplink. @return nanoseconds until the last byte is sent */
    long queueToSend(long sendingNanos) {
        long nowNanos = simulation.eventQueue().nanos();
        uplinkFreeNanos = Math.max(uplinkFreeNanos, nowNanos) + sendingNanos;
        return uplinkFreeNanos - nowNanos;
    }

    @Override
    public String toString() {
        return "peer " + index;
    }
}
