package org.kindling.http;

import io.vertx.core.Future;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Printable;

/**
 * An error response of an API (RFC 9457, {@code application/problem+json}).
 *
 * @param status HTTP status code
 * @param slug the kind of problem, for programs
 * @param detail what happened and how to correct it, for users
 * @param reason the exact reason, for programs; the slug, unless that covers several reasons
 * @param values of the reason, by name
 */
public record Problem(int status, String slug, String title, String detail, String reason, Map<String, Object> values) {
    private static final int ECHO_CHARACTERS_MAX = 80;
    private static final int UNAVAILABLE = 503;
    private static final String RETRY_SECONDS = "1";

    public Problem {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** A problem whose slug is the reason. */
    public Problem(int status, String slug, String title, String detail) {
        this(status, slug, title, detail, slug, Map.of());
    }

    /** This problem with a more exact reason. */
    public Problem because(String exactReason, Map<String, Object> itsValues) {
        return new Problem(status, slug, title, detail, exactReason, itsValues);
    }

    /** The request is malformed. */
    public static Problem badRequest(String detail) {
        return new Problem(400, "bad-request", "Malformed request", detail);
    }

    /** The resource does not exist. */
    public static Problem notFound(String detail) {
        return new Problem(404, "not-found", "Not found", detail);
    }

    /** The content violates a rule. */
    public static Problem refused(Fault fault) {
        return new Problem(422, fault.slug(), "Refused", fault.text());
    }

    /** The request may succeed later. */
    public static Problem unavailable(String detail) {
        return new Problem(UNAVAILABLE, "unavailable", "Temporarily unavailable", detail);
    }

    /** Makes text from a request safe to repeat in a response. */
    public static String printable(String text) {
        return Printable.of(text, ECHO_CHARACTERS_MAX);
    }

    /** Sends the response, unless another one has been started. */
    public void answer(RoutingContext context) {
        answer(context.response());
    }

    /** As {@link #answer(RoutingContext)}; completes when the response is written. */
    Future<Void> answer(HttpServerResponse response) {
        if (response.headWritten() || response.closed()) {
            return Future.succeededFuture();
        }
        if (status == UNAVAILABLE) {
            response.putHeader("Retry-After", RETRY_SECONDS);
        }
        return response.setStatusCode(status)
                .putHeader("Content-Type", "application/problem+json")
                .end(json().toBuffer());
    }

    /** The problem document. */
    public JsonObject json() {
        JsonObject body = new JsonObject()
                .put("type", "about:blank")
                .put("title", title)
                .put("status", status)
                .put("detail", detail)
                .put("fault", slug)
                .put("reason", reason);
        values.forEach(body::put);
        return body;
    }
}
