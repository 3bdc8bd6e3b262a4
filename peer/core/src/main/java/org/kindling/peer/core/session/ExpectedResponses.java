package org.kindling.peer.core.session;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.session.MessageTraffic.ResponseKind;
import org.kindling.protocol.message.Message;

/**
 * Responses that one link may send because of our requests: limited per kind, and only while the request is open.
 *
 * <p>Rationale: unanswered requests must not accumulate into a permission to flood, nor may those of one kind permit
 * responses of another.
 */
final class ExpectedResponses {
    private static final class Expectation {
        private final long expiresAtMillis;
        private int messages;

        Expectation(long expiresAtMillis, int messages) {
            this.expiresAtMillis = expiresAtMillis;
            this.messages = messages;
        }
    }

    /** The expectations of one kind, oldest first. */
    private static final class Open {
        private final ArrayDeque<Expectation> expectations = new ArrayDeque<>();
        /** Their sum. Rationale: during a sync there are thousands, as no request is answered with "not found". */
        private int messages;
    }

    private final Limits limits;
    private final Map<ResponseKind, Open> byKind = new EnumMap<>(ResponseKind.class);

    ExpectedResponses(Limits limits) {
        this.limits = limits;
    }

    void sent(Message message, long nowMillis) {
        for (MessageTraffic.Expected expected : MessageTraffic.of(message).expected()) {
            Open open = open(expected.kind(), nowMillis);
            int added = Math.min(expected.messages(), limits.links().answersOwedMax() - open.messages);
            if (added > 0) {
                open.expectations.add(
                        new Expectation(nowMillis + expected.kind().timeoutMillis(limits), added));
                open.messages += added;
            }
        }
    }

    /** @return whether a response of this kind was expected; if so, it is counted */
    boolean accept(ResponseKind kind, long nowMillis) {
        Open open = open(kind, nowMillis);
        Expectation oldest = open.expectations.peek();
        if (oldest == null) {
            return false;
        }
        oldest.messages--;
        open.messages--;
        if (oldest.messages == 0) {
            open.expectations.remove();
        }
        return true;
    }

    private Open open(ResponseKind kind, long nowMillis) {
        Open open = byKind.computeIfAbsent(kind, any -> new Open());
        while (!open.expectations.isEmpty() && open.expectations.peek().expiresAtMillis <= nowMillis) {
            open.messages -= open.expectations.remove().messages;
        }
        return open;
    }
}
