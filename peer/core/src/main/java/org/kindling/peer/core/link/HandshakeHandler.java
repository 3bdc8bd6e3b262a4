package org.kindling.peer.core.link;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.selfaddress.OwnRecord;
import org.kindling.peer.core.membership.Admission;
import org.kindling.peer.core.rules.KnownVersion;
import org.kindling.peer.core.session.HandshakeResult;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

/** Takes a new connection through Knock and Hello to an established link. */
public final class HandshakeHandler {
    private static final int ALTERNATIVES_MAX = 8;

    private final LinkLifecycle links;
    private final Admission admission;
    private final Sessions sessions;
    private final Discovery discovery;
    private final OwnRecord ownRecord;
    private final Chain chain;
    private final RecordHandler records;
    private final Outbox out;
    private final NodeId self;
    private final NetworkId announced;
    private final String agent;
    private final DelayedHellos delayedHellos;

    public HandshakeHandler(
            PeerSetup setup,
            LinkLifecycle links,
            Admission admission,
            Sessions sessions,
            Discovery discovery,
            OwnRecord ownRecord,
            Chain chain,
            RecordHandler records,
            Outbox out) {
        this.links = links;
        this.admission = admission;
        this.sessions = sessions;
        this.discovery = discovery;
        this.ownRecord = ownRecord;
        this.chain = chain;
        this.records = records;
        this.out = out;
        this.self = NodeId.of(setup.key().publicKey());
        this.announced = setup.spec().announcedId();
        this.agent = KnownVersion.addTo(setup.agent(), setup.rulesVersionMax());
        this.delayedHellos = links.delayedHellos();
    }

    public void connected(Event.Connected event, long nowMillis) {
        NodeId node = NodeId.of(event.key());
        boolean isManual = discovery.isManual(event.link()) || discovery.isManual(node);
        if (links.isLeaving()) {
            out.close(event.link(), Fault.LEAVING);
            return;
        }
        if (discovery.connected(event.link(), node, nowMillis)) {
            links.sendGoodbye(event.link(), Fault.TEST_CALL, List.of());
            return;
        }
        sessions.handshakingToReplace(event, isManual).ifPresent(silent -> links.close(silent, Fault.FULL, nowMillis));
        Optional<Fault> refusal = sessions.connected(event, nowMillis, isManual);
        if (refusal.isPresent()) {
            links.sendGoodbye(event.link(), refusal.get(), List.of());
            LinkEnd end = LinkEnd.of(LinkEnd.Kind.REFUSED_HERE, refusal.get());
            discovery.dialFailed(event.link(), end, nowMillis);
            return;
        }
        if (event.link().direction() == Direction.INBOUND && node.compareTo(self) < 0) {
            cancelDialsTo(node);
        }
        if (admission.isAnswered(event.link())) {
            greet(event.link(), nowMillis);
        } else if (event.link().direction() == Direction.OUTBOUND) {
            admission.proofFor(event.key()).ifPresent(proof -> out.send(event.link(), proof));
        }
    }

    private void greet(LinkId link, long nowMillis) {
        if (ownRecord.isIssued()) {
            out.send(link, hello(link, nowMillis));
        } else {
            delayedHellos.add(link);
        }
    }

    /** Answers a proof of membership with the own one and Hello, and a wrong one not at all. */
    public Optional<Fault> onKnock(LinkId link, Message.Knock knock, long nowMillis) {
        Optional<PublicKey> key = sessions.pendingKey(link);
        if (key.isEmpty()) {
            return Optional.of(Fault.OUT_OF_TURN);
        }
        if (admission.isAnswered(link)) {
            return Optional.of(Fault.UNKNOWN_MESSAGE);
        }
        Admission.Outcome outcome = admission.received(link, key.get(), knock, nowMillis);
        if (outcome instanceof Admission.Outcome.Ignored) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (link.direction() == Direction.INBOUND) {
            admission.proofFor(key.get()).ifPresent(proof -> out.send(link, proof));
        }
        if (outcome instanceof Admission.Outcome.Told told) {
            links.close(link, told.reason(), nowMillis);
        } else {
            greet(link, nowMillis);
        }
        return Optional.empty();
    }

    /**
     * Closes pending dials to a node that has dialled this peer, before they cost a handshake.
     *
     * <p>Rationale: of two simultaneous links the one dialled by the lower node id stays
     * ({@link Sessions}), so a dial to a lower id is lost as soon as that node has
     * connected. A dial to a higher id is needed until the other link is established, because until then either can
     * fail.
     */
    private void cancelDialsTo(NodeId node) {
        discovery.calledBy(node).forEach(dial -> out.close(dial, Fault.SECOND_LINK));
    }

    /** Sends the delayed Hellos, now that the own record is on disk. */
    public void sendDelayedHellos(long nowMillis) {
        delayedHellos.takeAll().forEach((link, received) -> {
            if (sessions.isKnown(link)) {
                out.send(link, hello(link, nowMillis));
                received.ifPresent(hello -> handshake(link, hello, nowMillis));
            }
        });
    }

    private Message.Hello hello(LinkId to, long nowMillis) {
        return new Message.Hello(
                Message.Hello.VERSION,
                announced,
                ownRecord.current(),
                admission.isProven(to) ? chain.tip() : genesisTip(),
                agent,
                nowMillis,
                sessions.pendingInbound(to).map(Endpoint::host).orElse(""));
    }

    private ChainTip genesisTip() {
        return new ChainTip(
                Height.GENESIS, chain.headerAt(Height.GENESIS).orElseThrow().id(), BigInteger.ZERO);
    }

    public void onHello(LinkId link, Message.Hello hello, long nowMillis) {
        if (!delayedHellos.contains(link)) {
            handshake(link, hello, nowMillis);
        } else if (!delayedHellos.keep(link, hello)) {
            links.penalise(link, Fault.OUT_OF_TURN, nowMillis);
        }
    }

    private void handshake(LinkId link, Message.Hello hello, long nowMillis) {
        HandshakeResult result = admission
                .refusal(link, hello.tip())
                .<HandshakeResult>map(HandshakeResult.Refused::new)
                .orElseGet(() -> sessions.handshake(link, hello, nowMillis));
        if (result instanceof HandshakeResult.Established established) {
            established(established.session(), nowMillis);
            established.displaced().forEach(displaced -> links.close(displaced.link(), displaced.reason(), nowMillis));
        } else if (result instanceof HandshakeResult.Refused refused) {
            links.penalise(link, refused.fault(), nowMillis);
            if (sessions.isKnown(link)) {
                links.close(link, refused.fault(), alternatives(refused.fault(), nowMillis), nowMillis);
            }
        }
    }

    /**
     * Peers to name in a Goodbye for lack of room. Rationale: they are sent only after a Hello for this network, so
     * that a port scanner learns nothing.
     */
    private List<PeerRecord> alternatives(Fault refusal, long nowMillis) {
        return refusal == Fault.FULL ? discovery.sample(ALTERNATIVES_MAX, self, nowMillis) : List.of();
    }

    private void established(Session session, long nowMillis) {
        LinkId link = session.link();
        out.report(new Fact.LinkOpened(
                session.node(),
                session.direction(),
                session.remote(),
                sessions.established().size()));
        records.check(Optional.of(link), discovery.source(session.remote()), List.of(session.record()), nowMillis);
        if (!session.isOutbound()) {
            cancelDialsTo(session.node());
        }
        if (!discovery.established(session, nowMillis, out)) {
            links.close(link, Fault.TEST_CALL, nowMillis);
            return;
        }
        links.start(session, nowMillis);
    }
}
