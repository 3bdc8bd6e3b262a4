package org.kindling.peer.core.traversal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.Discovery;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.dial.ListeningPort;
import org.kindling.peer.core.discovery.resilience.Topology;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.traversal.NeighbourReport;
import org.kindling.protocol.traversal.Offer;
import org.kindling.protocol.traversal.Signal;

/**
 * NAT traversal of one peer: introduces its neighbours to each other and, if it is behind NAT itself, links to other
 * such peers by hole punching. Report every event first, then call {@link #wake} in the same step.
 */
public final class Traversal {
    private static final int LINKS_ENOUGH = 2;

    /** How often a peer behind NAT looks for peers to punch, if nothing happens. */
    private static final long REVIEW_MILLIS = 2_000;

    private static final long DIALABLE_REVIEW_MILLIS = 10_000;

    /** After news a review waits for more. */
    private static final long NEWS_MILLIS = 50;

    /** A link that lasted so long was no refusal. */
    private static final long LASTING_MILLIS = 10_000;

    private final NodeId self;
    private final boolean isPunching;
    private final Sessions sessions;
    private final Discovery discovery;
    private final LocalAddress localAddress;
    private final OfferGuard guard;
    private final Outbox out;
    private final Neighbours neighbours = new Neighbours();
    private final OwnReachability own;
    private final TrackerChannels channels;
    private final Punches punches;
    private final OfferExchange exchange;
    private final PunchPlan plan;
    private final Rendezvous rendezvous;
    private final CallBacks callBacks;
    private final SharedRouter sharedRouter;

    /** Of connections from or to the listening port that a punch or an observation has made. */
    private final Map<LinkId, LinkOrigin> origins = new LinkedHashMap<>();

    /** Accepted connections that are judged after the handshake, which tells the listening port of the caller. */
    private final Set<LinkId> ofUnknownCallers = new LinkedHashSet<>();

    private Reachability.Kind reported = Reachability.Kind.UNKNOWN;
    private boolean needsPunching;
    private boolean isSeeking;
    private long reviewMillis;
    private long redialMillis;
    private long redialPauseMillis = ListeningPort.HOLE_MILLIS;
    private Optional<LinkId> toRedial = Optional.empty();

    public Traversal(
            PeerSetup setup,
            Sessions sessions,
            Discovery discovery,
            LocalAddress localAddress,
            OfferGuard guard,
            Outbox out) {
        RandomChoices choices = new RandomChoices(setup.random());
        this.self = NodeId.of(setup.key().publicKey());
        this.isPunching = setup.isPunching();
        this.sessions = sessions;
        this.discovery = discovery;
        this.localAddress = localAddress;
        this.guard = guard;
        this.out = out;
        this.own = new OwnReachability(setup, localAddress, discovery.listeningPort(), neighbours);
        this.channels = new TrackerChannels(setup, choices);
        this.punches = new Punches(setup.limits().discovery(), discovery, choices);
        this.exchange = new OfferExchange(setup, own.translation(), punches, guard);
        this.plan = new PunchPlan(setup, sessions, discovery.book(), neighbours, channels, exchange, punches, guard);
        this.rendezvous =
                new Rendezvous(self, discovery.book(), sessions, neighbours, plan, punches, own.translation());
        this.callBacks = new CallBacks(setup.limits().discovery().dialTimeoutMillis());
        this.sharedRouter = new SharedRouter(discovery.book(), sessions, setup.reachableAt());
    }

    /** This is not the first run of the peer. */
    public void restarted(long nowMillis) {
        own.restarted(nowMillis);
    }

    // ------------------------------------------------------------------ links

    /** @return whether the connection is only a call back, which gets no handshake */
    public boolean connected(Event.Connected event, long nowMillis) {
        LinkId link = event.link();
        if (callBacks.connected(link, nowMillis)) {
            return true;
        }
        Optional<LinkOrigin> punched = punches.connected(NodeId.of(event.key()), link, event.remote(), nowMillis);
        if (punched.isPresent()) {
            origins.put(link, punched.get());
        } else if (discovery.listeningPort().takeDial(link)) {
            origins.put(link, LinkOrigin.DIALLED);
        } else if (link.direction() == Direction.INBOUND) {
            record(NodeId.of(event.key()))
                    .ifPresentOrElse(
                            caller -> own.accepted(caller, event.remote(), nowMillis),
                            () -> ofUnknownCallers.add(link));
            review(nowMillis);
        }
        return false;
    }

    private Optional<PeerRecord> record(NodeId node) {
        return discovery
                .book()
                .find(node)
                .flatMap(Contact::record)
                .or(() -> sessions.find(node).map(Session::record));
    }

    /** A connection gets no handshake. */
    public void refused(LinkId link) {
        ofUnknownCallers.remove(link);
        origins.remove(link);
    }

    /** The handshake with a member has completed. */
    public void established(Session session, long nowMillis) {
        if (ofUnknownCallers.remove(session.link())) {
            own.accepted(session.record(), session.remote(), nowMillis);
        }
        Neighbour neighbour = new Neighbour(session, origin(session), origins.containsKey(session.link()));
        if (neighbour.origin().isPunched()) {
            own.punched(neighbour);
        }
        exchange.cancel(session.node());
        neighbours.established(neighbour, nowMillis, out);
        review(nowMillis);
    }

    /** A connection or a dial has ended, established or not. */
    public void ended(LinkId link, long nowMillis) {
        origins.remove(link);
        ofUnknownCallers.remove(link);
        callBacks.ended(link);
        neighbours.lost(link, nowMillis).ifPresent(lost -> {
            if (lost.isFromListeningPort() && lost.origin().isPunched()) {
                discovery.listeningPort().used(lost.session().remote(), nowMillis);
            }
            if (nowMillis - lost.session().sinceMillis() >= LASTING_MILLIS) {
                punches.forget(lost.session().node());
                if (isIsolated()) {
                    retrySoon(nowMillis);
                }
            }
            review(nowMillis);
        });
    }

    public LinkOrigin origin(Session session) {
        LinkOrigin origin = origins.get(session.link());
        if (origin != null) {
            return origin;
        }
        if (session.remote()
                .ip()
                .filter(ip -> !ip.isPublic() && !ip.isLoopback())
                .isPresent()) {
            return LinkOrigin.LOCAL_NETWORK;
        }
        return session.isOutbound() ? LinkOrigin.DIALLED : LinkOrigin.ACCEPTED;
    }

    // ------------------------------------------------------------------ messages and signals

    public void received(LinkId link, NeighbourReport report, long nowMillis) {
        neighbours.find(link).ifPresent(from -> {
            neighbours.received(from, report, nowMillis, out);
            callBacks.requested(from, report.callBackPort(), nowMillis, out);
            review(nowMillis);
        });
    }

    /** Answers an offer to this peer, and passes on a neighbour's own offer to another neighbour. */
    public void received(LinkId link, Offer offer, long nowMillis) {
        neighbours.find(link).filter(from -> from.takeOffer(nowMillis)).ifPresent(from -> {
            if (offer.content().to().equals(self)) {
                Introducer.ByNeighbour.of(from).ifPresent(introducer -> offered(offer, introducer, nowMillis));
            } else if (from.address()
                    .filter(seen -> offer.isFrom(from.session().key(), seen))
                    .isPresent()) {
                neighbours
                        .find(offer.content().to())
                        .ifPresent(to -> out.send(to.session().link(), new Message.Introduce(offer)));
            }
        });
    }

    /** A linked peer that sends an offer has lost the link, unless the two have crossed. */
    private void offered(Offer offer, Introducer introducer, long nowMillis) {
        NodeId node = offer.from();
        boolean isUnwanted = sessions.find(node)
                        .filter(session -> nowMillis - session.sinceMillis() < LASTING_MILLIS)
                        .isPresent()
                || sessions.isDiscouraged(node, nowMillis)
                || sessions.bans()
                        .isBanned(Optional.of(node), offer.content().endpoint().host(), nowMillis);
        if (!isPunching || isUnwanted || !exchange.received(offer, introducer, nowMillis, out)) {
            return;
        }
        if (guard.isClosed() && neighbours.all().isEmpty()) {
            // If this peer has missed a secret, no tracker names the sender, which a dial may reach where a punch
            // fails.
            Endpoint endpoint = offer.content().endpoint();
            discovery.hinted(new Door(node, endpoint), discovery.source(endpoint));
        }
        if (offer.address().equals(introducer.seenAddress())) {
            sharedRouter.offered(node, nowMillis);
            review(nowMillis);
        }
    }

    public void received(SignalChannel channel, Signal signal, long nowMillis) {
        if (signal instanceof Signal.Introduce introduce) {
            channels.takeOffer(channel, nowMillis)
                    .ifPresent(introducer -> offered(introduce.offer(), introducer, nowMillis));
            return;
        }
        if (signal instanceof Signal.Challenge challenge && channels.challenged(channel, challenge, out)) {
            String source = discovery.trackerAudit().source(channel.tracker());
            localAddress.trackerSaw(
                    channel.tracker(), source, challenge.seenAddress().text());
        } else if (signal instanceof Signal.Present present) {
            channels.present(channel, present);
        } else if (signal instanceof Signal.CalledBack result) {
            own.calledBack(channel, result, sharedRouter.isShared(), nowMillis);
        }
        review(nowMillis);
    }

    public void closed(Event.SignallingClosed event, long nowMillis) {
        channels.closed(event, isIsolated(), nowMillis);
        review(nowMillis);
    }

    public void mapped(PortMapping mapping, long nowMillis) {
        own.mapped(mapping);
        review(nowMillis);
    }

    /** This machine is in another network, where everything that failed before may work. */
    public void retrySoon(long nowMillis) {
        channels.retrySoon(nowMillis);
        punches.retrySoon(nowMillis);
        review(nowMillis);
    }

    // ------------------------------------------------------------------ time

    /** There is news, such as an observed address. A peer that does not punch reviews it in the same step. */
    public void review(long nowMillis) {
        reviewMillis = Math.min(reviewMillis, isPunching ? nowMillis + NEWS_MILLIS : nowMillis);
    }

    public void wake(long nowMillis) {
        if (nowMillis < nextDeadlineMillis()) {
            return;
        }
        punches.wake(nowMillis);
        exchange.wake(nowMillis, out);
        callBacks.wake(nowMillis, out);
        if (nowMillis >= reviewMillis) {
            reviewNow(nowMillis);
        }
        channels.wake(needsPunching || isSeeking, own.callBackPort(nowMillis), nowMillis, out);
        neighbours.wake(nowMillis, out);
        if (needsPunching) {
            rendezvous.wake(isIsolated(), nowMillis, out);
        }
    }

    private void reviewNow(long nowMillis) {
        List<Introducer> introducers = new ArrayList<>(channels.introducers().keySet());
        neighbours
                .all()
                .forEach(neighbour -> Introducer.ByNeighbour.of(neighbour).ifPresent(introducers::add));
        if (own.update(introducers, nowMillis)) {
            punches.retrySoon(nowMillis);
        }
        needsPunching = own.needsPunching(nowMillis);
        neighbours.request(
                new Neighbours.Request(own.isHidden(nowMillis), needsPunching, own.callBackPort(nowMillis)), nowMillis);
        reviewMillis = Long.MAX_VALUE;
        if (isPunching) {
            reviewMillis = nowMillis + (needsPunching ? REVIEW_MILLIS : DIALABLE_REVIEW_MILLIS);
            own.address()
                    .filter(address -> address.isIpv4() && address.isPublic())
                    .ifPresent(address -> sharedRouter.wake(address, nowMillis, out));
            report(own.kind(nowMillis));
        }
        isSeeking = isPunching && !plan.stranded().isEmpty();
        if (isSeeking) {
            plan.offerToStranded(nowMillis, out);
        }
        if (needsPunching) {
            plan.offer(neighbours.all().isEmpty(), nowMillis, out);
            if (nowMillis >= redialMillis && introducers.stream().noneMatch(Introducer::seesListeningPort)) {
                chooseRedial(nowMillis);
            }
        }
    }

    /** After a failed first dial, a link leaves from any port. Offers then only guess the port of the router. */
    private void chooseRedial(long nowMillis) {
        boolean isBlocked = punches.failures(nowMillis).stream()
                .anyMatch(failure -> failure.cause() == Reachability.Cause.BLOCKED && failure.tries() > 1);
        toRedial = neighbours.all().stream()
                .filter(neighbour -> isBlocked
                        && neighbour.origin() == LinkOrigin.DIALLED
                        && neighbour.isInInternet()
                        && !neighbour.isIpv6()
                        && neighbour.report().isPresent())
                .map(Neighbour::session)
                .filter(session -> !discovery.listeningPort().hasHole(session.remote()::equals, nowMillis))
                .map(Session::link)
                .findFirst();
        if (toRedial.isPresent()) {
            redialMillis = nowMillis + redialPauseMillis;
            redialPauseMillis *= 2;
        }
    }

    /** A link to close, so that the next dial leaves from the listening port and shows how the router maps it. */
    public Optional<LinkId> takeRedial() {
        Optional<LinkId> link = toRedial;
        toRedial = Optional.empty();
        return link;
    }

    private void report(Reachability.Kind kind) {
        if (kind != reported && kind != Reachability.Kind.UNKNOWN && kind != Reachability.Kind.LOCAL) {
            reported = kind;
            out.report(new Fact.ReachabilityChanged(kind));
        }
    }

    public long nextDeadlineMillis() {
        long next = Math.min(reviewMillis, Math.min(neighbours.nextDeadlineMillis(), callBacks.nextDeadlineMillis()));
        if (!isPunching) {
            return next;
        }
        next = Math.min(next, Math.min(punches.nextDeadlineMillis(), exchange.nextDeadlineMillis()));
        next = Math.min(next, channels.nextDeadlineMillis());
        return needsPunching ? Math.min(next, rendezvous.nextDeadlineMillis()) : next;
    }

    private boolean isIsolated() {
        return neighbours.all().size() < LINKS_ENOUGH;
    }

    // ------------------------------------------------------------------ status

    public Reachability reachability(long nowMillis) {
        List<Reachability.Unlinked> unlinked = punches.failures(nowMillis).stream()
                .filter(failure -> sessions.find(failure.node()).isEmpty())
                .toList();
        return own.view(channels, unlinked, nowMillis);
    }

    /** A peer that knows others depends on its only link, also if that neighbour is too old to send reports. */
    public Topology topology(long nowMillis) {
        List<NodeId> linked = neighbours.all().stream()
                .map(neighbour -> neighbour.session().node())
                .toList();
        boolean isHidden = own.isHidden(nowMillis) && neighbours.all().stream().anyMatch(Neighbour::isInInternet);
        if (!isHidden
                && neighbours.all().stream()
                        .noneMatch(neighbour ->
                                neighbour.isInInternet() && neighbour.report().isPresent())) {
            return Topology.UNKNOWN;
        }
        LinkGraph graph = new LinkGraph(self, neighbours.all());
        boolean isSingle = isHidden
                && linked.size() == 1
                && neighbours.all().iterator().next().report().isEmpty()
                && discovery.book().known() > 1;
        List<NodeId> candidates =
                Stream.concat(Stream.of(self), linked.stream()).toList();
        Set<NodeId> behindNat = new LinkedHashSet<>(graph.behindNat());
        punches.failures(nowMillis).stream()
                .filter(failure -> failure.endpoint().isPresent())
                .forEach(failure -> behindNat.add(failure.node()));
        return new Topology(graph.peers(), behindNat, isSingle ? linked : graph.cutPeers(candidates));
    }
}
