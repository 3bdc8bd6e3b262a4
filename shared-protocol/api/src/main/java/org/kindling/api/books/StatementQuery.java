package org.kindling.api.books;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import org.kindling.protocol.Check;

/**
 * Which statement is wanted.
 *
 * @param account an address; empty for the whole club
 * @param since the first day in that zone
 * @param until the last day
 * @param hasBankDates whether bookings count on the bank's date, unless that year was closed. A period can then gain
 *     rows after its end
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record StatementQuery(
        Optional<String> account, LocalDate since, LocalDate until, ZoneId zone, boolean hasBankDates) {
    private static final int YEAR_MIN = 1970;
    private static final int YEAR_MAX = 2999;
    private static final int YEARS_MAX = 100;

    public StatementQuery {
        Check.argument(since.getYear() >= YEAR_MIN && until.getYear() <= YEAR_MAX, "a date is between 1970 and 2999");
        Check.argument(!since.isAfter(until), "the period begins on %s, after its end on %s", since, until);
        Check.argument(until.isBefore(since.plusYears(YEARS_MAX)), "a period has at most %s years", YEARS_MAX);
    }

    /** Each row counts on the day on which it entered the ledger. */
    public StatementQuery(Optional<String> account, LocalDate since, LocalDate until, ZoneId zone) {
        this(account, since, until, zone, false);
    }

    public StatementQuery withBankDates(boolean wanted) {
        return new StatementQuery(account, since, until, zone, wanted);
    }

    /** A calendar year of the whole club. */
    public static StatementQuery year(int year, ZoneId zone) {
        Check.argument(year >= YEAR_MIN && year <= YEAR_MAX, "a year is between 1970 and 2999");
        return new StatementQuery(Optional.empty(), LocalDate.of(year, 1, 1), LocalDate.of(year, 12, 31), zone);
    }

    /** The same period for one account. */
    public StatementQuery of(String address) {
        return new StatementQuery(Optional.of(address), since, until, zone, hasBankDates);
    }

    /** The first moment of the period, Unix time. */
    public long beginMillis() {
        return since.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    /** The first moment after the period. */
    public long endMillis() {
        return until.plusDays(1).atStartOfDay(zone).toInstant().toEpochMilli();
    }
}
