package org.kindling.peer.core.traversal;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Fault;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.identity.Endpoint;

/**
 * Tests for neighbours whether they can be dialled: connects to the address from which their link comes, and closes
 * the connection after TLS.
 */
final class CallBacks {
    /** An endpoint gets one call in this time. */
    private static final long AGAIN_MILLIS = 60_000;

    /** The TLS server ends its handshake after the client, and notices the call only if the connection lasts. */
    private static final long LINGER_MILLIS = 2_000;

    private static final double CALLS_PER_SECOND = 0.5;
    private static final double CALLS_BURST = 16;
    private static final int REMEMBERED_MAX = 256;

    private final long timeoutMillis;
    private final TokenBucket rate = new TokenBucket(CALLS_PER_SECOND, CALLS_BURST, 0);
    private final BoundedMap<Endpoint, Long> called = new BoundedMap<>(REMEMBERED_MAX);

    /** When each call is closed. */
    private final Map<LinkId, Long> calls = new LinkedHashMap<>();

    CallBacks(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    void requested(Neighbour by, int port, long nowMillis, Outbox out) {
        if (by.address()
                .filter(address -> address.isPublic() && address.isOpenToHearsay(port))
                .isEmpty()) {
            return;
        }
        Endpoint endpoint = new Endpoint(by.session().remote().host(), port);
        Long lastMillis = called.get(endpoint);
        if ((lastMillis == null || nowMillis - lastMillis >= AGAIN_MILLIS) && rate.take(1, nowMillis)) {
            called.renew(endpoint, nowMillis);
            calls.put(out.dial(endpoint, Optional.of(by.session().node()), timeoutMillis), Long.MAX_VALUE);
        }
    }

    /** @return whether the connection is a call back, which gets no handshake */
    boolean connected(LinkId link, long nowMillis) {
        return calls.replace(link, nowMillis + LINGER_MILLIS) != null;
    }

    void ended(LinkId link) {
        calls.remove(link);
    }

    void wake(long nowMillis, Outbox out) {
        calls.entrySet().stream()
                .filter(call -> nowMillis >= call.getValue())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(link -> {
                    calls.remove(link);
                    out.close(link, Fault.TEST_CALL);
                });
    }

    long nextDeadlineMillis() {
        return calls.isEmpty() ? Long.MAX_VALUE : Collections.min(calls.values());
    }
}
