package org.kindling.peer.core.session;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.session.MessageTraffic.TrafficClass;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.message.Message;

/**
 * All open links: handshake, rate limits and penalties.
 *
 * <p>Life of a link: {@link #connected} → both ends send Hello → {@link #handshake} → {@link #refusalOf} for each
 * message → {@link #closed}, whichever end closed it. This class does not close links: it returns those to close, and
 * the caller sends Goodbye, closes them and calls {@link #closed}.
 *
 * <p>Two peers keep one link. Of two simultaneous dials the one by the lower node id stays. Rationale: both ends decide
 * alike without another message. An existing session that is older than the handshake time-out is no simultaneous dial:
 * the remote end has lost it without our notice, so the new link wins. A second outbound link to a connected peer is
 * refused before our Hello, so that the remote end never has to choose.
 */
public final class Sessions {
    private static final int PINGS_SKIPPED_MAX = 4;

    private static final double JITTER = 0.2;
    private static final int SECRET_BYTES = 16;
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final NodeId self;
    private final NetworkId network;
    private final Limits allLimits;
    private final Limits.Links limits;
    private final RandomGenerator random;
    private final Map<LinkId, PendingHandshake> handshaking = new LinkedHashMap<>();
    private final Map<LinkId, Session> established = new LinkedHashMap<>();
    /** Cached copy of the values. Rationale: many components iterate over it at every step, and links rarely change. */
    private List<Session> establishedList = List.of();

    private final Map<NodeId, Session> byNode = new LinkedHashMap<>();
    private final DiscouragedPeers discouragedPeers;
    private final Bans bans;
    private final InboundEviction inboundEviction;
    /**
     * No deadline is earlier than this; it may be too early after received messages, and is {@link #UNKNOWN} after a
     * change of links.
     */
    private long deadlineMillis = Long.MAX_VALUE;

    public Sessions(NodeId self, NetworkId network, Limits limits, RandomGenerator random) {
        this.self = self;
        this.network = network;
        this.allLimits = limits;
        this.limits = limits.links();
        this.random = random;
        this.inboundEviction = new InboundEviction(Bytes.random(random, SECRET_BYTES), NetworkGroup::of);
        this.bans = new Bans(limits.links().bansMax());
        this.discouragedPeers = new DiscouragedPeers(this.limits.discouragedMax(), this.limits.discouragedMillis());
    }

    /**
     * Registers a secured link.
     *
     * @param isManual whether the operator or a capsule named this peer: then only a ban can refuse it, neither lack of
     *     room nor discouragement
     * @return the reason to refuse it; if empty, send Hello
     */
    public Optional<Fault> connected(Event.Connected event, long nowMillis, boolean isManual) {
        NodeId node = NodeId.of(event.key());
        if (node.equals(self)) {
            return Optional.of(Fault.OWN_SELF);
        }
        if (bans.isBanned(Optional.of(node), event.remote().host(), nowMillis)) {
            return Optional.of(Fault.BANNED);
        }
        if (!isManual && discouragedPeers.contains(node, nowMillis)) {
            return Optional.of(Fault.DISCOURAGED);
        }
        if (event.link().direction() == Direction.OUTBOUND && isConnectedOrDialled(node)) {
            return Optional.of(Fault.SECOND_LINK);
        }
        if (!isManual
                && event.link().direction() == Direction.INBOUND
                && handshakingInbound() >= limits.unsettledMax()) {
            return Optional.of(Fault.FULL);
        }
        deadlineMillis = UNKNOWN;
        handshaking.put(
                event.link(),
                new PendingHandshake(
                        event.link(),
                        event.key(),
                        node,
                        event.remote(),
                        isManual,
                        event.begunMillis(),
                        nowMillis,
                        new LinkRateLimiter(allLimits, nowMillis)));
        return Optional.empty();
    }

    private boolean isConnectedOrDialled(NodeId node) {
        return byNode.containsKey(node)
                || handshaking.values().stream()
                        .anyMatch(link -> link.isOutbound() && link.node().equals(node));
    }

    /**
     * The link that must be closed before {@link #connected}, because too many remote ends have not sent Hello yet: the
     * oldest one of the network group with the most of them.
     *
     * <p>Rationale: an honest Hello follows the handshake at once. Refusing the newest link instead would let a few
     * silent ones lock out everyone for as long as a Hello may take.
     */
    public Optional<LinkId> handshakingToReplace(Event.Connected event, boolean isManual) {
        if (isManual
                || event.link().direction() == Direction.OUTBOUND
                || handshakingInbound() < limits.unsettledMax()) {
            return Optional.empty();
        }
        Map<String, List<LinkId>> groups = new LinkedHashMap<>();
        handshaking.values().stream()
                .filter(link -> !link.isOutbound() && !link.isManual())
                .forEach(link -> groups.computeIfAbsent(NetworkGroup.of(link.remote()), group -> new ArrayList<>())
                        .add(link.link()));
        return groups.values().stream()
                .reduce((largest, next) -> next.size() > largest.size() ? next : largest)
                .map(group -> group.get(0));
    }

    private int handshakingInbound() {
        return (int)
                handshaking.values().stream().filter(link -> !link.isOutbound()).count();
    }

    /** Handles a received Hello. The caller checks the signature of its record afterwards. */
    public HandshakeResult handshake(LinkId link, Message.Hello hello, long nowMillis) {
        PendingHandshake pending = handshaking.get(link);
        if (pending == null) {
            return new HandshakeResult.Refused(established.containsKey(link) ? Fault.OUT_OF_TURN : Fault.LEAVING);
        }
        Optional<Fault> fault = faultOf(hello, pending);
        if (fault.isPresent()) {
            return new HandshakeResult.Refused(fault.get());
        }
        Session existing = byNode.get(pending.node());
        if (existing != null && winsAgainst(existing, pending, nowMillis)) {
            return new HandshakeResult.Refused(Fault.SECOND_LINK);
        }
        List<ExpiredLink> displaced = new ArrayList<>();
        if (existing != null) {
            displaced.add(new ExpiredLink(existing.link(), Fault.SECOND_LINK));
        }
        if (needsSlot(pending, existing) && inbound() >= limits.inbound()) {
            Optional<Session> evicted = inboundEviction.select(inboundSessions());
            if (evicted.isEmpty()) {
                return new HandshakeResult.Refused(Fault.FULL);
            }
            displaced.add(new ExpiredLink(evicted.get().link(), Fault.REPLACED));
        }
        return establish(pending, hello, nowMillis, displaced);
    }

    /**
     * An inbound link that replaces an outbound one needs a slot too. Rationale: otherwise the number of inbound links
     * would be unbounded.
     */
    private static boolean needsSlot(PendingHandshake pending, @Nullable Session existing) {
        return !pending.isOutbound() && !pending.isManual() && (existing == null || existing.isOutbound());
    }

    private Optional<Fault> faultOf(Message.Hello hello, PendingHandshake pending) {
        if (!hello.network().equals(network) || !hello.self().network().equals(network)) {
            return Optional.of(Fault.WRONG_NETWORK);
        }
        if (hello.version() != Message.Hello.VERSION) {
            return Optional.of(Fault.WRONG_VERSION);
        }
        if (!hello.self().content().key().equals(pending.key())) {
            return Optional.of(Fault.WRONG_IDENTITY);
        }
        return Optional.empty();
    }

    private boolean winsAgainst(Session existing, PendingHandshake pending, long nowMillis) {
        if (nowMillis - existing.sinceMillis() > limits.handshakeMillis()
                || existing.isOutbound() == pending.isOutbound()) {
            return false;
        }
        boolean dialledByUs = self.compareTo(existing.node()) < 0;
        return existing.isOutbound() == dialledByUs;
    }

    private HandshakeResult establish(
            PendingHandshake pending, Message.Hello hello, long nowMillis, List<ExpiredLink> displaced) {
        handshaking.remove(pending.link());
        Session session = new Session(pending, hello, nowMillis, nextPing(nowMillis));
        deadlineMillis = UNKNOWN;
        established.put(session.link(), session);
        establishedList = List.copyOf(established.values());
        byNode.put(session.node(), session);
        return new HandshakeResult.Established(session, displaced);
    }

    private long nextPing(long nowMillis) {
        double factor = 1 - JITTER + 2 * JITTER * random.nextDouble();
        return nowMillis + Math.max(1, Math.round(limits.pingMillis() * factor));
    }

    /** Notes a sent message. Must be called for every message, because requests permit responses at any rate. */
    public void sent(LinkId link, Message message, long nowMillis) {
        find(link).ifPresent(session -> session.linkRateLimiter().sent(message, nowMillis));
    }

    /** Whether a response of this size may be sent on this link; if so, it is counted. */
    public boolean allowsResponse(LinkId link, long answerBytes, long nowMillis) {
        Session session = established.get(link);
        PendingHandshake pending = handshaking.get(link);
        if (session != null) {
            return session.linkRateLimiter().allowsResponse(answerBytes, nowMillis);
        }
        return pending != null && pending.linkRateLimiter().allowsResponse(answerBytes, nowMillis);
    }

    /**
     * Checks a received message against handshake state and rate limits.
     *
     * @return the reason to ignore it: OUT_OF_TURN before the handshake, TOO_FAST above the rate, UNASKED for
     *     unrequested records except that of the remote end, LEAVING on a closed link
     */
    public Optional<Fault> refusalOf(LinkId link, Message message, int sizeBytes, long nowMillis) {
        markAlive(link, nowMillis);
        Session session = established.get(link);
        if (session != null) {
            return session.linkRateLimiter()
                    .refusal(message, sizeBytes, nowMillis)
                    .filter(fault -> fault != Fault.UNASKED || !session.isOwnRecord(message));
        }
        PendingHandshake pending = handshaking.get(link);
        if (pending == null) {
            return Optional.of(Fault.LEAVING);
        }
        if (MessageTraffic.of(message).trafficClass() != TrafficClass.HANDSHAKE) {
            return Optional.of(Fault.OUT_OF_TURN);
        }
        return pending.linkRateLimiter().refusal(message, sizeBytes, nowMillis);
    }

    /** Notes that this link was the first to deliver an accepted transaction or block. */
    public void wasUseful(LinkId link, long nowMillis) {
        find(link).ifPresent(session -> session.wasUseful(nowMillis));
    }

    /** Notes that the remote end is alive. */
    public void markAlive(LinkId link, long nowMillis) {
        find(link).ifPresent(session -> session.markAlive(nowMillis));
    }

    /** The pings of one end show both ends that the link works, so the other end needs only few of its own. */
    public void pinged(LinkId link, long nowMillis) {
        find(link)
                .ifPresent(session -> session.postponePing(
                        nowMillis + limits.pingMillis() * 5 / 4, PINGS_SKIPPED_MAX * limits.pingMillis()));
    }

    /** Measures the round trip of a ping. */
    public void pong(LinkId link, Message.Pong pong, long nowMillis) {
        find(link).ifPresent(session -> session.pong(pong, nowMillis));
    }

    /** Scores a fault and returns its consequence; a fault on an unknown link has none. */
    public Penalty penalise(LinkId link, Fault fault, long nowMillis) {
        Session session = established.get(link);
        if (session != null) {
            return penaltyFor(session.node(), fault, scorePenalty(session, fault, nowMillis), nowMillis);
        }
        PendingHandshake pending = handshaking.get(link);
        return pending == null ? Penalty.IGNORE : penaltyFor(pending.node(), fault, Penalty.CLOSE, nowMillis);
    }

    private Penalty penaltyFor(NodeId node, Fault fault, Penalty scored, long nowMillis) {
        if (fault.blame() == Fault.Blame.HOSTILE) {
            discouragedPeers.add(node, nowMillis);
        }
        return switch (fault.blame()) {
            case NONE -> Penalty.IGNORE;
            case STRANGER -> Penalty.CLOSE;
            case RUDE -> scored;
            case HOSTILE -> Penalty.CLOSE_AND_DISCOURAGE;
        };
    }

    private Penalty scorePenalty(Session session, Fault fault, long nowMillis) {
        if (fault.blame() != Fault.Blame.RUDE) {
            return Penalty.IGNORE;
        }
        double points = session.misbehaviourScore().add(fault, nowMillis);
        return points <= limits.rudePointsMax() ? Penalty.IGNORE : Penalty.CLOSE;
    }

    /** Whether links with this identity are refused because of recent hostile behaviour. */
    public boolean isDiscouraged(NodeId node, long nowMillis) {
        return discouragedPeers.contains(node, nowMillis);
    }

    public Bans bans() {
        return bans;
    }

    /** All links, established or not, that match a ban. */
    public List<LinkId> matching(Ban ban) {
        List<LinkId> links = new ArrayList<>();
        handshaking.values().stream()
                .filter(link ->
                        ban.isAgainst(Optional.of(link.node()), link.remote().host()))
                .forEach(link -> links.add(link.link()));
        established.values().stream()
                .filter(session -> ban.isAgainst(
                        Optional.of(session.node()), session.remote().host()))
                .forEach(session -> links.add(session.link()));
        return links;
    }

    public Optional<Session> closed(LinkId link) {
        deadlineMillis = UNKNOWN;
        handshaking.remove(link);
        Session session = established.remove(link);
        if (session != null) {
            establishedList = List.copyOf(established.values());
            byNode.remove(session.node(), session);
        }
        return Optional.ofNullable(session);
    }

    /**
     * Sends pings that are due.
     *
     * @return links to close: no Hello in time, or silent for too long
     */
    public List<ExpiredLink> wake(long nowMillis, Outbox out) {
        if (nowMillis < deadlineMillis) {
            return List.of();
        }
        deadlineMillis = UNKNOWN;
        List<ExpiredLink> expired = new ArrayList<>();
        for (PendingHandshake link : handshaking.values()) {
            if (nowMillis - link.sinceMillis() >= limits.handshakeMillis()) {
                expired.add(new ExpiredLink(link.link(), Fault.HANDSHAKE_TIMEOUT));
            }
        }
        for (Session session : established.values()) {
            if (nowMillis - session.lastSeenMillis() >= limits.deadMillis()) {
                expired.add(new ExpiredLink(session.link(), Fault.SILENT));
            } else if (nowMillis >= session.nextPingAtMillis()) {
                Message.Ping ping = session.ping(random.nextLong(), nowMillis, nextPing(nowMillis));
                out.send(session.link(), ping);
            }
        }
        return List.copyOf(expired);
    }

    /** Next time for {@link #wake}; {@link Long#MAX_VALUE} if there is none. */
    public long nextDeadline() {
        if (deadlineMillis == UNKNOWN) {
            deadlineMillis = Long.MAX_VALUE;
            for (PendingHandshake link : handshaking.values()) {
                deadlineMillis = Math.min(deadlineMillis, link.sinceMillis() + limits.handshakeMillis());
            }
            for (Session link : established.values()) {
                long silentMillis = link.lastSeenMillis() + limits.deadMillis();
                deadlineMillis = Math.min(deadlineMillis, Math.min(link.nextPingAtMillis(), silentMillis));
            }
        }
        return deadlineMillis;
    }

    /** Whether the link is open, established or not. */
    public boolean isKnown(LinkId link) {
        return established.containsKey(link) || handshaking.containsKey(link);
    }

    /** Observed address of an inbound link without Hello; empty for all others. */
    public Optional<Endpoint> pendingInbound(LinkId link) {
        return Optional.ofNullable(handshaking.get(link))
                .filter(pending -> !pending.isOutbound())
                .map(PendingHandshake::remote);
    }

    /** The proven key of a link without Hello. */
    public Optional<PublicKey> pendingKey(LinkId link) {
        return Optional.ofNullable(handshaking.get(link)).map(PendingHandshake::key);
    }

    public Optional<Session> find(LinkId link) {
        return Optional.ofNullable(established.get(link));
    }

    public Optional<Session> find(NodeId node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /** All established links, oldest first. */
    public List<Session> established() {
        return establishedList;
    }

    public int inbound() {
        return inboundSessions().size();
    }

    /** Nodes whose handshake is pending. */
    public List<NodeId> handshaking() {
        return handshaking.values().stream().map(PendingHandshake::node).toList();
    }

    private List<Session> inboundSessions() {
        return established.values().stream()
                .filter(session -> !session.isOutbound())
                .toList();
    }
}
