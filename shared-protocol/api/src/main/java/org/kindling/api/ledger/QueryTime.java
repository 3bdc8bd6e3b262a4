package org.kindling.api.ledger;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/**
 * Parses limits of a period: an ISO 8601 date, which stands for the whole day, or a date-time. Both are in UTC; a
 * date-time may have another offset.
 *
 * <p>The methods throw a {@link java.time.DateTimeException} for any other text.
 */
public final class QueryTime {
    /** What is accepted, for error messages. */
    public static final String FORMS = "a date such as 2026-01-31, or a date-time such as 2026-01-31T18:30:00Z";

    private static final DateTimeFormatter DATE_TIME = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .optionalStart()
            .appendOffsetId()
            .toFormatter(Locale.ROOT);

    private QueryTime() {}

    /** The first moment of a period that begins with this date or date-time. */
    public static Instant first(String text) {
        return parse(text, LocalTime.MIN);
    }

    /** The last moment of a period that ends with this date or date-time. */
    public static Instant last(String text) {
        return parse(text, LocalTime.MAX);
    }

    private static Instant parse(String text, LocalTime timeOfDate) {
        if (text.indexOf('T') < 0) {
            return LocalDate.parse(text).atTime(timeOfDate).toInstant(ZoneOffset.UTC);
        }
        TemporalAccessor parsed = DATE_TIME.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
        return parsed instanceof OffsetDateTime exact
                ? exact.toInstant()
                : LocalDateTime.from(parsed).toInstant(ZoneOffset.UTC);
    }
}
