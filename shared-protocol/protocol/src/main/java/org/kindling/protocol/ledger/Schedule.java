package org.kindling.protocol.ledger;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.kindling.protocol.Check;

/**
 * When a {@link Request} is due: once, or at the beginning of each period.
 *
 * @param firstDay days since 1970-01-01. Of a single payment: the last day on which it is in time, or 0 for none
 * @param zoneMinutes how far the calendar is ahead of UTC. Rationale: the rules of time zones change, so the ledger
 *     cannot name one
 * @param months the length of a period: 1, 3 or 12; 0 for a single payment
 * @param periods how many there are; 1 for a single payment
 */
public record Schedule(long firstDay, int zoneMinutes, int months, int periods) {
    /** The most periods: a hundred years of months. */
    public static final int PERIODS_MAX = 1_200;

    /** The largest offset from UTC. */
    public static final int ZONE_MINUTES_MAX = 14 * 60;

    private static final LocalDate LAST_DAY = LocalDate.of(2_999, 12, 31);

    /** One payment without a date. */
    public static final Schedule ONCE = new Schedule(0, 0, 0, 1);

    public Schedule {
        Check.argument(firstDay >= 0 && firstDay <= LAST_DAY.toEpochDay(), "a date is between 1970 and 2999");
        Check.argument(
                zoneMinutes >= -ZONE_MINUTES_MAX && zoneMinutes <= ZONE_MINUTES_MAX,
                "an offset of %s minutes is no time zone",
                zoneMinutes);
        Check.argument(
                months == 0 || months == 1 || months == 3 || months == 12,
                "a period has 1, 3 or 12 months, not %s",
                months);
        Check.argument(
                periods >= 1 && periods <= (months == 0 ? 1 : PERIODS_MAX),
                "an order has 1 to %s periods, not %s",
                PERIODS_MAX,
                periods);
    }

    /** One payment that is overdue after this day. */
    public static Schedule once(LocalDate due, ZoneId zone) {
        return new Schedule(due.toEpochDay(), winterMinutes(due, zone), 0, 1);
    }

    /** Periods that begin on the first day, and no later than the last. */
    public static Schedule every(int months, LocalDate first, LocalDate last, ZoneId zone) {
        Check.argument(!last.isBefore(first), "the end, %s, is before the first day, %s", last, first);
        Check.argument(months > 0, "a period has 1, 3 or 12 months, not %s", months);
        return new Schedule(first.toEpochDay(), winterMinutes(first, zone), months, (int)
                Math.min(Integer.MAX_VALUE, begunBy(first, months, last)));
    }

    /** Rationale: midnight of winter time is on the same date in summer, too. */
    private static int winterMinutes(LocalDate day, ZoneId zone) {
        Instant midnight = day.atStartOfDay(zone).toInstant();
        int now = zone.getRules().getOffset(midnight).getTotalSeconds();
        int later =
                zone.getRules().getOffset(midnight.plus(182, ChronoUnit.DAYS)).getTotalSeconds();
        return Math.min(
                        Math.min(now, later),
                        zone.getRules().getStandardOffset(midnight).getTotalSeconds())
                / 60;
    }

    private static long begunBy(LocalDate first, int months, LocalDate day) {
        long whole = ChronoUnit.MONTHS.between(first.withDayOfMonth(1), day.withDayOfMonth(1)) / months;
        return first.plusMonths(whole * months).isAfter(day) ? whole : whole + 1;
    }

    public boolean isRecurring() {
        return months > 0;
    }

    /** The first day, or the last one for a single payment; empty if that has none. */
    public Optional<LocalDate> date() {
        return isRecurring() || firstDay > 0 ? Optional.of(day(0)) : Optional.empty();
    }

    /** The day on which a period begins, counted from 0. In a shorter month the 31st becomes its last day. */
    public LocalDate day(int period) {
        return LocalDate.ofEpochDay(firstDay).plusMonths((long) period * months);
    }

    /** When a period begins, Unix time. */
    public long beginMillis(int period) {
        return day(period).atStartOfDay().toInstant(offset()).toEpochMilli();
    }

    /** How many periods have begun at this time. A single payment counts once its day is over. */
    public int dueAt(long millis) {
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochMilli(millis), offset());
        if (!isRecurring()) {
            return firstDay > 0 && today.isAfter(day(0)) ? 1 : 0;
        }
        return today.isBefore(day(0)) ? 0 : (int) Math.min(periods, begunBy(day(0), months, today));
    }

    private ZoneOffset offset() {
        return ZoneOffset.ofTotalSeconds(zoneMinutes * 60);
    }
}
