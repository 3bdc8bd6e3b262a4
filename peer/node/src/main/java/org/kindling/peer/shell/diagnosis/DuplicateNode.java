package org.kindling.peer.shell.diagnosis;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.directory.lease.AnnounceRejection;

/**
 * Detects that another process uses the node key of this peer, as after copying a data directory.
 *
 * <p>Other peers keep one link per node id, the newest. Two processes with one id therefore replace each other's links
 * again and again, and each sees links closed as a second link although it has no other link to that peer.
 *
 * <p>Two that have no other peer notice it when one dials the other, or when a tracker that listed this peer refuses
 * it for a newer record of its key.
 *
 * <p>Rationale for the number: two peers that dial each other at the same moment can cause this too, but rarely twice.
 */
public final class DuplicateNode {
    public static final String WORDS =
            "another peer uses the same node key, so the two cannot link, and other peers close the links of both in turn";
    public static final String REMEDY =
            "if the data directory was copied, stop one of the two peers and start it with a new data directory";

    private static final int CLOSINGS = 3;
    private static final int REMEMBERED_MAX = 64;
    private static final Duration MEMORY = Duration.ofMinutes(10);

    private final ArrayDeque<Closing> closings = new ArrayDeque<>();
    private final Set<String> listingTrackers = new HashSet<>();
    private Optional<Instant> lastSeen = Optional.empty();

    private record Closing(NodeId by, Instant at) {}

    /**
     * Takes note of a fact.
     *
     * @param isLinked whether this peer has a link to a node; asked only if a link was closed as a second one
     * @return whether to warn: another process was detected, and none in the last minutes
     */
    public synchronized boolean isNewlySeen(Fact fact, Instant now, Predicate<NodeId> isLinked) {
        if (fact instanceof TrackerFact.Found found) {
            listingTrackers.add(found.tracker());
        } else if (fact instanceof TrackerFact.Lost lost && listingTrackers.remove(lost.tracker())) {
            return lost.fault().refusal().equals(AnnounceRejection.STALE_SEQUENCE.slug()) && isNewlySeen(now);
        }
        if (!(fact instanceof Fact.LinkClosed closed) || !isReplaced(closed.end()) || isLinked.test(closed.node())) {
            return false;
        }
        closings.removeIf(closing -> isForgotten(closing.at(), now));
        if (closings.size() == REMEMBERED_MAX) {
            closings.removeFirst();
        }
        closings.addLast(new Closing(closed.node(), now));
        if (closings.stream()
                        .filter(closing -> closing.by().equals(closed.node()))
                        .count()
                < CLOSINGS) {
            return false;
        }
        return isNewlySeen(now);
    }

    /** Takes note that the other process was seen. @return whether to warn */
    public synchronized boolean isNewlySeen(Instant now) {
        boolean isNew = lastSeen(now).isEmpty();
        lastSeen = Optional.of(now);
        return isNew;
    }

    private static boolean isReplaced(LinkEnd end) {
        return end.kind() == LinkEnd.Kind.CLOSED_BY_REMOTE
                && end.fault().filter(Fault.SECOND_LINK::equals).isPresent();
    }

    private static boolean isForgotten(Instant at, Instant now) {
        return at.plus(MEMORY).isBefore(now);
    }

    /** When the other process was last noticed; empty if not in the last minutes. */
    public synchronized Optional<Instant> lastSeen(Instant now) {
        return lastSeen.filter(at -> !isForgotten(at, now));
    }
}
