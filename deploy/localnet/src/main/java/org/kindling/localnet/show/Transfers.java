package org.kindling.localnet.show;

import io.vertx.core.json.JsonArray;
import java.util.Locale;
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

    /** A kind of transfer; the page knows them by their first letter. */
    enum Kind {
        PAYMENT,
        BLOCK,
        /** The member has made a block; it is the sender, too. */
        MADE,
        /** The member has asked the tracker for peers; it is the sender, too. */
        TRACKER
    }

    private record Transfer(Kind kind, int from, int to, long nanos) {}

    private final Map<NodeId, Integer> members = new ConcurrentHashMap<>();
    private final Queue<Transfer> waiting = new ConcurrentLinkedQueue<>();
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
            waiting.add(new Transfer(kind, from, to, System.nanoTime()));
        }
    }

    /**
     * Removes and returns all transfers, each as {@code [kind, from, to, milliseconds]}.
     *
     * @param sinceNanos the time from which the milliseconds count
     */
    JsonArray take(long sinceNanos) {
        JsonArray rows = new JsonArray();
        for (Transfer next = waiting.poll(); next != null; next = waiting.poll()) {
            count.decrementAndGet();
            rows.add(new JsonArray()
                    .add(next.kind().name().substring(0, 1).toLowerCase(Locale.ROOT))
                    .add(next.from())
                    .add(next.to())
                    .add(Math.max(0, (next.nanos() - sinceNanos) / 1_000_000)));
        }
        return rows;
    }
}
