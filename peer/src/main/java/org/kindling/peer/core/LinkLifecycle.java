package org.kindling.peer.core;

import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Event;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.gossip.Gossip;
import org.kindling.peer.core.session.ExpiredLink;
import org.kindling.peer.core.session.HandshakeResult;
import org.kindling.peer.core.session.Penalty;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** Handles the life of a link from dial to close, and notifies the components when it is established and lost. */
final class LinkLifecycle {
    private static final int ALTERNATIVES_MAX = 8;

    private final PeerComponents components;
    private final Admission admission;
    private final MemberHandler members;
    private final CarrierHandler carriers;
    private final RecordHandler records;
    /**
     * Links that connected before the own record was on disk, each with the Hello received meanwhile, if any.
     *
     * <p>The received Hello is processed only after the own one is sent. Rationale: other messages follow as soon as a
     * link is established, and the remote end rejects any message that precedes our Hello.
     */
    private final Map<LinkId, Optional<Message.Hello>> delayedHellos = new LinkedHashMap<>();

    LinkLifecycle(
            PeerComponents components,
            Admission admission,
            MemberHandler members,
            CarrierHandler carriers,
            RecordHandler records) {
        this.components = components;
        this.admission = admission;
        this.carriers = carriers;
        this.members = members;
        this.records = records;
    }

    void connected(Event.Connected event, long nowMillis) {
        NodeId node = NodeId.of(event.key());
        boolean isManual = components.discovery.isManual(event.link()) || components.discovery.isManual(node);
        if (components.isLeaving) {
            components.out.close(event.link(), Fault.LEAVING);
            return;
        }
        if (components.discovery.connected(event.link(), node, nowMillis)) {
            sendGoodbye(event.link(), Fault.TEST_CALL, List.of());
            return;
        }
        components
                .sessions
                .unsettledToReplace(event, isManual)
                .ifPresent(silent -> close(silent, Fault.FULL, nowMillis));
        Optional<Fault> refusal = components.sessions.connected(event, nowMillis, isManual);
        if (refusal.isPresent()) {
            sendGoodbye(event.link(), refusal.get(), List.of());
            LinkEnd end = LinkEnd.of(LinkEnd.Kind.REFUSED_HERE, refusal.get());
            components.discovery.dialFailed(event.link(), end, nowMillis);
            return;
        }
        if (event.link().direction() == Direction.INBOUND && node.compareTo(components.self) < 0) {
            cancelDialsTo(node);
        }
        if (admission.isAnswered(event.link())) {
            greet(event.link(), nowMillis);
        } else if (event.link().direction() == Direction.OUTBOUND) {
            admission.proofFor(event.key()).ifPresent(proof -> components.out.send(event.link(), proof));
        }
    }

    private void greet(LinkId link, long nowMillis) {
        if (components.ownRecord.isIssued()) {
            components.out.send(link, hello(link, nowMillis));
        } else {
            delayedHellos.put(link, Optional.empty());
        }
    }

    /** Answers a proof of membership with the own one and Hello, and a wrong one not at all. */
    Optional<Fault> heardKnock(LinkId link, Message.Knock knock, long nowMillis) {
        Optional<PublicKey> key = components.sessions.pendingKey(link);
        if (key.isEmpty()) {
            return Optional.of(Fault.OUT_OF_TURN);
        }
        if (admission.isAnswered(link)) {
            return Optional.of(Fault.UNKNOWN_MESSAGE);
        }
        Admission.Outcome outcome = admission.heard(link, key.get(), knock, nowMillis);
        if (outcome instanceof Admission.Outcome.Ignored) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (link.direction() == Direction.INBOUND) {
            admission.proofFor(key.get()).ifPresent(proof -> components.out.send(link, proof));
        }
        if (outcome instanceof Admission.Outcome.Told told) {
            close(link, told.reason(), nowMillis);
        } else {
            greet(link, nowMillis);
        }
        return Optional.empty();
    }

    /**
     * Closes a link of a private network on which anything but a valid proof of membership arrives first. The remote
     * end gets no answer, whatever it sent.
     *
     * @return whether the message must be ignored
     */
    boolean closeStranger(LinkId link, Message message, long nowMillis) {
        boolean isStranger = !admission.isAnswered(link) && !(message instanceof Message.Knock);
        if (isStranger) {
            closeStranger(link, Fault.NOT_A_MEMBER, nowMillis);
        }
        return isStranger;
    }

    private void closeStranger(LinkId link, Fault fault, long nowMillis) {
        if (components.sessions.isKnown(link)) {
            close(link, fault, nowMillis);
        }
    }

    /** The message as far as this link may send it. */
    Optional<Message> taken(LinkId link, Message message) {
        members.heard(link, message);
        return admission.taken(link, message);
    }

    /** Follows the members of the present ledger, before its newest block is relayed. */
    void tipMoved(long nowMillis) {
        members.followAppointment();
        closeUnadmitted(nowMillis);
    }

    private void closeUnadmitted(long nowMillis) {
        for (ExpiredLink expired : admission.expired(nowMillis)) {
            close(expired.link(), expired.reason(), nowMillis);
        }
    }

    /**
     * Closes pending dials to a node that has dialled this peer, before they cost a handshake.
     *
     * <p>Rationale: of two simultaneous links the one dialled by the lower node id stays
     * ({@link org.kindling.peer.core.session.Sessions}), so a dial to a lower id is lost as soon as that node has
     * connected. A dial to a higher id is needed until the other link is established, because until then either can
     * fail.
     */
    private void cancelDialsTo(NodeId node) {
        components.discovery.calledBy(node).forEach(dial -> components.out.close(dial, Fault.SECOND_LINK));
    }

    /** Sends the delayed Hellos, now that the own record is on disk. */
    void sendDelayedHellos(long nowMillis) {
        Map<LinkId, Optional<Message.Hello>> waiting = new LinkedHashMap<>(delayedHellos);
        delayedHellos.clear();
        waiting.forEach((link, received) -> {
            if (components.sessions.isKnown(link)) {
                components.out.send(link, hello(link, nowMillis));
                received.ifPresent(hello -> handshake(link, hello, nowMillis));
            }
        });
    }

    private Message.Hello hello(LinkId to, long nowMillis) {
        return new Message.Hello(
                Message.Hello.VERSION,
                components.announced,
                components.ownRecord.current(),
                admission.isProven(to) ? components.chain.tip() : genesisTip(),
                components.setup.agent(),
                nowMillis,
                components.sessions.pendingInbound(to).map(Endpoint::host).orElse(""));
    }

    private ChainTip genesisTip() {
        return new ChainTip(
                Height.GENESIS,
                components.chain.headerAt(Height.GENESIS).orElseThrow().id(),
                BigInteger.ZERO);
    }

    void heardHello(LinkId link, Message.Hello hello, long nowMillis) {
        Optional<Message.Hello> before = delayedHellos.get(link);
        if (before == null) {
            handshake(link, hello, nowMillis);
        } else if (before.isEmpty()) {
            delayedHellos.put(link, Optional.of(hello));
        } else {
            penalise(link, Fault.OUT_OF_TURN, nowMillis);
        }
    }

    private void handshake(LinkId link, Message.Hello hello, long nowMillis) {
        HandshakeResult result = admission
                .refusal(link, hello.tip())
                .<HandshakeResult>map(HandshakeResult.Refused::new)
                .orElseGet(() -> components.sessions.handshake(link, hello, nowMillis));
        if (result instanceof HandshakeResult.Settled settled) {
            established(settled.session(), nowMillis);
            settled.displaced().forEach(displaced -> close(displaced.link(), displaced.reason(), nowMillis));
        } else if (result instanceof HandshakeResult.Refused refused) {
            penalise(link, refused.fault(), nowMillis);
            if (components.sessions.isKnown(link)) {
                close(link, refused.fault(), alternatives(refused.fault(), nowMillis), nowMillis);
            }
        }
    }

    /**
     * Peers to name in a Goodbye for lack of room. Rationale: they are sent only after a Hello for this network, so
     * that a port scanner learns nothing.
     */
    private List<PeerRecord> alternatives(Fault refusal, long nowMillis) {
        return refusal == Fault.FULL
                ? components.discovery.sample(ALTERNATIVES_MAX, components.self, nowMillis)
                : List.of();
    }

    private void established(Session session, long nowMillis) {
        LinkId link = session.link();
        components.out.report(new Fact.LinkOpened(
                session.node(),
                session.direction(),
                session.remote(),
                components.sessions.settled().size()));
        records.check(
                Optional.of(link), components.discovery.source(session.remote()), List.of(session.record()), nowMillis);
        if (!session.isOutbound()) {
            cancelDialsTo(session.node());
        }
        if (!components.discovery.settled(session, nowMillis, components.out)) {
            close(link, Fault.TEST_CALL, nowMillis);
            return;
        }
        if (admission.isProven(link)) {
            components.localAddress.settled(session);
            carriers.settled(link);
            components.gossip.settled(link, components.mempool.list(Gossip.ANNOUNCED_MAX), nowMillis, components.out);
            components.finality.sendState(link, nowMillis, components.out);
        }
        components.sync.settled(link, session.tip(), nowMillis, components.out);
    }

    void disconnected(LinkId link, String reason, long nowMillis) {
        release(link, LinkEnd.of(LinkEnd.Kind.CONNECTION_LOST, reason), nowMillis);
    }

    /** Handles a Goodbye; its reason is not scored as a fault of either end. */
    void heardGoodbye(LinkId link, Fault reason, long nowMillis) {
        components.out.close(link, reason);
        members.turnedAway(link, reason, nowMillis);
        Optional<Session> refused = components
                .sessions
                .find(link)
                .filter(session -> session.isOutbound()
                        && nowMillis - session.sinceMillis()
                                <= components.setup.limits().links().handshakeMillis());
        release(link, LinkEnd.of(LinkEnd.Kind.CLOSED_BY_REMOTE, reason), nowMillis);
        refused.ifPresent(session -> components.discovery.turnedAway(session, reason, nowMillis));
    }

    void dialFailed(LinkId link, String reason, long nowMillis) {
        components.discovery.dialFailed(link, LinkEnd.of(LinkEnd.Kind.NOT_CONNECTED, reason), nowMillis);
    }

    /** Scores a fault, and closes the link if the penalty requires it. */
    void penalise(LinkId link, Fault fault, long nowMillis) {
        if (!admission.isAnswered(link)) {
            closeStranger(link, fault, nowMillis);
            return;
        }
        Optional<Session> session = components.sessions.find(link);
        Penalty penalty = components.sessions.penalise(link, fault, nowMillis);
        if (penalty == Penalty.IGNORE) {
            return;
        }
        if (penalty == Penalty.CLOSE_AND_DISCOURAGE) {
            session.ifPresent(known -> components.out.report(new Fact.PeerPenalised(known.node(), fault)));
        }
        close(link, fault, nowMillis);
    }

    /** Bans a node or host and closes its links. */
    void ban(Ban ban, long nowMillis) {
        components.sessions.bans().add(ban);
        components.discovery.bansChanged(List.of(ban), nowMillis);
        components.sessions.matching(ban).forEach(link -> close(link, Fault.BANNED, nowMillis));
    }

    /** Sends a Goodbye with the reason, then closes the link. */
    void close(LinkId link, Fault reason, long nowMillis) {
        close(link, reason, List.of(), nowMillis);
    }

    private void close(LinkId link, Fault reason, List<PeerRecord> alternatives, long nowMillis) {
        sendGoodbye(link, reason, alternatives);
        release(link, LinkEnd.of(LinkEnd.Kind.CLOSED_HERE, reason), nowMillis);
    }

    private void sendGoodbye(LinkId link, Fault reason, List<PeerRecord> alternatives) {
        if (admission.isAnswered(link)) {
            components.out.send(link, new Message.Goodbye(reason, alternatives));
        }
        components.out.close(link, reason);
    }

    private void release(LinkId link, LinkEnd end, long nowMillis) {
        delayedHellos.remove(link);
        admission.lost(link);
        carriers.lost(link);
        components.gossip.lost(link);
        components.compactBlocks.lost(link);
        components.sync.lost(link);
        Optional<Session> session = components.sessions.closed(link);
        session.ifPresent(closed -> {
            components.discovery.lost(closed, nowMillis);
            components.localAddress.lost(closed);
            components.out.report(new Fact.LinkClosed(
                    closed.node(), end, components.sessions.settled().size()));
        });
        if (session.isEmpty()) {
            components.discovery.dialFailed(link, end, nowMillis);
        }
    }

    void wake(long nowMillis) {
        if (admission.hasUnproven()) {
            closeUnadmitted(nowMillis);
        }
        for (ExpiredLink expiredLink : components.sessions.wake(nowMillis, components.out)) {
            close(expiredLink.link(), expiredLink.reason(), nowMillis);
        }
    }

    /** Closes all links with a Goodbye, the last action of a peer. */
    void leave(long nowMillis) {
        for (Session session : components.sessions.settled()) {
            close(session.link(), Fault.LEAVING, nowMillis);
        }
    }
}
