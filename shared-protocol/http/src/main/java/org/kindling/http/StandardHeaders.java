package org.kindling.http;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Headers that RFC 9110 asks of every response and that Vert.x does not set. */
public final class StandardHeaders {
    /** IMF-fixdate. Rationale: the JDK's RFC 1123 format writes days below ten with one digit. */
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    /** Rationale: formatting a date takes a twentieth of the time of an announce. */
    private static volatile Second latest = second(0);

    private StandardHeaders() {}

    /** The text of one second, for all responses in it. */
    private record Second(long number, String text) {}

    private static Second second(long number) {
        return new Second(number, DATE.format(Instant.ofEpochSecond(number)));
    }

    /** The value of {@code Date} at this Unix time. */
    public static String date(long nowMillis) {
        long number = Math.floorDiv(nowMillis, 1_000L);
        Second known = latest;
        if (known.number() != number) {
            known = second(number);
            latest = known;
        }
        return known.text();
    }

    /**
     * Sets {@code Date} (§6.6.1) and, for HEAD, the {@code Content-Length} of the GET response if it is known (§8.6).
     *
     * @param nowMillis Unix time
     */
    public static void set(HttpServerRequest request, long nowMillis) {
        HttpServerResponse response = request.response().putHeader("Date", date(nowMillis));
        if (request.method().equals(HttpMethod.HEAD)) {
            response.headersEndHandler(end -> {
                if (response.bytesWritten() > 0) {
                    response.putHeader("Content-Length", Long.toString(response.bytesWritten()));
                }
            });
        }
    }
}
