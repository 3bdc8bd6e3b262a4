package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.model.EventQueue;
import org.kindling.peer.lab.model.NetworkConditions;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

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

    private final Simulation simulation;
    private final NetworkConditions networkConditions;
    private final SplittableRandom random;
    private final Map<Endpoint, LabPeer> peersByEndpoint = new HashMap<>();
    private final Set<Pipe> stalled = new LinkedHashSet<>();
    private IntUnaryOperator sideOf = index -> 0;
    private boolean isSplit;
    private long extraNanos;

    LabNetwork(Simulation simulation, NetworkConditions networkConditions) {
        this.simulation = simulation;
        this.networkConditions = networkConditions;
        this.random = simulation.random().stream("network");
    }

    EventQueue eventQueue() {
        return simulation.eventQueue();
    }

    void register(LabPeer peer) {
        peersByEndpoint.put(peer.plan().endpoint(), peer);
    }

    void unregister(LabPeer peer) {
        peersByEndpoint.remove(peer.plan().endpoint());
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
        return nanos;
    }

    /** Time for a datagram, which is never repeated; a negative number if it is lost. */
    long datagramNanos(LabPeer from, LabPeer to, SplittableRandom datagrams) {
        boolean isLost = isPartitioned(from, to) || datagrams.nextDouble() < networkConditions.loss();
        return isLost ? -1 : latencyNanos(from, to) + extraNanos;
    }

    private long jittered(long nanos) {
        double factor = 1 + networkConditions.jitter() * (2 * random.nextDouble() - 1);
        return (long) (nanos * factor);
    }

    /** One-way latency between two peers, constant for each pair. */
    private long latencyNanos(LabPeer one, LabPeer other) {
        double share = simulation.random().ofPair(one.index(), other.index());
        double millis = networkConditions.latencyMillisMin()
                + share * (networkConditions.latencyMillisMax() - networkConditions.latencyMillisMin());
        return (long) (millis * 1e6);
    }

    // ------------------------------------------------------------------ dialling

    void dial(LabPeer dialler, Action.Dial dial) {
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
        NodeId actual = target.node();
        if (dial.expected().isPresent() && !dial.expected().get().equals(actual)) {
            dialler.dialFailed(
                    dial.link(),
                    "node " + actual + " answers there, not " + dial.expected().get());
            return;
        }
        connect(dialler, target, dial);
    }

    private void connect(LabPeer dialler, LabPeer target, Action.Dial dial) {
        LinkId inbound = target.nextInbound();
        LabLink diallerEnd = LabLink.join(this, dialler, dial.link(), target, inbound);
        dialler.dialled(diallerEnd);
        target.accepted(diallerEnd.other());
        int port = EPHEMERAL_PORT_MIN + random.nextInt(EPHEMERAL_PORTS);
        Endpoint seenFrom = new Endpoint(dialler.plan().endpoint().host(), port);
        target.deliver(new Event.Connected(inbound, dialler.plan().key().publicKey(), seenFrom, target.clockMillis()));
        if (diallerEnd.isOpen()) {
            dialler.deliver(new Event.Connected(
                    dial.link(), target.plan().key().publicKey(), dial.endpoint(), dialler.clockMillis()));
        }
    }

    private void fail(LabPeer dialler, Action.Dial dial, long afterNanos, String reason) {
        int incarnation = dialler.incarnation();
        eventQueue().after(afterNanos, () -> {
            if (dialler.incarnation() == incarnation && dialler.isDialling(dial.link())) {
                dialler.dialFailed(dial.link(), reason);
            }
        });
    }
}
