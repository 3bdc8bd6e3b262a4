package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmReply;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.traversal.Signal;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.GroupRule;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;
import org.kindling.tracker.directory.service.AnnounceOutcome;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.signalling.SignallingLimits;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.kindling.tracker.directory.swarm.SwarmRequest;

/** A simulated tracker: the production {@link Directory} behind a simulated connection, with faults to inject. */
public final class LabTracker {
    private static final long ONE_WAY_NANOS_MIN = 10_000_000;
    private static final long ONE_WAY_NANOS_MAX = 40_000_000;
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private static final int ADDRESSES = 250;
    private static final int PORT = 80;
    private static final int CALLING_PORT = 61_000;

    /** How the tracker answers; {@link TrackerLies} says what each behaviour does to signals. */
    public enum Behaviour {
        HONEST,
        /** Refuses every connection, and has lost all leases when it returns. */
        DOWN,
        /** Loses all leases before every answer, as if it had just restarted. */
        EMPTY,
        /** Lists only peers that do not exist, half of them with invalid signatures. */
        FORGING,
        /** Hides one peer in five, always the same: reports it as absent to all others, and as listed to itself. */
        HIDING,
        /** Never names one peer in three, always the same, and reports these as listed but not named. */
        OMITTING,
        /**
         * As {@link #HIDING}, and reports a different start time to each peer, so that no two receipts can be compared.
         */
        HIDING_WITH_VARYING_START,
        /**
         * Nine of ten listed peers do not exist, though each record is correctly signed and claimed to be reached just
         * now.
         */
        INVENTING,
        /** As {@link #INVENTING}, but claims that these peers announced 16 to 60 seconds ago. */
        INVENTING_AS_OLD,
        /**
         * As {@link #INVENTING}, and tells each peer that it is seen at a private address, from which it could not
         * reach the invented ones anyway.
         */
        INVENTING_WITH_PRIVATE_ADDRESS;

        boolean isHiding() {
            return this == HIDING || this == OMITTING || this == HIDING_WITH_VARYING_START;
        }

        boolean isInventing() {
            return this == INVENTING || this == INVENTING_AS_OLD || this == INVENTING_WITH_PRIVATE_ADDRESS;
        }
    }

    private final Simulation simulation;
    private final String url;
    private final int number;
    private final SplittableRandom random;
    private final SignatureRule rule = SignatureRule.best();
    private final TrackerLies lies;
    private final KeyPair key;
    private DirectoryLimits limits = DirectoryLimits.standard();
    private Directory directory;
    private @Nullable Switchboard switchboard;
    private long starts;
    private Behaviour behaviour = Behaviour.HONEST;
    private long calls;
    private @Nullable LabPeer host;
    private int hostIncarnation;

    /** @param number determines its addresses */
    LabTracker(Simulation simulation, String url, int number) {
        this.number = number;
        this.simulation = simulation;
        this.url = url;
        this.random = simulation.random().stream("tracker " + url);
        this.key = KeyPair.fromSeed(Bytes.random(random, KeyPair.SEED_SIZE));
        this.lies = new TrackerLies(key, random, invented -> new Endpoint("198.18." + invented + ".1", 7000));
        this.directory = emptyDirectory();
    }

    private Directory emptyDirectory() {
        return new Directory(
                limits,
                GroupRule.byNetwork(),
                simulation.random().stream("directory " + url, starts++),
                new ReplySigner(key, simulation.now().toEpochMilli()));
    }

    /** Sets how the tracker answers from now on; {@link Behaviour#DOWN} drops all leases. */
    public void setBehaviour(Behaviour other) {
        behaviour = other;
        if (other == Behaviour.DOWN) {
            simulation.signalling().stopped(this);
            switchboard = null;
            directory = emptyDirectory();
        }
    }

    /** Drops all leases and limits the directory to this many peers. */
    public void limitCapacity(int peersMax) {
        limits = DirectoryLimits.standard().with(to -> {
            to.networksMax = peersMax;
            to.leasesMax = peersMax;
        });
        directory = emptyDirectory();
    }

    /** Drops all leases and asks for announces at this interval, if it is longer than the standard one. */
    void slowDown(Duration interval) {
        DirectoryLimits.Rhythm standard = DirectoryLimits.Rhythm.standard();
        long factor = interval.toMillis() / standard.intervalMillis();
        if (factor <= 1) {
            return;
        }
        limits = limits.with(to -> to.rhythm = new DirectoryLimits.Rhythm(
                factor * standard.intervalMillis(),
                standard.intervalJitterPercent(),
                standard.intervalMillisMin(),
                factor * standard.leaseMillis(),
                standard.clockSlackMillis()));
        directory = emptyDirectory();
    }

    /** Number of announces so far, whatever the answer was. */
    public long calls() {
        return calls;
    }

    /** Lets a peer serve as a stand-in tracker until it stops, with these peers listed besides those that announce. */
    void serve(LabPeer peer, List<PeerRecord> reached) {
        if (behaviour == Behaviour.DOWN || host == null || hostIncarnation != peer.incarnation()) {
            directory = emptyDirectory();
        }
        behaviour = Behaviour.HONEST;
        host = peer;
        hostIncarnation = peer.incarnation();
        directory.known(reached, simulation.now().toEpochMilli());
    }

    /** Whether the tracker accepts connections. */
    public boolean isUp() {
        boolean isHostRunning = host == null || (host.isAlive() && host.incarnation() == hostIncarnation);
        return behaviour != Behaviour.DOWN && isHostRunning;
    }

    public int members() {
        return directory.directoryCounts(0, simulation.now().toEpochMilli()).peers();
    }

    // ------------------------------------------------------------------ signalling

    boolean isStandIn() {
        return host != null;
    }

    Endpoint endpoint(boolean isIpv6) {
        return new Endpoint((isIpv6 ? "2001:db8::" : "198.51.100.") + (1 + number % ADDRESSES), PORT);
    }

    Switchboard switchboard() {
        if (switchboard == null) {
            switchboard = new Switchboard(
                    SignallingLimits.standard(),
                    limits.networks(),
                    simulation.random().stream("switchboard " + url, starts));
        }
        return switchboard;
    }

    /** The running peer that accepts a connection of this tracker at this endpoint. */
    Optional<LabPeer> reaches(Endpoint called) {
        Endpoint from = new Endpoint(endpoint(LabHome.isIpv6(called)).host(), CALLING_PORT);
        return simulation.network().listenerAt(from, called);
    }

    /** Where it says that it sees a channel. */
    SeenHost claimedHost(Endpoint seen) {
        return new SeenHost(
                IpAddress.parse(TrackerLies.seenHost(behaviour, seen.host())).orElseThrow());
    }

    /** The signal as this tracker sends it, if at all. */
    Optional<Signal> withFaults(Signal signal) {
        Optional<Signal> sent = lies.falsify(behaviour, signal);
        if (!sent.equals(Optional.of(signal))) {
            simulation
                    .faultCounts()
                    .count(signal instanceof Signal.CalledBack ? "call-back-invented" : "signal-falsified");
        }
        return sent;
    }

    // ------------------------------------------------------------------ announces

    void ask(LabPeer peer, Action.AskTracker action) {
        exchange(peer, action.tracker(), () -> announceOutcome(peer, action));
    }

    /** The same for the BitTorrent protocols. */
    void ask(LabPeer peer, Action.AskSwarm action) {
        exchange(peer, action.tracker(), () -> announceOutcome(peer, action));
    }

    private void exchange(LabPeer peer, String name, Supplier<Event> announceOutcome) {
        calls++;
        long oneWayNanos = random.nextLong(ONE_WAY_NANOS_MIN, ONE_WAY_NANOS_MAX);
        if (simulation.network().isPartitionedFromTrackers(peer) || isBehindRouter()) {
            simulation.faultCounts().count("tracker-silent");
            peer.deliverAfter(
                    TIMEOUT_NANOS, new Event.TrackerSilent(name, TrackerFault.Kind.NO_ANSWER.with("timed out")));
            return;
        }
        int incarnation = peer.incarnation();
        simulation.eventQueue().after(oneWayNanos, () -> {
            if (peer.incarnation() == incarnation && peer.isAlive()) {
                peer.deliverAfter(oneWayNanos, isUp() ? announceOutcome.get() : refused(name));
            }
        });
    }

    /** Whether it is a stand-in that a router hides. */
    private boolean isBehindRouter() {
        LabPeer peer = host;
        return peer != null
                && peer.home().isPresent()
                && !simulation.network().isDialable(peer, Endpoint.parse(url.substring(url.indexOf("//") + 2)));
    }

    private Event refused(String name) {
        simulation.faultCounts().count("tracker-silent");
        return new Event.TrackerSilent(name, TrackerFault.Kind.NO_ANSWER.with("connection refused"));
    }

    /** Answers with bare addresses, including the requester's own, as opentracker does. */
    private Event announceOutcome(LabPeer peer, Action.AskSwarm action) {
        Endpoint endpoint = peer.plan().endpoint();
        SwarmPeer asker = new SwarmPeer(endpoint.ip().orElseThrow(), endpoint.port());
        SwarmRequest ask = new SwarmRequest(action.announce(), seenHostOf(peer), SwarmRequest.Reach.BOTH, false);
        return directory
                .announce(ask, simulation.now().toEpochMilli())
                .fold(
                        introduction -> {
                            List<SwarmPeer> peers = new ArrayList<>(introduction.peers());
                            peers.add(asker);
                            return new Event.SwarmAnswered(
                                    action.tracker(),
                                    new SwarmReply(
                                            introduction.intervalSeconds(),
                                            introduction.minIntervalSeconds(),
                                            introduction.counts(),
                                            peers,
                                            SwarmReply.Notes.NONE));
                        },
                        refused -> new Event.TrackerSilent(
                                action.tracker(),
                                TrackerFault.Kind.REFUSED.with(refused.reason().text())));
    }

    private Event announceOutcome(LabPeer peer, Action.AskTracker action) {
        Optional<VerifiedAnnounce> verified = VerifiedAnnounce.verify(action.announce(), rule);
        if (verified.isEmpty()) {
            return new Event.TrackerSilent(
                    action.tracker(), TrackerFault.Kind.REFUSED.with("refused: the record is forged"));
        }
        if (behaviour == Behaviour.EMPTY) {
            simulation.faultCounts().count("tracker-empty");
            directory = emptyDirectory();
        }
        AnnounceOutcome announceOutcome = directory.announce(
                verified.get(), seenHostOf(peer), simulation.now().toEpochMilli());
        if (announceOutcome instanceof AnnounceOutcome.Refused refused) {
            simulation.faultCounts().count("tracker-refused");
            return new Event.TrackerSilent(
                    action.tracker(),
                    new TrackerFault(
                            TrackerFault.Kind.REFUSED,
                            refused.reason().slug(),
                            "refused: " + refused.reason().text()));
        }
        dialBack(peer, action.announce());
        return new Event.TrackerAnswered(
                action.tracker(), withFaults(((AnnounceOutcome.Welcome) announceOutcome).reply(), action.announce()));
    }

    /** Dials the announced endpoint, as the production tracker does, if it is the only one in the record. */
    private void dialBack(LabPeer peer, Announce announce) {
        PeerRecord record = announce.record();
        Endpoint endpoint = peer.plan().endpoint();
        if (record.endpoints().equals(List.of(endpoint))) {
            Directory announcedTo = directory;
            simulation.eventQueue().after(ONE_WAY_NANOS_MAX, () -> {
                if (peer.home().isPresent()
                        ? reaches(endpoint).isPresent()
                        : peer.isAlive() && peer.plan().isReachable()) {
                    announcedTo.reached(record.network(), record.nodeId(), endpoint);
                } else {
                    announcedTo.missed(record.network(), record.nodeId(), endpoint);
                }
            });
        }
    }

    private static SeenHost seenHostOf(LabPeer peer) {
        String[] octets = peer.plan().endpoint().host().split("\\.", -1);
        byte[] address = new byte[octets.length];
        for (int i = 0; i < octets.length; i++) {
            address[i] = (byte) Integer.parseInt(octets[i]);
        }
        return new SeenHost(Bytes.wrap(address));
    }

    private AnnounceReply withFaults(AnnounceReply reply, Announce announce) {
        if (behaviour == Behaviour.FORGING) {
            simulation.faultCounts().count("tracker-lied");
        } else if (behaviour.isHiding()) {
            simulation.faultCounts().count("tracker-hid");
        } else if (behaviour.isInventing()) {
            simulation.faultCounts().count("tracker-invented");
        }
        return lies.falsify(behaviour, reply, announce, simulation.now().toEpochMilli());
    }
}
