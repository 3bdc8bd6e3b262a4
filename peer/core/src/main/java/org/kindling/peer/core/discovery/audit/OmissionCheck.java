package org.kindling.peer.core.discovery.audit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.TrackerFault.Kind;
import org.kindling.peer.core.discovery.addressbook.AddressBook;
import org.kindling.peer.core.discovery.addressbook.Contact;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Standing;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkGroup;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;

/**
 * Detects peers that a tracker lists but never names, without a valid reason.
 *
 * <p>If the answer has room for all listed peers, the only valid reason to omit one is a record without an endpoint. So
 * a tracker is suspected if, in a network that fits into one answer, it omits four linked peers for four minutes, each
 * connected from another network group, although the records that they send to this peer have endpoints.
 *
 * <p>Rationale for four minutes: a lease lasts three, so by then the tracker has a newer record or none. For four
 * groups: a linked peer can send the tracker another record than this peer; to make an honest tracker suspected, an
 * attacker needs addresses in several networks.
 */
final class OmissionCheck {
    private static final long OMITTED_MILLIS_MIN = 240_000;
    private static final long PAUSE_MILLIS_MAX = 150_000;
    private static final int GROUPS_MIN = 4;
    private static final int ANY_PORT = 1;
    private static final int NODES_MAX = 128;
    private static final int PENDING_MAX = Announce.ABOUT_MAX / 2;

    private final AddressBook book;
    private final ConnectedPeers connectedPeers;
    private final Map<NodeId, Span> spans = new LinkedHashMap<>();

    /** Times by the clock of the tracker. */
    private record Span(String group, long fromMillis, long toMillis) {
        boolean isLong() {
            return toMillis - fromMillis >= OMITTED_MILLIS_MIN;
        }
    }

    OmissionCheck(AddressBook book, ConnectedPeers connectedPeers) {
        this.book = book;
        this.connectedPeers = connectedPeers;
    }

    /**
     * Omitted peers to ask the tracker about again, and to ask for their current records; they take up to half of an
     * announce.
     */
    List<NodeId> pending() {
        return spans.keySet().stream().limit(PENDING_MAX).toList();
    }

    /** @return the reason for suspicion, if there is one */
    Optional<TrackerFault> answered(Announce asked, AnnounceReply reply) {
        TrackerHead.Content head = reply.head().content();
        spans.values().removeIf(span -> head.timeMillis() - span.toMillis() > PAUSE_MILLIS_MAX);
        boolean hasRoomForAll =
                head.swarmSize() <= Announce.WANT_MAX && reply.records().size() < asked.want();
        List<NodeId> named = reply.records().stream().map(PeerRecord::nodeId).toList();
        for (int i = 0; i < asked.about().size(); i++) {
            NodeId node = asked.about().get(i);
            Optional<String> group = groupIfReachable(node);
            boolean isOmitted = reply.content().standings().get(i) == Standing.UNNAMED && !named.contains(node);
            if (hasRoomForAll && isOmitted && group.isPresent()) {
                extend(node, group.get(), head.timeMillis());
            } else {
                spans.remove(node);
            }
        }
        long groups = spans.values().stream()
                .filter(Span::isLong)
                .map(Span::group)
                .distinct()
                .count();
        return groups >= GROUPS_MIN ? Optional.of(Kind.NEVER_NAMES_PEERS.with(groups)) : Optional.empty();
    }

    /** The network group of a linked peer whose record has an endpoint; empty for others. */
    private Optional<String> groupIfReachable(NodeId node) {
        boolean hasAddress = book.find(node)
                .flatMap(Contact::record)
                .filter(record -> !record.endpoints().isEmpty())
                .isPresent();
        return connectedPeers.all().stream()
                .filter(session -> hasAddress && session.node().equals(node))
                .findFirst()
                .map(session -> NetworkGroup.of(new Endpoint(session.remote().host(), ANY_PORT)));
    }

    private void extend(NodeId node, String group, long nowMillis) {
        Span before = spans.get(node);
        if (before != null || spans.size() < NODES_MAX) {
            spans.put(node, new Span(group, before == null ? nowMillis : before.fromMillis(), nowMillis));
        }
    }
}
