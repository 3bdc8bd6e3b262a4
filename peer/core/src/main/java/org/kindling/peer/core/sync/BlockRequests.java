package org.kindling.peer.core.sync;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.protocol.crypto.Hash;

/**
 * Outstanding block requests, at most one per block.
 *
 * <p>Rationale: a second copy costs bandwidth and proves nothing. A link whose request timed out is asked last next
 * time, and for one block only, so that announcing first is no way to withhold a block.
 */
final class BlockRequests {
    record Request(LinkId link, long deadlineMillis) {}

    private final Map<Hash, Request> requests = new LinkedHashMap<>();

    boolean isOpen(Hash block) {
        return requests.containsKey(block);
    }

    void open(Hash block, LinkId link, long deadlineMillis) {
        requests.put(block, new Request(link, deadlineMillis));
    }

    /** Ends the request of a block that has arrived from any link, or that this link does not have. */
    Optional<LinkId> close(Hash block) {
        return Optional.ofNullable(requests.remove(block)).map(Request::link);
    }

    boolean isRequestedFrom(Hash block, LinkId link) {
        Request request = requests.get(block);
        return request != null && request.link.equals(link);
    }

    void lost(LinkId link) {
        requests.values().removeIf(request -> request.link.equals(link));
    }

    /**
     * Removes requests that have timed out.
     *
     * @return the asked link by block
     */
    Map<Hash, LinkId> takeExpired(long nowMillis) {
        Map<Hash, LinkId> expired = new LinkedHashMap<>();
        requests.forEach((block, request) -> {
            if (request.deadlineMillis <= nowMillis) {
                expired.put(block, request.link);
            }
        });
        requests.keySet().removeAll(expired.keySet());
        return expired;
    }

    long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (Request request : requests.values()) {
            next = Math.min(next, request.deadlineMillis);
        }
        return next;
    }
}
