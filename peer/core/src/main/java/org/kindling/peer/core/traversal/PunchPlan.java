package org.kindling.peer.core.traversal;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.identity.NodeId;

/**
 * Chooses the peers behind NAT that get an offer, and the introducer for each.
 *
 * <p>It punches until the usual number of outbound links stands, also while a public peer serves this one. Rationale:
 * when that peer is lost, there may be no introducer left.
 */
final class PunchPlan {
    private static final int STARTED_AT_ONCE_MAX = 8;

    private final NodeId self;
    private final int outboundWanted;
    private final Sessions sessions;
    private final AddressBook book;
    private final Neighbours neighbours;
    private final TrackerChannels channels;
    private final OfferExchange exchange;
    private final Punches punches;
    private final OfferGuard guard;
    private final RandomChoices choices;

    PunchPlan(
            PeerSetup setup,
            Sessions sessions,
            AddressBook book,
            Neighbours neighbours,
            TrackerChannels channels,
            OfferExchange exchange,
            Punches punches,
            OfferGuard guard) {
        this.guard = guard;
        this.self = NodeId.of(setup.key().publicKey());
        this.outboundWanted = setup.limits().links().outbound();
        this.sessions = sessions;
        this.book = book;
        this.neighbours = neighbours;
        this.channels = channels;
        this.exchange = exchange;
        this.punches = punches;
        this.choices = new RandomChoices(setup.random());
    }

    void offer(boolean isIsolated, long nowMillis, Outbox out) {
        int missing = outboundWanted - (sessions.established().size() - sessions.inbound());
        int room = Math.min(missing, STARTED_AT_ONCE_MAX) - exchange.started() - punches.dials();
        if (room <= 0) {
            return;
        }
        Map<NodeId, List<Introducer>> ways = ways();
        List<NodeId> due = new ArrayList<>(ways.keySet());
        due.removeIf(node -> !isFree(node, nowMillis) || exchange.isPending(node) || !punches.isDue(node, nowMillis));
        choices.shuffle(due);
        due.sort(Comparator.comparingInt(punches::offers));
        for (NodeId node : due.subList(0, Math.min(room, due.size()))) {
            exchange.start(node, choose(Objects.requireNonNull(ways.get(node)), punches.offers(node)), nowMillis, out);
            punches.offered(node, isIsolated, nowMillis);
        }
    }

    /** The members that missed a new secret and do not answer dials. They cannot find even a public peer. */
    List<NodeId> stranded() {
        return guard.behind().stream()
                .filter(node -> sessions.find(node).isEmpty() && !neighbours.isNear(node))
                .filter(node -> book.find(node)
                        .filter(contact -> contact.failures() == 0)
                        .isEmpty())
                .toList();
    }

    /** Sends an offer to one of the {@link #stranded} members, even if no link is missing. */
    void offerToStranded(long nowMillis, Outbox out) {
        List<Introducer> trackers = List.copyOf(channels.introducers().keySet());
        if (trackers.isEmpty()) {
            return;
        }
        stranded().stream()
                .filter(node -> isFree(node, nowMillis) && !exchange.isPending(node) && punches.isDue(node, nowMillis))
                .findFirst()
                .ifPresent(node -> {
                    exchange.start(node, choose(trackers, punches.offers(node)), nowMillis, out);
                    punches.offered(node, /* isIsolated= */ true, nowMillis);
                });
    }

    /** Whether the node may be punched now: it has no link or punch, and is not excluded. */
    boolean isFree(NodeId node, long nowMillis) {
        return !node.equals(self)
                && sessions.find(node).isEmpty()
                && !sessions.handshaking().contains(node)
                && !punches.isRunning(node)
                && !punches.needsQuiet(node, nowMillis)
                && !sessions.isDiscouraged(node, nowMillis)
                && !sessions.bans().isBanned(Optional.of(node), "", nowMillis);
    }

    /** The tries alternate between the address families. IPv6 is first, because it has no port translation. */
    private Introducer choose(List<Introducer> ways, int earlierOffers) {
        boolean isIpv4Turn = earlierOffers % 2 == 1;
        List<Introducer> preferred = ways.stream()
                .filter(way -> way.seenAddress().isIpv4() == isIpv4Turn)
                .toList();
        List<Introducer> among = preferred.isEmpty() ? ways : preferred;
        return among.get(choices.below(among.size()));
    }

    /**
     * A tracker is also asked for peers that it has not named as present, if there is no other way or that has failed.
     * Rationale: they may have come later, or have their channel at another replica.
     */
    private Map<NodeId, List<Introducer>> ways() {
        Map<NodeId, List<Introducer>> ways = new LinkedHashMap<>();
        BiConsumer<NodeId, Introducer> add = (node, way) ->
                ways.computeIfAbsent(node, first -> new ArrayList<>()).add(way);
        for (Neighbour neighbour : neighbours.all()) {
            Introducer.ByNeighbour.of(neighbour)
                    .ifPresent(way -> neighbour.others().stream()
                            .filter(other -> other.isPunching() && other.isIpv6() == neighbour.isIpv6())
                            .forEach(other -> add.accept(other.node(), way)));
        }
        Map<Introducer, List<NodeId>> trackers = channels.introducers();
        trackers.forEach((way, present) -> present.forEach(node -> add.accept(node, way)));
        // A neighbour that has missed a removal reports the removed member, too.
        ways.keySet().removeIf(node -> guard.isClosed() && book.find(node).isEmpty());
        if (!trackers.isEmpty()) {
            for (Contact contact : book.contacts()) {
                contact.node()
                        .filter(node -> !contact.hasAnswered() || contact.failures() > 0)
                        .filter(node -> !ways.containsKey(node) || punches.offers(node) > 0)
                        .ifPresent(node -> trackers.keySet().stream()
                                .filter(way -> hasFamily(contact, way))
                                .forEach(way -> add.accept(node, way)));
            }
        }
        return ways;
    }

    private static boolean hasFamily(Contact contact, Introducer way) {
        return contact.endpoints().stream()
                .flatMap(endpoint -> endpoint.ip().stream())
                .anyMatch(address -> address.isIpv4() == way.seenAddress().isIpv4());
    }
}
