package org.kindling.tracker.http;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import org.kindling.protocol.announce.AnnounceJson;
import org.kindling.protocol.announce.AnnounceRefusal;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.service.AnnounceOutcome;
import org.kindling.tracker.front.TrackerMetrics;

/** Writes responses, with headers that prevent caching and content sniffing. */
record HttpReply(TrackerMetrics metrics) {
    Future<Void> json(HttpServerRequest request, Buffer json) {
        return send(request, AnnounceJson.MEDIA_TYPE, json);
    }

    Future<Void> send(HttpServerRequest request, String contentType, Buffer body) {
        return headed(request.response(), contentType).end(body);
    }

    Future<Void> refuse(HttpServerRequest request, HttpError httpError) {
        return refuse(request, httpError.refusal());
    }

    Future<Void> refuse(HttpServerRequest request, AnnounceOutcome.Refused refused) {
        return refuse(request, refusal(refused));
    }

    /** The problem document for a rejection by the directory. */
    static AnnounceRefusal refusal(AnnounceOutcome.Refused refused) {
        AnnounceRejection reason = refused.reason();
        return new AnnounceRefusal(status(reason), reason.slug(), reason.text(), refused.retryAfterMillis());
    }

    private static int status(AnnounceRejection reason) {
        return switch (reason) {
            case TOO_EARLY, TOO_MANY_OF_ONE_HOST, TOO_MANY_OF_ONE_NEIGHBOURHOOD -> 429;
            case STALE_SEQUENCE -> 409;
            case RECORD_OF_ANOTHER_NETWORK,
                    NETWORK_NOT_SERVED,
                    SWARM_NOT_SERVED,
                    RECORD_EXPIRED,
                    RECORD_TOO_LONG_LIVED -> 422;
        };
    }

    /** Sends a refusal and counts it. */
    Future<Void> refuse(HttpServerRequest request, AnnounceRefusal refusal) {
        metrics.refused(refusal.reason());
        HttpServerResponse response = headed(request.response(), AnnounceJson.REFUSAL_MEDIA_TYPE);
        if (refusal.retryAfterMillis() > 0) {
            response.putHeader("Retry-After", Long.toString(wholeSeconds(refusal.retryAfterMillis())));
        }
        return response.setStatusCode(refusal.status()).end(Buffer.buffer(AnnounceJson.encode(refusal)));
    }

    /** Rounds up, so that a client that waits for this time is not too early (RFC 9110 §10.2.3). */
    private static long wholeSeconds(long millis) {
        return Math.floorDiv(millis + 999, 1_000L);
    }

    private static HttpServerResponse headed(HttpServerResponse response, String contentType) {
        return response.putHeader("Content-Type", contentType)
                .putHeader("Cache-Control", "no-store")
                .putHeader("X-Content-Type-Options", "nosniff");
    }
}
