package org.kindling.peer.core.discovery.task;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;

/** The established links, and the number of recent losses. */
public final class ConnectedPeers {
    private static final int LOSSES_MIN = 2;
    /**
     * A link that closes sooner is not counted as a loss: of two simultaneous links to a peer one is closed at once.
     */
    private static final long LINK_MILLIS_MIN = 2_000;

    private final long windowMillis;
    private final Map<LinkId, Session> links = new LinkedHashMap<>();
    private final Deque<Long> losses = new ArrayDeque<>();

    public ConnectedPeers(long windowMillis) {
        this.windowMillis = windowMillis;
    }

    public void established(Session session) {
        links.put(session.link(), session);
    }

    /** @return whether the peer is no longer linked; false if another link to it remains */
    public boolean lost(Session session, long nowMillis) {
        if (links.remove(session.link()) == null || isLinked(session.node())) {
            return false;
        }
        if (nowMillis - session.sinceMillis() >= LINK_MILLIS_MIN) {
            losses.addLast(nowMillis);
        }
        expireLosses(nowMillis);
        return true;
    }

    /**
     * @return how many links were lost within the window if that is at least half of them and more than one, otherwise
     *     0
     */
    public int takeCollapse(long nowMillis) {
        expireLosses(nowMillis);
        int lost = losses.size();
        if (lost < LOSSES_MIN || lost < links.size()) {
            return 0;
        }
        losses.clear();
        return lost;
    }

    private void expireLosses(long nowMillis) {
        while (!losses.isEmpty() && nowMillis - losses.peekFirst() > windowMillis) {
            losses.removeFirst();
        }
    }

    public Optional<Endpoint> remote(LinkId link) {
        return find(link).map(Session::remote);
    }

    public Optional<Session> find(LinkId link) {
        return Optional.ofNullable(links.get(link));
    }

    public Optional<Session> find(NodeId node) {
        for (Session session : links.values()) {
            if (session.node().equals(node)) {
                return Optional.of(session);
            }
        }
        return Optional.empty();
    }

    public boolean isLinked(NodeId node) {
        return find(node).isPresent();
    }

    public Set<NodeId> nodes() {
        Set<NodeId> nodes = new LinkedHashSet<>();
        links.values().forEach(session -> nodes.add(session.node()));
        return nodes;
    }

    public int size() {
        return links.size();
    }

    public int outbound() {
        int outbound = 0;
        for (Session session : links.values()) {
            outbound += session.isOutbound() ? 1 : 0;
        }
        return outbound;
    }

    public List<Session> all() {
        return new ArrayList<>(links.values());
    }

    /** The nodes of the oldest outbound links. */
    public List<NodeId> oldestOutbound(int most) {
        return links.values().stream()
                .filter(Session::isOutbound)
                .limit(most)
                .map(Session::node)
                .toList();
    }
}
