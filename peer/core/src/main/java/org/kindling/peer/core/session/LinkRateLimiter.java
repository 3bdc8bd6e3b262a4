package org.kindling.peer.core.session;

import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.session.MessageTraffic.ResponseKind;
import org.kindling.peer.core.session.MessageTraffic.TrafficClass;
import org.kindling.protocol.Fault;
import org.kindling.protocol.TokenBucket;
import org.kindling.protocol.message.Message;

/**
 * Rate limits of one link, for received messages and for responses to its requests.
 *
 * <p>Expected responses are free, see {@link ExpectedResponses}: their rate follows from our own requests, and a peer
 * that serves at full speed must not look like a flood. Transactions count in bytes nevertheless. Rationale: they are
 * requested by id, without knowledge of their size.
 *
 * <p>Sync requests have their own allowance, far above the rate at which a syncing peer can check blocks, and count by
 * the number of requested items. Rationale: a syncing peer waits for responses and so limits itself; the bound stops
 * those that do not.
 *
 * <p>Sent responses have the same byte allowance as received messages. Rationale: a request has fifty bytes, its
 * response may have millions.
 */
final class LinkRateLimiter {
    /** Above what one core can request and verify. */
    private static final int FILE_STEPS_PER_SECOND = 50_000;

    private final TokenBucket fileSteps;
    private final TokenBucket messages;
    private final TokenBucket bytes;
    private final TokenBucket syncRequests;
    private final TokenBucket responseBytes;
    private final ExpectedResponses expectedResponses;
    private long receivedBytes;

    LinkRateLimiter(Limits limits, long nowMillis) {
        Limits.Links links = limits.links();
        this.messages = new TokenBucket(links.messagesPerSecond(), links.messagesBurst(), nowMillis);
        this.bytes = new TokenBucket(links.bytesPerSecond(), links.bytesBurst(), nowMillis);
        this.syncRequests = new TokenBucket(links.questionsPerSecond(), links.questionsBurst(), nowMillis);
        this.responseBytes = new TokenBucket(links.bytesPerSecond(), links.bytesBurst(), nowMillis);
        this.fileSteps = new TokenBucket(FILE_STEPS_PER_SECOND, FILE_STEPS_PER_SECOND, nowMillis);
        this.expectedResponses = new ExpectedResponses(limits);
    }

    void sent(Message message, long nowMillis) {
        expectedResponses.sent(message, nowMillis);
    }

    /** Counts a received message. @return the reason to ignore it, if any */
    Optional<Fault> refusal(Message message, int sizeBytes, long nowMillis) {
        receivedBytes += sizeBytes;
        MessageTraffic traffic = MessageTraffic.of(message);
        if (traffic.trafficClass() == TrafficClass.FILES) {
            return fileSteps.take(1, nowMillis) ? Optional.empty() : Optional.of(Fault.TOO_FAST);
        }
        Optional<ResponseKind> response = traffic.response();
        if (response.isPresent() && expectedResponses.accept(response.get(), nowMillis)) {
            return response.get().isFreeOfBytes() || bytes.take(sizeBytes, nowMillis)
                    ? Optional.empty()
                    : Optional.of(Fault.TOO_FAST);
        }
        TokenBucket bucket = traffic.trafficClass() == TrafficClass.SYNC_REQUEST ? syncRequests : messages;
        if (!bucket.take(traffic.weight(), nowMillis) || !bytes.take(sizeBytes, nowMillis)) {
            return Optional.of(Fault.TOO_FAST);
        }
        return response.equals(Optional.of(ResponseKind.PEERS)) ? Optional.of(Fault.UNASKED) : Optional.empty();
    }

    /** Size of all received messages, the ignored ones included. */
    long receivedBytes() {
        return receivedBytes;
    }

    /** @return whether a response of this size may be sent; if so, it is counted */
    boolean allowsResponse(long sizeBytes, long nowMillis) {
        return responseBytes.take((double) sizeBytes, nowMillis);
    }
}
