package org.kindling.localnet.show;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.protocol.identity.NodeId;

/** Collects which member received a block or payment from which, as reported by the peers. Thread-safe. */
final class Transfers {
    /** Rationale: more between two frames cannot be seen, and a viewer's browser would have to draw them. */
    private static final int WAITING_MAX = 1_000;

    /** A kind of transfer. */
    enum Kind {
        PAYMENT,
        BLOCK,
        /** The member has made a block; it is the sender, too. */
        MADE,
        /** The member has asked the tracker for peers; it is the sender, too. */
        TRACKER
    }

    /** @param millis since the last frame */
    record Transfer(Kind kind, int from, int to, long millis) {}

    private record Waiting(Kind kind, int from, int to, long nanos) {}

    private final Map<NodeId, Integer> members = new ConcurrentHashMap<>();
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    void know(NodeId node, int member) {
        members.put(node, member);
    }

    /** Called with each fact on the thread of the peer that reports it. */
    void heard(int member, Fact fact) {
        if (fact instanceof Fact.TransactionAccepted accepted) {
            accepted.from().map(members::get).ifPresent(from -> add(Kind.PAYMENT, from, member));
        } else if (fact instanceof Fact.TipChanged changed) {
            if (changed.isOwn()) {
                add(Kind.MADE, member, member);
            } else {
                changed.from().map(members::get).ifPresent(from -> add(Kind.BLOCK, from, member));
            }
        } else if (fact instanceof TrackerFact.Asked) {
            add(Kind.TRACKER, member, member);
        }
    }

    void add(Kind kind, int from, int to) {
        if (count.get() < WAITING_MAX) {
            count.incrementAndGet();
            waiting.add(new Waiting(kind, from, to, System.nanoTime()));
        }
    }

    /**
     * Removes and returns all transfers.
     *
     * @param sinceNanos the time from which the milliseconds count
     */
    List<Transfer> take(long sinceNanos) {
        List<Transfer> rows = new ArrayList<>();
        for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
            count.decrementAndGet();
            rows.add(new Transfer(
                    next.kind(), next.from(), next.to(), Math.max(0, (next.nanos() - sinceNanos) / 1_000_000)));
        }
        return rows;
    }
}
