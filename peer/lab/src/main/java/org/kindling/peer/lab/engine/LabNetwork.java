package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.model.EventQueue;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.protocol.identity.Endpoint;

/**
 * Simulated network: secured links with latency, jitter, loss and partitions, peers behind NAT, and endpoints that
 * refuse or do not answer.
 *
 * <p>Messages travel as objects. Rationale: the encoding has tests of its own, and a thousand peers share one copy of
 * every block.
 */
public final class LabNetwork {
    private static final int EPHEMERAL_PORT_MIN = 32_768;
    private static final int EPHEMERAL_PORTS = 28_000;

    private static final long LAN_NANOS = 500_000;
    private static final int HOSTS_PER_OCTET = 250;

    /** A host that no peer has contacted. */
    private static final Endpoint STRANGER = new Endpoint("192.0.2.1", EPHEMERAL_PORT_MIN);

    private final Simulation simulation;
    private final NetworkConditions networkConditions;
    private final SplittableRandom random;
    private final Map<Endpoint, LabPeer> peersByEndpoint = new HashMap<>();
    private final Map<String, LabPeer> publicPeersByHost = new HashMap<>();
    private final Map<String, LabHome> homesByHost = new HashMap<>();
    private final Handshakes handshakes;
    private final Set<Pipe> stalled = new LinkedHashSet<>();
    private IntUnaryOperator sideOf = index -> 0;
    private boolean isSplit;
    private long extraNanos;
    private int addressChanges;
    private final Map<LabPeer, Downlink> downlinks = new HashMap<>();

    private static final class Downlink {
        long bytesPerSecond;
        long freeNanos;
    }

    LabNetwork(Simulation simulation, NetworkConditions networkConditions) {
        this.simulation = simulation;
        this.networkConditions = networkConditions;
        this.random = simulation.random().stream("network");
        this.handshakes = new Handshakes(simulation, this);
    }

    EventQueue eventQueue() {
        return simulation.eventQueue();
    }

    void register(LabPeer peer) {
        Endpoint endpoint = peer.plan().endpoint();
        Optional<HomeKind> kind = peer.plan().home();
        if (kind.isEmpty()) {
            peersByEndpoint.put(endpoint, peer);
            publicPeersByHost.put(endpoint.host(), peer);
            peer.locate(null);
            return;
        }
        LabHome home = homeAt(endpoint.host())
                .orElseGet(() -> new LabHome(simulation, kind.get(), endpoint.host(), peer.index()));
        home.add(peer);
        list(home, peer);
    }

    /** Routes the present addresses of this peer to its home. */
    void list(LabHome home, LabPeer peer) {
        homesByHost.put(home.address(), home);
        home.ipv6Endpoint(peer).ifPresent(endpoint -> homesByHost.put(endpoint.host(), home));
        peer.locate(home);
    }

    /** Takes all addresses from a home. @return an unused address in the same network group */
    String vacate(LabHome home) {
        homesByHost.values().removeIf(home::equals);
        String[] octets = home.address().split("\\.", -1);
        int number = addressChanges++;
        return octets[0] + "." + octets[1] + "." + (2 + number / HOSTS_PER_OCTET % HOSTS_PER_OCTET) + "."
                + (1 + number % HOSTS_PER_OCTET);
    }

    void unregister(LabPeer peer) {
        peersByEndpoint.remove(peer.plan().endpoint());
        publicPeersByHost.remove(peer.plan().endpoint().host(), peer);
        peer.home().ifPresent(home -> home.remove(peer));
    }

    Optional<LabHome> homeAt(String host) {
        return Optional.ofNullable(homesByHost.get(host));
    }

    /** The peer outside homes to whose machine a packet goes; one that is not reachable gets only answers. */
    Optional<LabPeer> publicPeerAt(Endpoint endpoint) {
        LabPeer listening = peersByEndpoint.get(endpoint);
        return listening != null
                ? Optional.of(listening).filter(peer -> peer.plan().isReachable())
                : Optional.ofNullable(publicPeersByHost.get(endpoint.host()));
    }

    /** The running peer that would accept a new connection from the internet; changes nothing. */
    Optional<LabPeer> listenerAt(Endpoint from, Endpoint to) {
        return Optional.ofNullable(peersByEndpoint.get(to))
                .filter(peer -> peer.plan().isReachable())
                .or(() -> homeAt(to.host()).flatMap(home -> home.listenerFor(from, to)))
                .filter(LabPeer::isAlive);
    }

    /** Whether any host in the internet reaches this running peer at this endpoint now. */
    public boolean isDialable(LabPeer peer, Endpoint at) {
        return listenerAt(STRANGER, at).equals(Optional.of(peer));
    }

    // ------------------------------------------------------------------ partitions

    /** Partitions the network: only peers on the same side reach each other. Trackers are on side 0. */
    public void split(IntUnaryOperator sideOfIndex) {
        sideOf = sideOfIndex;
        isSplit = true;
        simulation.faultCounts().count("partition");
    }

    /** Ends the partition; links that survived it deliver their stalled messages in order. */
    public void heal() {
        isSplit = false;
        List<Pipe> waiting = new ArrayList<>(stalled);
        stalled.clear();
        waiting.forEach(Pipe::resume);
    }

    /** Whether a partition separates these two peers now. */
    public boolean isPartitioned(LabPeer one, LabPeer other) {
        return isSplit && sideOf.applyAsInt(one.index()) != sideOf.applyAsInt(other.index());
    }

    boolean isPartitionedFromTrackers(LabPeer peer) {
        return isSplit && sideOf.applyAsInt(peer.index()) != 0;
    }

    void stalled(Pipe pipe) {
        simulation.faultCounts().count("message-stalled");
        stalled.add(pipe);
    }

    /** Adds this much latency to every message from now on. */
    public void delay(Duration extra) {
        extraNanos = extra.toNanos();
        simulation.faultCounts().count("messages-delayed");
    }

    // ------------------------------------------------------------------ message latency

    /** Lets all messages to this peer share one line of this speed. */
    public void limitDownlink(LabPeer peer, long bytesPerSecond) {
        downlinks.computeIfAbsent(peer, first -> new Downlink()).bytesPerSecond = bytesPerSecond;
    }

    /** Sends bytes outside of links, as HTTP does, through the same uplink. Neither machine needs to run a peer. */
    public void carry(LabPeer from, LabPeer to, int sizeBytes, Runnable arrival) {
        eventQueue().after(travelNanos(from, to, sizeBytes), arrival);
    }

    /** Time for one message of this size: latency, jitter, retransmissions and the queue of the sender's uplink. */
    long travelNanos(LabPeer from, LabPeer to, int sizeBytes) {
        long nanos = jittered(latencyNanos(from, to)) + extraNanos;
        long lossNanos = networkConditions.retransmitMillis() * 1_000_000;
        while (networkConditions.loss() > 0 && random.nextDouble() < networkConditions.loss()) {
            simulation.faultCounts().count("packet-lost");
            nanos += lossNanos;
            lossNanos *= 2;
        }
        if (networkConditions.bytesPerSecond() > 0) {
            nanos += from.queueToSend(sizeBytes * 1_000_000_000L / networkConditions.bytesPerSecond());
        }
        Downlink line = downlinks.isEmpty() ? null : downlinks.get(to);
        if (line != null) {
            long nowNanos = eventQueue().nanos();
            line.freeNanos = Math.max(line.freeNanos, nowNanos) + sizeBytes * 1_000_000_000L / line.bytesPerSecond;
            nanos += line.freeNanos - nowNanos;
        }
        return nanos;
    }

    /** Time for a datagram, which is never repeated; a negative number if it is lost. */
    long datagramNanos(LabPeer from, LabPeer to, SplittableRandom datagrams) {
        boolean isLost = isPartitioned(from, to) || datagrams.nextDouble() < networkConditions.loss();
        return isLost ? -1 : latencyNanos(from, to) + extraNanos;
    }

    /** Time for one packet of a handshake. */
    long packetNanos(LabPeer from, LabPeer to) {
        return jittered(latencyNanos(from, to)) + extraNanos;
    }

    /** Draws whether one packet of a handshake is lost. */
    boolean isLost(LabPeer from, LabPeer to, SplittableRandom packets) {
        return from.site() != to.site() && packets.nextDouble() < networkConditions.loss();
    }

    private long jittered(long nanos) {
        double factor = 1 + networkConditions.jitter() * (2 * random.nextDouble() - 1);
        return (long) (nanos * factor);
    }

    /** One-way latency between two peers, constant for each pair. */
    private long latencyNanos(LabPeer one, LabPeer other) {
        if (one.home().isPresent() && one.home().equals(other.home())) {
            return LAN_NANOS;
        }
        double share = simulation.random().ofPair(one.site(), other.site());
        double millis = networkConditions.latencyMillisMin()
                + share * (networkConditions.latencyMillisMax() - networkConditions.latencyMillisMin());
        return (long) (millis * 1e6);
    }

    // ------------------------------------------------------------------ dialling

    void openHole(LabPeer peer, Action.OpenHole hole) {
        handshakes.openHole(peer, hole);
    }

    /** An ordinary dial that passes no router needs no single packets. */
    void dial(LabPeer dialler, Action.Dial dial) {
        if (dial.mode() != Action.Dial.Mode.ORDINARY
                || dialler.home().isPresent()
                || homesByHost.containsKey(dial.endpoint().host())) {
            handshakes.dial(dialler, dial);
            return;
        }
        LabPeer target = peersByEndpoint.get(dial.endpoint());
        long timeoutNanos = dial.timeoutMillis() * 1_000_000;
        if (target == null || !target.plan().isReachable() || isPartitioned(dialler, target)) {
            simulation.faultCounts().count("dial-unanswered");
            fail(dialler, dial, timeoutNanos, "timed out");
            return;
        }
        long roundTripNanos = 2 * jittered(latencyNanos(dialler, target));
        if (!target.isAlive()) {
            simulation.faultCounts().count("dial-refused");
            fail(dialler, dial, Math.min(roundTripNanos, timeoutNanos), "connection refused");
            return;
        }
        long readyNanos = roundTripNanos * 3 / 2;
        if (readyNanos > timeoutNanos) {
            simulation.faultCounts().count("dial-too-slow");
            fail(dialler, dial, timeoutNanos, "timed out");
            return;
        }
        int incarnation = dialler.incarnation();
        int targetIncarnation = target.incarnation();
        eventQueue().after(readyNanos, () -> {
            if (dialler.incarnation() == incarnation && dialler.isDialling(dial.link())) {
                answer(dialler, target, targetIncarnation, dial);
            }
        });
    }

    private void answer(LabPeer dialler, LabPeer target, int targetIncarnation, Action.Dial dial) {
        if (target.incarnation() != targetIncarnation || !target.isAlive() || isPartitioned(dialler, target)) {
            dialler.dialFailed(dial.link(), "connection reset");
            return;
        }
        mismatch(dial, target).ifPresentOrElse(reason -> dialler.dialFailed(dial.link(), reason), () -> {
            Endpoint seenFrom = new Endpoint(dialler.plan().endpoint().host(), ephemeralPort(random));
            announce(join(dialler, target, dial), dial, seenFrom);
        });
    }

    static int ephemeralPort(SplittableRandom ports) {
        return EPHEMERAL_PORT_MIN + ports.nextInt(EPHEMERAL_PORTS);
    }

    /** Why the dial fails, if it expects another node than this one. */
    static Optional<String> mismatch(Action.Dial dial, LabPeer target) {
        return dial.expected()
                .filter(expected -> !expected.equals(target.node()))
                .map(expected -> "node " + target.node() + " answers there, not " + expected);
    }

    /** Opens a link. @return the dialling peer's end */
    LabLink join(LabPeer dialler, LabPeer target, Action.Dial dial) {
        LabLink diallerEnd = LabLink.join(this, dialler, dial.link(), target, target.nextInbound());
        dialler.dialled(diallerEnd);
        target.accepted(diallerEnd.other());
        return diallerEnd;
    }

    /** Tells both peers of their new link. */
    void announce(LabLink diallerEnd, Action.Dial dial, Endpoint seenFrom) {
        LabPeer dialler = diallerEnd.owner();
        LabPeer target = diallerEnd.other().owner();
        target.deliver(new Event.Connected(
                diallerEnd.other().id(), dialler.plan().key().publicKey(), seenFrom, target.clockMillis()));
        if (diallerEnd.isOpen()) {
            dialler.deliver(new Event.Connected(
                    dial.link(), target.plan().key().publicKey(), dial.endpoint(), dialler.clockMillis()));
        }
    }

    void fail(LabPeer dialler, Action.Dial dial, long afterNanos, String reason) {
        int incarnation = dialler.incarnation();
        eventQueue().after(afterNanos, () -> {
            if (dialler.incarnation() == incarnation && dialler.isDialling(dial.link())) {
                dialler.dialFailed(dial.link(), reason);
            }
        });
    }
}
