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

    private final Limits limits;
    private final Map<ResponseKind, ArrayDeque<Expectation>> open = new EnumMap<>(ResponseKind.class);

    ExpectedResponses(Limits limits) {
        this.limits = limits;
    }

    void sent(Message message, long nowMillis) {
        for (MessageTraffic.Expected expected : MessageTraffic.of(message).expected()) {
            ArrayDeque<Expectation> expectations = open(expected.kind(), nowMillis);
            int pending = expectations.stream()
                    .mapToInt(expectation -> expectation.messages)
                    .sum();
            int added = Math.min(expected.messages(), limits.links().answersOwedMax() - pending);
            if (added > 0) {
                expectations.add(new Expectation(nowMillis + expected.kind().timeoutMillis(limits), added));
            }
        }
    }

    /** @return whether a response of this kind was expected; if so, it is counted */
    boolean accept(ResponseKind kind, long nowMillis) {
        ArrayDeque<Expectation> expectations = open(kind, nowMillis);
        Expectation oldest = expectations.peek();
        if (oldest == null) {
            return false;
        }
        oldest.messages--;
        if (oldest.messages == 0) {
            expectations.remove();
        }
        return true;
    }

    private ArrayDeque<Expectation> open(ResponseKind kind, long nowMillis) {
        ArrayDeque<Expectation> expectations = open.computeIfAbsent(kind, any -> new ArrayDeque<>());
        while (!expectations.isEmpty() && expectations.peek().expiresAtMillis <= nowMillis) {
            expectations.remove();
        }
        return expectations;
    }
}
