package org.kindling.peer.core.gossip;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.crypto.Hash;

/**
 * Requests for transactions announced by IHAVE: one open request per transaction; after a time-out the next announcer
 * is asked.
 *
 * <p>Each link has its own quota. Rationale: a link that announces transactions that do not exist exhausts only its
 * own.
 */
final class TransactionRequests {
    private static final int OTHERS_MAX = 8;
    private static final long WITHDRAWN = Long.MIN_VALUE;

    /**
     * Failed requests.
     *
     * @param late links that announced a transaction and neither sent nor withdrew it
     * @param retries new requests by link
     */
    record Expired(Set<LinkId> late, Map<LinkId, List<Hash>> retries) {}

    private static final class Request {
        private final Set<LinkId> others = new LinkedHashSet<>(2);
        private LinkId link;
        private long deadlineMillis;

        Request(LinkId link, long deadlineMillis) {
            this.link = link;
            this.deadlineMillis = deadlineMillis;
        }
    }

    private final int quota;
    private final long timeoutMillis;
    private final Map<Hash, Request> open = new LinkedHashMap<>();
    private final Map<LinkId, Integer> openPerLink = new LinkedHashMap<>();

    /** @param quota open requests per link */
    TransactionRequests(int quota, long timeoutMillis) {
        this.quota = quota;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Registers an announcement.
     *
     * @return whether to request the transaction from this link now; otherwise the link is kept as an alternative
     */
    boolean announced(Hash transaction, LinkId announcer, long nowMillis) {
        Request request = open.get(transaction);
        if (request != null) {
            if (request.others.size() < OTHERS_MAX && !request.link.equals(announcer)) {
                request.others.add(announcer);
            }
            return false;
        }
        if (!hasRoom(announcer)) {
            return false;
        }
        open.put(transaction, new Request(announcer, nowMillis + timeoutMillis));
        count(announcer, 1);
        return true;
    }

    private boolean hasRoom(LinkId link) {
        return openPerLink.getOrDefault(link, 0) < quota;
    }

    private void count(LinkId link, int change) {
        openPerLink.merge(link, change, (previous, added) -> previous + added == 0 ? null : previous + added);
    }

    void arrived(Hash transaction) {
        Request request = open.remove(transaction);
        if (request != null) {
            count(request.link, -1);
        }
    }

    /** Withdraws an announcement; this is no fault. */
    void withdraw(Hash transaction, LinkId link) {
        Request request = open.get(transaction);
        if (request != null) {
            request.others.remove(link);
            if (request.link.equals(link)) {
                request.deadlineMillis = WITHDRAWN;
            }
        }
    }

    /** Withdraws all announcements of a closed link, so that other announcers are asked. */
    void lost(LinkId link) {
        open.keySet().forEach(transaction -> withdraw(transaction, link));
    }

    /** Ends requests that have timed out, and moves each to the next announcer, if any. */
    Expired takeExpired(long nowMillis) {
        Expired expired = new Expired(new TreeSet<>(), new LinkedHashMap<>());
        for (Iterator<Map.Entry<Hash, Request>> all = open.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Hash, Request> entry = all.next();
            Request request = entry.getValue();
            if (request.deadlineMillis > nowMillis) {
                continue;
            }
            if (request.deadlineMillis != WITHDRAWN) {
                expired.late.add(request.link);
            }
            count(request.link, -1);
            if (reassign(request, nowMillis)) {
                expired.retries
                        .computeIfAbsent(request.link, link -> new ArrayList<>())
                        .add(entry.getKey());
            } else {
                all.remove();
            }
        }
        return expired;
    }

    private boolean reassign(Request request, long nowMillis) {
        for (LinkId next : request.others) {
            if (hasRoom(next)) {
                request.others.remove(next);
                request.link = next;
                request.deadlineMillis = nowMillis + timeoutMillis;
                count(next, 1);
                return true;
            }
        }
        return false;
    }
}
