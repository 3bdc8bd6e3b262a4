package org.kindling.cli.books.request;

import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.transaction.Sending;
import org.kindling.protocol.ledger.Schedule;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --every}, {@code --first} and {@code --last}: the periods of a standing order, in the local time zone. */
final class ScheduleOption {
    @Option(
            names = "--every",
            required = true,
            paramLabel = "PERIOD",
            converter = Months.class,
            description = "month, quarter or year. Each is paid at its beginning.")
    private int months;

    @Option(
            names = "--first",
            paramLabel = "DATE",
            converter = Day.class,
            description = "Day on which the first period begins, such as 2027-01-01 (default: today; for dues the first"
                    + " day of the present month, quarter or year).")
    private @Nullable LocalDate first;

    @Option(
            names = "--last",
            required = true,
            paramLabel = "DATE",
            converter = Day.class,
            description = "The end: no period begins after this day.")
    private LocalDate last;

    Schedule fromToday() {
        return from(LocalDate.now(ZoneId.systemDefault()));
    }

    Schedule fromPresentPeriod() {
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        return from(today.withDayOfMonth(1).minusMonths((today.getMonthValue() - 1) % months));
    }

    LocalDate last() {
        return last;
    }

    private Schedule from(LocalDate standard) {
        return Sending.checked(
                () -> Schedule.every(months, first == null ? standard : first, last, ZoneId.systemDefault()));
    }

    static final class Months implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            return switch (text) {
                case "month" -> 1;
                case "quarter" -> 3;
                case "year" -> 12;
                default -> throw new TypeConversionException("'" + text + "' is not month, quarter or year");
            };
        }
    }

    static final class Day implements ITypeConverter<LocalDate> {
        @Override
        public LocalDate convert(String text) {
            try {
                if (text.strip().matches("2[0-9]{3}-.*")) {
                    return LocalDate.parse(text.strip());
                }
            } catch (DateTimeParseException e) {
                throw new TypeConversionException("'" + text + "' is no day of the calendar; write it as 2027-01-31");
            }
            throw new TypeConversionException("'" + text + "' is not a date such as 2027-01-31");
        }
    }
}
