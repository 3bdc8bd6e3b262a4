package org.kindling.peer.core.traversal;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.traversal.NeighbourReport;

/**
 * The links of this peer, and the exchange of reports about them.
 *
 * <p>Only a peer that may be behind NAT starts the exchange. Rationale: where all peers can be dialled, the reports
 * would cost bytes and reveal links for nothing.
 */
final class Neighbours {
    /** Changes are collected for so long. */
    private static final long PAUSE_MILLIS = 2_000;

    private final Map<LinkId, Neighbour> links = new LinkedHashMap<>();
    private Request request = Request.NONE;
    private long dueMillis = Long.MAX_VALUE;

    /**
     * What this peer says about itself.
     *
     * @param isHidden whether others may be unable to dial it
     * @param callBackPort the port to test; 0 if no test is needed
     */
    record Request(boolean isHidden, boolean isPunching, int callBackPort) {
        static final Request NONE = new Request(false, false, 0);
    }

    void established(Neighbour neighbour, long nowMillis, Outbox out) {
        links.put(neighbour.session().link(), neighbour);
        tell(neighbour, out);
        changed(nowMillis);
    }

    Optional<Neighbour> lost(LinkId link, long nowMillis) {
        Optional<Neighbour> lost = Optional.ofNullable(links.remove(link));
        lost.ifPresent(neighbour -> changed(nowMillis));
        return lost;
    }

    void received(Neighbour from, NeighbourReport report, long nowMillis, Outbox out) {
        from.received(report);
        if (!from.isTold()) {
            tell(from, out);
        }
        changed(nowMillis);
    }

    void request(Request current, long nowMillis) {
        if (!current.equals(request)) {
            request = current;
            changed(nowMillis);
        }
    }

    private void changed(long nowMillis) {
        if (dueMillis == Long.MAX_VALUE && links.values().stream().anyMatch(this::getsReports)) {
            dueMillis = nowMillis + PAUSE_MILLIS;
        }
    }

    void wake(long nowMillis, Outbox out) {
        if (nowMillis >= dueMillis) {
            dueMillis = Long.MAX_VALUE;
            links.values().forEach(neighbour -> tell(neighbour, out));
        }
    }

    long nextDeadlineMillis() {
        return dueMillis;
    }

    private boolean getsReports(Neighbour neighbour) {
        boolean isStarter = request.isPunching() || (request.isHidden() && neighbour.isInInternet());
        return neighbour.address().isPresent()
                && (isStarter || neighbour.report().isPresent());
    }

    private void tell(Neighbour to, Outbox out) {
        if (!getsReports(to)) {
            return;
        }
        List<NeighbourReport.Neighbour> others = links.values().stream()
                .filter(other -> !other.session().node().equals(to.session().node()))
                .map(Neighbour::entry)
                .limit(NeighbourReport.NEIGHBOURS_MAX)
                .toList();
        int callBackPort = to.isInInternet() ? request.callBackPort() : 0;
        to.tell(new NeighbourReport(to.session().remote(), request.isPunching(), callBackPort, others), out);
    }

    Optional<Neighbour> find(LinkId link) {
        return Optional.ofNullable(links.get(link));
    }

    Optional<Neighbour> find(NodeId node) {
        return links.values().stream()
                .filter(neighbour -> neighbour.session().node().equals(node))
                .findFirst();
    }

    /** Oldest first. */
    Collection<Neighbour> all() {
        return links.values();
    }

    /** Whether a neighbour reports a link to this node, in the address family of its link to this peer. */
    boolean isNear(NodeId node) {
        return links.values().stream()
                .anyMatch(neighbour -> neighbour.others().stream()
                        .anyMatch(other -> other.node().equals(node) && other.isIpv6() == neighbour.isIpv6()));
    }
}
