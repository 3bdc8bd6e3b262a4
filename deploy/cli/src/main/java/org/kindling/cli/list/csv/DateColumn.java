package org.kindling.cli.list.csv;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/** Reads the dates of one table. Its other cells tell whether {@code 03/04/2027} begins with the day. */
public final class DateColumn {
    private static final Pattern CLOCK = Pattern.compile(",?[ T]\\d{1,2}:\\d\\d.*");
    private static final String TIME = "(?:" + CLOCK.pattern() + ")?";
    private static final Pattern YEAR_FIRST = Pattern.compile("(\\d{4})[-/.] ?(\\d{1,2})[-/.] ?(\\d{1,2})\\.?" + TIME);
    private static final Pattern COMPACT = Pattern.compile("(20\\d\\d)(\\d\\d)(\\d\\d)");
    private static final Pattern YEAR_LAST =
            Pattern.compile("(\\d{1,2})([-/.]) ?(\\d{1,2})\\2 ?(\\d{4}|\\d\\d)\\.?" + TIME);
    private static final Pattern SHORT = Pattern.compile("(\\d\\d)[-/](\\d\\d)[-/](\\d\\d)" + TIME);
    private static final Pattern IN_WORDS = Pattern.compile("(?:(?<day>\\d{1,2}) (?:de )?(?<month>[a-z]+)(?: de)?"
            + "|(?<monthFirst>[a-z]+) (?<dayAfter>\\d{1,2})) (?<year>\\d{4}|\\d\\d)");

    private static final int RECENT_YEAR = 2020;

    /** Spreadsheets count days from here on, and save that number where a cell has lost its format. */
    static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);

    private static final List<String> MONTHS = List.of(
            "jan|january|januar|janv|janvier|ene|enero",
            "feb|february|februar|fev|fevr|fevrier|febrero",
            "mar|march|mrz|marz|mars|marzo",
            "apr|april|avr|avril|abr|abril",
            "may|mai|mayo",
            "jun|june|juni|juin|junio",
            "jul|july|juli|juil|juillet|julio",
            "aug|august|aout|ago|agosto",
            "sep|sept|september|septembre|septiembre",
            "oct|october|okt|oktober|octobre|octubre",
            "nov|november|novembre|noviembre",
            "dec|december|dez|dezember|decembre|dic|diciembre");

    private final Set<Order> orders;

    /** Whether the day, the month or a year of two digits comes first. */
    public enum Order {
        DMY,
        MDY,
        YMD
    }

    /** @param chosen empty to let the cells decide */
    public DateColumn(List<String> cells, Optional<Order> chosen) {
        this.orders = chosen.map(Set::of)
                .orElseGet(() ->
                        cells.stream().flatMap(cell -> order(cell).stream()).collect(Collectors.toSet()));
    }

    private static Optional<Order> order(String cell) {
        Matcher parts = YEAR_LAST.matcher(cell);
        if (!parts.matches() || parts.group(2).equals(".")) {
            return Optional.empty();
        }
        return number(parts, 1) > MONTHS.size()
                ? Optional.of(Order.DMY)
                : Optional.of(Order.MDY).filter(any -> number(parts, 3) > MONTHS.size());
    }

    /** For {@code 26-12-23}: if all begin with recent years, which are later or vary less than the ends. */
    public static boolean mayBeginWithYear(List<String> cells, Year now) {
        List<Matcher> dates =
                cells.stream().map(SHORT::matcher).filter(Matcher::matches).toList();
        NavigableSet<Integer> starts =
                dates.stream().map(date -> year(date.group(1))).collect(Collectors.toCollection(TreeSet::new));
        NavigableSet<Integer> ends =
                dates.stream().map(date -> year(date.group(3))).collect(Collectors.toCollection(TreeSet::new));
        return !dates.isEmpty()
                && dates.stream().allMatch(date -> number(date, 2) <= MONTHS.size())
                && starts.first() >= RECENT_YEAR
                && starts.last() <= now.getValue()
                && (starts.size() < ends.size() || starts.last() > ends.last());
    }

    /** The number of the month with this {@link Words#plain} name. */
    public static Optional<Integer> month(String word) {
        return IntStream.rangeClosed(1, MONTHS.size())
                .filter(month -> ("|" + MONTHS.get(month - 1) + "|").contains("|" + word + "|"))
                .boxed()
                .findFirst();
    }

    /** Only in dates, because "Marco" and "Ott" are also people. */
    private static Optional<Integer> furtherMonth(String word) {
        return Stream.of(Month.values())
                .filter(month -> Stream.of("it", "nl", "pt", "ro", "sv", "da", "nb")
                        .map(Locale::forLanguageTag)
                        .flatMap(language -> Stream.of(TextStyle.FULL, TextStyle.SHORT)
                                .map(style -> month.getDisplayName(style, language)))
                        .anyMatch(name -> Words.plain(name).equals(word)))
                .map(Month::getValue)
                .findFirst();
    }

    /** False for a text such as "Balance on 31.01.2027". */
    public static boolean mayBeDate(String cell) {
        return cell.matches("\\d.*") || inWords(cell).matches();
    }

    private static Matcher inWords(String cell) {
        return IN_WORDS.matcher(Words.plain(CLOCK.matcher(cell).replaceFirst("")));
    }

    public LocalDate date(String cell) {
        try {
            return read(cell).orElseThrow(() -> new DateTimeException(cell));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "'" + Printable.of(cell, 40) + "' is not a date; write it as in 2027-01-31", e);
        }
    }

    private Optional<LocalDate> read(String cell) {
        Matcher iso = (COMPACT.matcher(cell).matches() ? COMPACT : YEAR_FIRST).matcher(cell);
        if (iso.matches()) {
            return Optional.of(LocalDate.of(number(iso, 1), number(iso, 2), number(iso, 3)));
        }
        Matcher parts = YEAR_LAST.matcher(cell);
        if (parts.matches() && orders.contains(Order.YMD)) {
            return Optional.of(parts)
                    .filter(any -> parts.group(1).length() == 2)
                    .map(any -> LocalDate.of(year(parts.group(1)), number(parts, 3), number(parts, 4)));
        }
        if (parts.matches()) {
            boolean isDayFirst = parts.group(2).equals(".") || number(parts, 1) == number(parts, 3) || isDayFirst(cell);
            return Optional.of(LocalDate.of(
                    year(parts.group(4)), number(parts, isDayFirst ? 3 : 1), number(parts, isDayFirst ? 1 : 3)));
        }
        if (cell.matches("[3-7]\\d{4}([.,]\\d+)?")) {
            return Optional.of(DAY_ZERO.plusDays(Integer.parseInt(cell.substring(0, 5))));
        }
        Matcher words = inWords(cell);
        if (!words.matches()) {
            return Optional.empty();
        }
        boolean isDayFirst = words.group("day") != null;
        int day = Integer.parseInt(words.group(isDayFirst ? "day" : "dayAfter"));
        String name = words.group(isDayFirst ? "month" : "monthFirst");
        return month(name)
                .or(() -> furtherMonth(name))
                .map(month -> LocalDate.of(year(words.group("year")), month, day));
    }

    private boolean isDayFirst(String cell) {
        Check.argument(
                orders.size() == 1,
                "'%s' may begin with the day or the month; add --date-order dmy or --date-order mdy",
                cell);
        return orders.contains(Order.DMY);
    }

    private static int year(String digits) {
        return Integer.parseInt(digits) + (digits.length() == 2 ? 2_000 : 0);
    }

    private static int number(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }
}
