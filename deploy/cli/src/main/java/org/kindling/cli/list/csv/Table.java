package org.kindling.cli.list.csv;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.Grid.Cells;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;

/** The rows of a file below its headings. The separator is the one with which most headings are recognised. */
public final class Table {
    /** The longest file. */
    public static final int BYTES_MAX = 8 << 20;

    /** The most rows, with titles and headings. */
    public static final int ROWS_MAX = 10_000;

    /** In place of a heading: the file has no such column. */
    public static final String NONE = "none";

    /** So many rows decide the separator. */
    private static final int SAMPLE_ROWS = 100;

    /** The most rows above the headings. */
    private static final int TITLES_MAX = 50;

    private static final int HEADING_CHARACTERS_MAX = 100;

    /** The comma is last, because it also occurs in names and amounts. */
    private static final String SEPARATORS = ";\t|,";

    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=(.?)\"?[;,]*(?=\n)");
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,2}");
    private static final Pattern DIGIT = Pattern.compile("\\d");
    private static final Pattern SUM = Pattern.compile("(grand |sub ?|sous )?(totals?|totaux|sum|summe|gesamt|"
            + "gesamtsumme|zwischensumme|insgesamt|somme|suma)( general| \\d.*)?");

    private final List<String> headings;
    private final Map<Column, List<Integer>> positions;
    private final List<Cells> body;
    private final List<Cells> titles;
    private final List<String> notes;

    /**
     * What a kind of list consists of.
     *
     * @param needed one column of each set must exist
     * @param optional the other columns that are read
     * @param isOfBank whether the {@link BankHeadings} count, too
     */
    public record Layout(List<List<Column>> needed, List<Column> optional, boolean isOfBank) {
        public Layout(List<List<Column>> needed, List<Column> optional) {
            this(needed, optional, false);
        }

        private List<String> headings(Column column) {
            return isOfBank ? BankHeadings.of(column) : column.headings();
        }

        private String key(String heading) {
            return isOfBank ? BankHeadings.key(heading) : Column.key(heading);
        }

        public List<Column> all() {
            List<Column> all = new ArrayList<>();
            needed.forEach(all::addAll);
            all.addAll(optional);
            return all;
        }
    }

    private Table(
            List<String> headings,
            Map<Column, List<Integer>> positions,
            List<Cells> titles,
            List<Cells> body,
            List<String> notes) {
        this.headings = headings;
        this.positions = positions;
        this.titles = titles;
        this.body = body;
        this.notes = notes;
    }

    /** A table in one of several readings. */
    private record Found(int reading, Table table) {}

    /** @param chosen for some columns their heading, their number from 1 on, or {@link #NONE} */
    public static Table read(byte[] content, Layout layout, Map<Column, String> chosen) {
        ListFormat format = ListFormat.of(content);
        Check.argument(format != ListFormat.CAMT, "it is a bank's CAMT file, which 'kindling import deposits' reads");
        if (format == ListFormat.XLSX) {
            Workbook book = Workbook.read(content);
            Table sheet =
                    find(Map.of(0, book.rows()), layout, chosen, book.notes()).table();
            // No separator can have shifted a cell, so one beyond the headings has an empty heading.
            int width = sheet.hasHeadings() ? sheet.width() : 0;
            return new Table(
                    IntStream.range(0, width).mapToObj(sheet::heading).toList(),
                    sheet.positions,
                    sheet.titles,
                    sheet.body,
                    sheet.notes);
        }
        String whole = CsvText.decode(content);
        Matcher declared = DECLARED.matcher(whole);
        boolean isDeclared = declared.lookingAt();
        String text = isDeclared ? whole.substring(declared.end()) : whole;
        // A tab at the end of a line is gone by now.
        int separator = isDeclared
                ? (declared.group(1) + "\t").charAt(0)
                : find(samples(text), layout, chosen, List.of()).reading();
        return find(Map.of(0, CsvText.rows(text, (char) separator, Integer.MAX_VALUE)), layout, chosen, List.of())
                .table();
    }

    private static Found find(
            Map<Integer, List<Cells>> readings, Layout layout, Map<Column, String> chosen, List<String> notes) {
        String noted = notes.stream().map(note -> "; " + note).collect(Collectors.joining());
        Check.argument(readings.values().stream().noneMatch(List::isEmpty), "it is empty%s", noted);
        Map<Table, Integer> candidates = new LinkedHashMap<>();
        readings.forEach((reading, rows) -> {
            for (int i = 0; i < Math.min(rows.size(), TITLES_MAX + 1); i++) {
                List<String> headings = rows.get(i).cells();
                candidates.put(
                        new Table(
                                headings,
                                positions(headings, layout, chosen),
                                rows.subList(0, i),
                                rows.subList(i + 1, rows.size()),
                                notes),
                        reading);
            }
        });
        Comparator<Table> byFit = Comparator.comparingLong((Table table) -> table.recognised(layout, chosen));
        Optional<Found> best = candidates.keySet().stream()
                .filter(table -> table.recognised(layout, chosen) > 0
                        && table.missing(layout, chosen).isEmpty())
                .max(byFit.thenComparingInt(table -> table.body.size())
                        .thenComparingInt(table -> table.headings.size()))
                .map(table -> new Found(candidates.getOrDefault(table, 0), table));
        return best.or(() -> withoutHeadings(readings, layout, chosen, notes)).orElseThrow(() -> {
            Table closest = candidates.keySet().stream()
                    .max(byFit.thenComparingInt(table -> table.headings.size()))
                    .orElseThrow();
            return new IllegalArgumentException(closest.lack(layout, chosen) + noted);
        });
    }

    /** Asks for all missing columns at once. */
    private String lack(Layout layout, Map<Column, String> chosen) {
        List<Column> missing = missing(layout, chosen);
        List<String> names = (missing.isEmpty() ? layout.all().subList(0, 1) : missing)
                .stream().map(Slug::of).toList();
        String numbered = IntStream.range(0, headings.size())
                .mapToObj(at -> (at + 1) + " '" + heading(at) + "'")
                .collect(Collectors.joining(", "));
        return "no column for the " + String.join(" or the ", names) + " is among the headings "
                + Printable.of(numbered, 800) + "; add --column " + String.join("=HEADING --column ", names)
                + "=HEADING, where a number may stand for the heading"
                + (layout.isOfBank() && missing.contains(Column.AMOUNT)
                        ? "; if money in and out have a column each, write credit= and debit= for amount="
                        : "")
                + (missing.contains(Column.PAYER)
                        ? "; for a longer text with the name, write reference= for payer="
                        : "");
    }

    /** The first rows for each separator that is possible. */
    private static Map<Integer, List<Cells>> samples(String text) {
        Map<Integer, List<Cells>> readings = new LinkedHashMap<>();
        for (int i = 0; i < SEPARATORS.length(); i++) {
            try {
                readings.put((int) SEPARATORS.charAt(i), CsvText.rows(text, SEPARATORS.charAt(i), SAMPLE_ROWS));
            } catch (IllegalArgumentException unreadable) {
                if (SEPARATORS.charAt(i) == commonestSeparator(text)) {
                    throw unreadable;
                }
            }
        }
        return readings;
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
    private static Optional<Found> withoutHeadings(
            Map<Integer, List<Cells>> readings, Layout layout, Map<Column, String> chosen, List<String> notes) {
        boolean isOneColumn = readings.values().stream()
                .flatMap(List::stream)
                .allMatch(row -> row.cells().stream().skip(1).allMatch(String::isEmpty));
        Map<Column, String> numbers =
                chosen.isEmpty() && isOneColumn ? Map.of(layout.all().get(0), "1") : chosen;
        Map<Column, List<Integer>> positions = positions(List.of(), layout, numbers);
        int last = positions.values().stream().flatMap(List::stream).reduce(1, Math::max);
        return readings.entrySet().stream()
                .max(Comparator.comparingLong(rows -> rows.getValue().stream()
                        .filter(row -> row.cells().size() > last)
                        .count()))
                .map(rows ->
                        new Found(rows.getKey(), new Table(List.of(), positions, List.of(), rows.getValue(), notes)))
                .filter(found -> found.table().missing(layout, numbers).isEmpty())
                .map(found -> layout.isOfBank()
                        ? new Found(found.reading(), found.table().belowUnknownHeadings())
                        : found);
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
        List<String> keys = headings.stream()
                .map(heading -> heading.length() > HEADING_CHARACTERS_MAX ? "" : layout.key(heading))
                .toList();
        for (Column column : layout.all()) {
            found.putIfAbsent(
                    column,
                    layout.headings(column).stream()
                            .filter(keys::contains)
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
                                || layout.headings(column).contains(layout.key(heading(column))))
                .count();
    }

    private List<Column> missing(Layout layout, Map<Column, String> chosen) {
        List<Column> misnamed = chosen.keySet().stream()
                .filter(column -> !has(column) && !NONE.equals(chosen.get(column)))
                .toList();
        Stream<Column> needed = layout.needed().stream()
                .filter(any -> any.stream().noneMatch(column -> has(column) || misnamed.contains(column)))
                .map(any -> any.get(0));
        return Stream.concat(misnamed.stream(), needed).toList();
    }

    /** A bank's headings are the last row with words for date and amount, above all that have numbers there. */
    private Table belowUnknownHeadings() {
        Column money = has(Column.CREDIT) ? Column.CREDIT : Column.AMOUNT;
        int found = -1;
        for (int at = 0; at < Math.min(body.size(), TITLES_MAX + 1); at++) {
            Row row = new Row(body.get(at));
            if (DIGIT.matcher(row.cell(money) + row.cell(Column.DEBIT)).find()
                    && DIGIT.matcher(row.cell(Column.DATE)).find()) {
                break;
            }
            if (Stream.of(money, Column.DATE)
                    .map(row::cell)
                    .allMatch(cell -> !cell.isEmpty() && !DIGIT.matcher(cell).find())) {
                found = at;
            }
        }
        return found < 0
                ? this
                : new Table(
                        IntStream.range(0, width())
                                .mapToObj(new Row(body.get(found))::at)
                                .toList(),
                        positions,
                        body.subList(0, found),
                        body.subList(found + 1, body.size()),
                        notes);
    }

    /** The same rows with the columns of another layout. */
    public Table as(Layout layout, Map<Column, String> chosen) {
        return with(positions(headings, layout, chosen));
    }

    /** The same rows with these columns, counted from 0. */
    public Table with(Map<Column, List<Integer>> others) {
        return new Table(headings, others, titles, body, notes);
    }

    /** The most fitting one first. */
    public List<Integer> positionsOf(Column column) {
        return positions.getOrDefault(column, List.of());
    }

    public int width() {
        return body.stream().mapToInt(row -> row.cells().size()).reduce(headings.size(), Math::max);
    }

    /** The rows above the headings. */
    public List<Row> titles() {
        return titles.stream().map(Row::new).toList();
    }

    /** Tells the user what is read. */
    public List<String> description() {
        String columns = positions.keySet().stream()
                .filter(this::has)
                .map(column -> Slug.of(column) + "="
                        + (heading(column).isEmpty()
                                ? String.valueOf(positionsOf(column).get(0) + 1)
                                : "'" + heading(column) + "'"))
                .collect(Collectors.joining(", ", "columns: ", ""));
        return Stream.concat(
                        notes.stream(),
                        Stream.of(
                                hasHeadings()
                                                || has(Column.DATE)
                                                        && DateColumn.mayBeDate(cells(Column.DATE)
                                                                .get(0))
                                        ? columns
                                        : "no headings were recognised, so the first line counts as a row; --skip 1 leaves it out"))
                .toList();
    }

    public boolean has(Column column) {
        return !positionsOf(column).isEmpty();
    }

    public boolean hasHeadings() {
        return !headings.isEmpty();
    }

    /** As the file has it; empty text if there is none. */
    public String heading(Column column) {
        return new Row(new Cells(0, headings)).cell(column);
    }

    public String heading(int position) {
        return new Row(new Cells(0, headings)).at(position);
    }

    /** The lines below the headings that repeat that of the date. */
    public NavigableSet<Integer> furtherHeadings() {
        String heading = heading(Column.DATE);
        return body.stream()
                .map(Row::new)
                .filter(row -> !heading.isEmpty() && row.cell(Column.DATE).equals(heading))
                .map(Row::line)
                .collect(Collectors.toCollection(TreeSet::new));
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

        public List<String> all() {
            return row.cells();
        }

        /** Empty text beyond the end of the row. */
        public String at(int position) {
            return position < row.cells().size() ? row.cells().get(position) : "";
        }

        /** Empty text if the table lacks this column. */
        public String cell(Column column) {
            return has(column) ? at(positionsOf(column).get(0)) : "";
        }

        /** The cells of all columns whose heading fits, the most fitting one first. */
        public List<String> cells(Column column) {
            return positionsOf(column).stream().map(this::at).toList();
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
                int amount = has(Column.AMOUNT) ? positionsOf(Column.AMOUNT).get(0) : cells.size();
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
