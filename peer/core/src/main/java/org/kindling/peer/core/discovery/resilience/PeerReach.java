package org.kindling.peer.core.discovery.resilience;

import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.message.Message;

/**
 * How many other peers each peer of the network can dial, as reported in peer exchange: a bounded sample with the
 * latest report of each peer.
 *
 * <p>A false report distorts only the resilience estimate shown to the operator; no other decision depends on it.
 */
final class PeerReach {
    private static final int SAMPLE_MAX = 64;
    private static final long REPORT_LIFETIME_MILLIS = 3_600_000;

    private final BoundedMap<NodeId, Report> reports = new BoundedMap<>(SAMPLE_MAX);

    private record Report(Message.Reach reach, long receivedMillis) {}

    void received(NodeId node, Message.Reach reach, long nowMillis) {
        reports.renew(node, new Report(reach, nowMillis));
    }

    void dropExpired(long nowMillis) {
        reports.values().removeIf(report -> nowMillis - report.receivedMillis() > REPORT_LIFETIME_MILLIS);
    }

    /**
     * For each peer of the sample, including this one, how many peers can dial it or be dialled by it.
     *
     * <p>A peer knows which peers it would dial, not which would dial it. Averaged over all peers both numbers are
     * equal, so each peer is credited with as many inbound contacts as the peers of the sample have contacts without a
     * link on average, minus those that are its contacts already.
     *
     * @param all number of peers in the network
     */
    List<Integer> contacts(Message.Reach own, int all) {
        List<Message.Reach> sample = new ArrayList<>();
        sample.add(own);
        reports.values().forEach(report -> sample.add(report.reach()));
        double callers = sample.stream()
                .mapToInt(reach -> reach.contacts() - reach.links())
                .average()
                .orElse(0);
        int others = Math.max(1, all - 1);
        return sample.stream()
                .map(reach -> (int) Math.min(
                        others,
                        reach.contacts() + Math.round(callers * Math.max(0, others - reach.contacts()) / others)))
                .toList();
    }
}
