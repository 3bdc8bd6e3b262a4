package org.kindling.peer.shell.acme;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the header Retry-After (RFC 9110 §10.2.3), and the dates of HTTP (§5.6.7). */
final class RetryAfter {
    /** The longest period of a rate limit of Let's Encrypt. */
    static final Duration MAX = Duration.ofDays(7);

    private static final List<DateTimeFormatter> DATES = List.of(
            DateTimeFormatter.RFC_1123_DATE_TIME,
            DateTimeFormatter.ofPattern("EEEE, dd-MMM-yy HH:mm:ss 'GMT'", Locale.US),
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.US));

    private RetryAfter() {}

    /**
     * From zero, also for a malformed value, to {@link #MAX}.
     *
     * @param sent the time of the answer, if possible by the clock of its sender
     */
    static Duration of(String value, Instant sent) {
        double seconds = value.strip().matches("[0-9]+")
                ? Double.parseDouble(value.strip())
                : date(value)
                        .map(end -> (double) (end.getEpochSecond() - sent.getEpochSecond()))
                        .orElse(0.0);
        return Duration.ofSeconds(Math.max(0, Math.min(MAX.toSeconds(), (long) seconds)));
    }

    static Optional<Instant> date(String value) {
        return DATES.stream().flatMap(form -> date(value, form).stream()).findFirst();
    }

    private static Optional<Instant> date(String value, DateTimeFormatter form) {
        try {
            return Optional.of(form.withZone(ZoneOffset.UTC).parse(value.strip(), Instant::from));
        } catch (DateTimeParseException otherForm) {
            return Optional.empty();
        }
    }
}
