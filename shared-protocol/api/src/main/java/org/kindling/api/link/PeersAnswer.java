package org.kindling.api.link;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.identity.NodeId;

/** The established links. */
public record PeersAnswer(List<Link> peers) {
    /** Which side has opened a link. */
    public enum Direction {
        INBOUND,
        OUTBOUND,
        /** A value of a later release. */
        UNKNOWN
    }

    /**
     * One link.
     *
     * @param remote {@code host:port}
     * @param receivedBytes absent from earlier peers
     * @param sentBytes absent from earlier peers
     * @param pingMillis absent until the first answer
     */
    public record Link(
            NodeId node,
            Direction direction,
            String remote,
            String agent,
            long height,
            boolean mesh,
            Instant since,
            Optional<Long> receivedBytes,
            Optional<Long> sentBytes,
            Optional<Long> pingMillis) {}
}
