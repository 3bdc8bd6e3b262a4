package org.kindling.cli.list.csv;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.kindling.cli.list.csv.CsvText.Cells;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;

/** The rows of a CSV file below its headings. The separator is the one with which most headings are recognised. */
public final class Table {
    /** The longest file. */
    public static final int BYTES_MAX = 8 << 20;

    /** The most rows above the headings. */
    private static final int TITLES_MAX = 50;

    /** The comma is last, because it also occurs in names and amounts. */
    private static final String SEPARATORS = ";\t|,";

    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=(.?)\"?[;,]*(?=\n)");
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,2}");
    private static final Pattern SUM = Pattern.compile("(grand |sub ?|sous )?(totals?|totaux|sum|summe|gesamt|"
            + "gesamtsumme|zwischensumme|insgesamt|somme|suma)( general| \\d.*)?");

    private final List<String> headings;
    private final Map<Column, List<Integer>> positions;
    private final List<Cells> body;

    /**
     * What a kind of list consists of.
     *
     * @param needed one column of each set must exist
     * @param optional the other columns that are read
     */
    public record Layout(List<List<Column>> needed, List<Column> optional) {
        public List<Column> all() {
            List<Column> all = new ArrayList<>();
            needed.forEach(all::addAll);
            all.addAll(optional);
            return all;
        }

        private Optional<List<Column>> missing(Set<Column> found) {
            return needed.stream()
                    .filter(any -> any.stream().noneMatch(found::contains))
                    .findFirst();
        }
    }

    private Table(List<String> headings, Map<Column, List<Integer>> positions, List<Cells> body) {
        this.headings = headings;
        this.positions = positions;
        this.body = body;
    }

    /** @param chosen for some columns their heading, or their number from 1 on */
    public static Table read(byte[] content, Layout layout, Map<Column, String> chosen) {
        List<List<Cells>> readings = readings(CsvText.decode(content));
        Check.argument(!readings.get(0).isEmpty(), "it is empty");
        List<Table> candidates = new ArrayList<>();
        for (List<Cells> rows : readings) {
            for (int i = 0; i < Math.min(rows.size(), TITLES_MAX + 1); i++) {
                List<String> headings = rows.get(i).cells();
                candidates.add(
                        new Table(headings, positions(headings, layout, chosen), rows.subList(i + 1, rows.size())));
            }
        }
        Comparator<Table> byFit = Comparator.comparingLong((Table table) -> table.recognised(layout, chosen));
        Optional<Table> best = candidates.stream()
                .filter(table -> table.recognised(layout, chosen) > 0
                        && table.missing(layout, chosen).isEmpty())
                .max(byFit.thenComparingInt(table -> table.body.size())
                        .thenComparingInt(table -> table.headings.size()));
        return best.or(() -> withoutHeadings(readings, layout, chosen)).orElseThrow(() -> {
            Table closest = candidates.stream()
                    .max(byFit.thenComparingInt(table -> table.headings.size()))
                    .orElseThrow();
            String column =
                    Slug.of(closest.missing(layout, chosen).orElse(layout.all().get(0)));
            return new IllegalArgumentException("no column for the " + column + " is among the headings '"
                    + Printable.of(String.join("', '", closest.headings), 200) + "'; name it with --column " + column
                    + "=HEADING, or with its number, as in --column " + column + "=2");
        });
    }

    /** The rows for each separator that is possible. */
    private static List<List<Cells>> readings(String text) {
        Matcher declared = DECLARED.matcher(text);
        if (declared.lookingAt()) {
            // A tab at the end of a line is gone by now.
            return List.of(CsvText.rows(text.substring(declared.end()), (declared.group(1) + "\t").charAt(0)));
        }
        List<List<Cells>> readings = new ArrayList<>();
        for (int i = 0; i < SEPARATORS.length(); i++) {
            try {
                readings.add(CsvText.rows(text, SEPARATORS.charAt(i)));
            } catch (IllegalArgumentException unreadable) {
                if (SEPARATORS.charAt(i) == commonestSeparator(text)) {
                    throw unreadable;
                }
            }
        }
        return List.copyOf(readings);
    }

    private static int commonestSeparator(String text) {
        return SEPARATORS
                .chars()
                .boxed()
                .max(Comparator.comparingLong(separator ->
                        text.chars().filter(each -> each == separator).count()))
                .orElseThrow();
    }

    /** Where the numbers of the columns are given, or a list of names has nothing else. */
    private static Optional<Table> withoutHeadings(
            List<List<Cells>> readings, Layout layout, Map<Column, String> chosen) {
        boolean isOneColumn = readings.stream()
                .flatMap(List::stream)
                .allMatch(row -> row.cells().stream().skip(1).allMatch(String::isEmpty));
        Map<Column, String> numbers =
                chosen.isEmpty() && isOneColumn ? Map.of(layout.all().get(0), "1") : chosen;
        Map<Column, List<Integer>> positions = positions(List.of(), layout, numbers);
        int last = positions.values().stream().flatMap(List::stream).reduce(1, Math::max);
        return readings.stream()
                .max(Comparator.comparingLong(rows ->
                        rows.stream().filter(row -> row.cells().size() > last).count()))
                .map(rows -> new Table(List.of(), positions, rows))
                .filter(table -> table.missing(layout, numbers).isEmpty());
    }

    private static Map<Column, List<Integer>> positions(
            List<String> headings, Layout layout, Map<Column, String> chosen) {
        Map<Column, List<Integer>> found = new EnumMap<>(Column.class);
        chosen.forEach((column, text) -> found.put(
                column,
                NUMBER.matcher(text).matches()
                        ? List.of(Integer.parseInt(text) - 1)
                        : indexes(headings.stream().map(Words::plain).toList(), Words.plain(text))));
        Set<Integer> taken = found.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        List<String> keys = headings.stream().map(Column::key).toList();
        for (Column column : layout.all()) {
            found.putIfAbsent(
                    column,
                    column.headings().stream()
                            .flatMap(heading -> indexes(keys, heading).stream())
                            .filter(index -> !taken.contains(index))
                            .toList());
        }
        found.values().removeIf(List::isEmpty);
        return found;
    }

    private static List<Integer> indexes(List<String> keys, String key) {
        return IntStream.range(0, keys.size())
                .filter(index -> keys.get(index).equals(key))
                .boxed()
                .toList();
    }

    /** How many columns have a heading that is known or was named. */
    private long recognised(Layout layout, Map<Column, String> chosen) {
        return layout.all().stream()
                .filter(this::has)
                .filter(column ->
                        !NUMBER.matcher(chosen.getOrDefault(column, "")).matches()
                                || column.headings().contains(Column.key(heading(column))))
                .count();
    }

    private Optional<Column> missing(Layout layout, Map<Column, String> chosen) {
        return chosen.keySet().stream()
                .filter(column -> !has(column))
                .findFirst()
                .or(() -> layout.missing(positions.keySet()).map(any -> any.get(0)));
    }

    public boolean has(Column column) {
        return positions.containsKey(column);
    }

    public boolean hasHeadings() {
        return !headings.isEmpty();
    }

    /** As the file has it; empty text if there is none. */
    public String heading(Column column) {
        return new Row(new Cells(0, headings)).cell(column);
    }

    /** Without empty rows and repeated headings. */
    public List<Row> rows() {
        return body.stream()
                .filter(row -> !row.cells().equals(headings))
                .map(Row::new)
                .toList();
    }

    /** What an amount is in, by its cell, the column of currencies or its heading; empty text if none tells. */
    public String currency(Row row, Column amount) {
        String stated = Normalizer.normalize(row.cell(Column.CURRENCY), Normalizer.Form.NFKC)
                .replaceFirst("(?i)^euros?$", "EUR");
        return AmountColumn.currencyIn(row.cell(amount) + " " + stated)
                .or(() -> Optional.of(stated).filter(cell -> !cell.isEmpty()))
                .or(() -> AmountColumn.currencyIn(heading(amount)))
                .orElse("");
    }

    /** All cells of a column. */
    public List<String> cells(Column column) {
        return rows().stream().map(row -> row.cell(column)).toList();
    }

    /** One row below the headings. */
    public final class Row {
        private final Cells row;

        private Row(Cells row) {
            this.row = row;
        }

        /** Of the file, counted from 1. */
        public int line() {
            return row.line();
        }

        /** Empty text if the table lacks this column. */
        public String cell(Column column) {
            return cells(column).stream().findFirst().orElse("");
        }

        /** The cells of all columns whose heading fits, the most fitting one first. */
        public List<String> cells(Column column) {
            return positions.getOrDefault(column, List.of()).stream()
                    .map(index -> index < row.cells().size() ? row.cells().get(index) : "")
                    .toList();
        }

        /** From one column, or from those of the first and the last name. */
        public String name() {
            String first = cell(Column.FIRST_NAME);
            String name = cell(Column.NAME);
            String last = cell(Column.LAST_NAME);
            if (has(Column.FIRST_NAME) && has(Column.LAST_NAME) && !(first + last).isEmpty()) {
                return (first + " " + last).strip();
            }
            // Beside "Vorname" or "Apellidos", the column "Name" or "Nombre" may hold the other part only.
            List<String> words = Words.of(name);
            List<String> part = Words.of(first + " " + last);
            boolean isWhole = words.size() > part.size() && words.containsAll(part);
            return isWhole ? name : (first + " " + name + " " + last).strip();
        }

        /** Whether it begins with a word such as "Total", or is a comment. */
        public boolean isSumOrComment() {
            String first = row.cells().stream()
                    .filter(cell -> !cell.isEmpty())
                    .findFirst()
                    .orElse("");
            return first.startsWith("# ")
                    || SUM.matcher(Words.plain(first)).matches()
                    || SUM.matcher(Words.plain(name())).matches();
        }

        /** Fails if a separator in a text, or a decimal comma, has shifted the cells. */
        public void requireAligned() {
            List<String> cells = row.cells();
            if (hasHeadings() && cells.size() > headings.size()) {
                int amount = positions
                        .getOrDefault(Column.AMOUNT, List.of(cells.size()))
                        .get(0);
                boolean isSplit = amount + 1 < cells.size()
                        && cells.get(amount).matches("-?\\d+")
                        && cells.get(amount + 1).matches("\\d{1,3}(\\.\\d+)?");
                Check.argument(
                        !isSplit && cells.stream().skip(headings.size()).allMatch(String::isEmpty),
                        "%s cells, but %s headings; put a cell that contains the separator in quotation marks",
                        cells.size(),
                        headings.size());
            }
        }
    }
}
