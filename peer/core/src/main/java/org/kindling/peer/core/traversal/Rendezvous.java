package org.kindling.peer.core.traversal;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Punches without an introducer: two peers that were linked before dial each other's last known address at moments that
 * follow from their node ids and the clock.
 *
 * <p>A peer that has links takes part too. Rationale: the other end may have none, or belong to another part of a split
 * network. A pending offer does not delay a try, because offers through a housemate are repeated and never succeed.
 */
final class Rendezvous {
    /** Each pair has one moment in each period. */
    static final long PERIOD_MILLIS = 15_000;

    /** A peer that has been absent for long is tried only in one of so many periods. */
    private static final int SLOW_PERIODS = 4;

    private static final long RECENT_MILLIS = 600_000;

    /** Only an isolated peer tries those that have been absent for longer. */
    private static final long ABSENT_MILLIS_MAX = 30L * 24 * 3_600_000;

    private static final int PEERS_MAX = 48;

    private final NodeId self;
    private final AddressBook book;
    private final Neighbours neighbours;
    private final PunchPlan plan;
    private final Punches punches;
    private final Sessions sessions;
    private final PortTranslation translation;
    private final ArrayDeque<Moment> moments = new ArrayDeque<>();
    private long period = -1;
    private long firstMillis = Long.MAX_VALUE;

    private record Moment(NodeId node, long millis) {}

    Rendezvous(
            NodeId self,
            AddressBook book,
            Sessions sessions,
            Neighbours neighbours,
            PunchPlan plan,
            Punches punches,
            PortTranslation translation) {
        this.translation = translation;
        this.self = self;
        this.book = book;
        this.sessions = sessions;
        this.neighbours = neighbours;
        this.plan = plan;
        this.punches = punches;
    }

    void wake(boolean isIsolated, long nowMillis, Outbox out) {
        firstMillis = Math.min(firstMillis, nowMillis);
        if (nowMillis / PERIOD_MILLIS == period + 1) {
            // A timer is always a little late, so a pair whose moment ends the period would never meet.
            punchDue(isIsolated, nowMillis, out);
        }
        if (nowMillis / PERIOD_MILLIS != period) {
            planPeriod(nowMillis);
        }
        punchDue(isIsolated, nowMillis, out);
    }

    private void punchDue(boolean isIsolated, long nowMillis, Outbox out) {
        while (!moments.isEmpty() && moments.element().millis() <= nowMillis) {
            NodeId node = moments.remove().node();
            book.find(node)
                    .filter(contact -> isDue(contact, isIsolated, nowMillis)
                            && plan.isFree(node, nowMillis)
                            && !canBeIntroduced(node))
                    .flatMap(this::endpoint)
                    .filter(endpoint -> !sessions.bans().isBanned(Optional.of(node), endpoint.host(), nowMillis))
                    .ifPresent(endpoint -> punches.start(
                            node,
                            endpoint,
                            isClient(node),
                            LinkOrigin.PUNCHED_BY_CLOCK,
                            Optional.empty(),
                            nowMillis,
                            out));
        }
    }

    /** A neighbour that has the node in its own LAN reports the link, but cannot pass on a public address. */
    private boolean canBeIntroduced(NodeId node) {
        return neighbours.isNear(node) && !punches.isUnanswered(node);
    }

    private void planPeriod(long nowMillis) {
        boolean isFirst = period < 0;
        period = nowMillis / PERIOD_MILLIS;
        moments.clear();
        book.contacts().stream()
                .filter(contact -> contact.lastMetMillis() > 0)
                .sorted(Comparator.comparingLong(Contact::lastMetMillis).reversed())
                .flatMap(contact -> contact.node().stream())
                .limit(PEERS_MAX)
                .map(node -> new Moment(node, period * PERIOD_MILLIS + offsetMillis(self, node)))
                .filter(moment -> !isFirst || moment.millis() >= nowMillis)
                .sorted(Comparator.comparingLong(Moment::millis))
                .forEach(moments::add);
    }

    /** The same for both peers: the first four bytes of their ids, combined by exclusive or. */
    static long offsetMillis(NodeId one, NodeId other) {
        int mixed = ByteBuffer.wrap(one.bytes().toArray()).getInt()
                ^ ByteBuffer.wrap(other.bytes().toArray()).getInt();
        return Integer.toUnsignedLong(mixed) % PERIOD_MILLIS;
    }

    private boolean isDue(Contact contact, boolean isIsolated, long nowMillis) {
        if (contact.hasAnswered() && contact.failures() == 0) {
            return false;
        }
        long absentMillis = nowMillis - contact.lastMetMillis();
        boolean isRecent = Math.min(absentMillis, nowMillis - firstMillis) < RECENT_MILLIS;
        return (isIsolated || absentMillis < ABSENT_MILLIS_MAX) && (isRecent || period % SLOW_PERIODS == 0);
    }

    /**
     * The roles alternate, also among the slow periods. Rationale: if the clocks are far apart, only a late client
     * gets through the hole that the other peer has left.
     */
    private boolean isClient(NodeId node) {
        return (self.compareTo(node) < 0) == ((period + period / SLOW_PERIODS) % 2 == 0);
    }

    /**
     * The host is that of the latest link, so that a false record directs no punch at a third party. The record gives
     * the port, and names a translated one last.
     */
    private Optional<Endpoint> endpoint(Contact contact) {
        List<Endpoint> named = contact.record().map(PeerRecord::endpoints).orElse(List.of());
        return contact.metAt()
                .map(met -> named.stream()
                        .filter(endpoint -> endpoint.host().equals(met.host()))
                        .reduce(met, (earlier, later) -> later))
                .filter(endpoint -> endpoint.ip()
                        .filter(ip -> ip.isPublic() && ip.isOpenToHearsay(endpoint.port()))
                        .filter(ip -> !ip.isIpv4() || translation.ports() != Reachability.Ports.RANDOM)
                        .isPresent());
    }

    long nextDeadlineMillis() {
        return moments.isEmpty()
                ? (period + 1) * PERIOD_MILLIS
                : moments.element().millis();
    }
}
