package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.list.csv.Words;

/** How an earlier import may have read a table: with the headings of a34d8bc, or with other chosen columns. */
final class EarlierReadings {
    private static final Table.Layout RELEASED = new Table.Layout(
            List.of(), List.of(Column.DATE, Column.AMOUNT, Column.CREDIT, Column.PAYER, Column.REFERENCE));
    private static final Pattern DECIMAL = Pattern.compile("\\D{0,4}\\d[\\d.,' ]{0,20}[.,]\\d\\d\\D{0,4}");

    private final List<Table> released;
    private final List<Integer> money;
    private final AmountColumn amounts;
    private final DateColumn dates;

    EarlierReadings(Table table, Map<Column, String> chosen, BankFile.Terms terms, AmountColumn amounts) {
        // This release asks for a date or an amount where that one took the first.
        Map<Column, String> texts = new HashMap<>(chosen);
        texts.keySet().retainAll(List.of(Column.PAYER, Column.REFERENCE));
        this.released = Stream.of(chosen, texts, Map.<Column, String>of())
                .distinct()
                .map(each -> table.as(RELEASED, each))
                .toList();
        Table headed = table.as(BankFile.LAYOUT, Map.of());
        List<Table.Row> rows = table.rows();
        this.money = IntStream.range(0, table.width())
                .filter(at -> Stream.of(Column.BALANCE, Column.FEE, Column.DATE)
                        .noneMatch(column -> headed.positionsOf(column).contains(at)
                                || table.positionsOf(column).contains(at)))
                .filter(at -> headed.positionsOf(Column.AMOUNT).contains(at)
                        || headed.positionsOf(Column.CREDIT).contains(at)
                        || rows.stream()
                                .anyMatch(row -> DECIMAL.matcher(row.at(at)).matches()))
                .boxed()
                .toList();
        this.amounts = amounts;
        this.dates = new DateColumn(
                Stream.concat(Stream.of(table), released.stream())
                        .flatMap(each -> each.cells(Column.DATE).stream())
                        .toList(),
                // That release read no short year first.
                terms.order().map(order -> order == DateColumn.Order.YMD ? DateColumn.Order.DMY : order));
    }

    /** @param lostDay stands for an empty date; may be empty */
    BankRow.Readings of(Table.Row row, String lostDay) {
        return new BankRow.Readings(
                released.stream()
                        .map(table -> ifReadable(() -> released(table, row, lostDay)))
                        .toList(),
                days(row.all(), dates),
                money.stream()
                        .map(row::at)
                        .filter(cell -> !cell.isEmpty())
                        .flatMap(cell -> ifReadable(() -> units(cell)).stream())
                        .toList());
    }

    /** Of the cells that are dates. */
    static List<LocalDate> days(List<String> cells, DateColumn dates) {
        return cells.stream()
                .filter(DateColumn::mayBeDate)
                .flatMap(cell -> ifReadable(() -> dates.date(cell)).stream())
                .toList();
    }

    private BankRow.Released released(Table table, Table.Row row, String lostDay) {
        String day = cell(table, row, Column.DATE);
        String credit = cell(table, row, Column.CREDIT);
        return new BankRow.Released(
                dates.date(day.isEmpty() ? lostDay : day),
                units(credit.isEmpty() ? cell(table, row, Column.AMOUNT) : credit),
                List.of(
                        Words.stable(cell(table, row, Column.PAYER)),
                        table.positionsOf(Column.REFERENCE).stream()
                                .map(row::at)
                                .map(Words::stable)
                                .sorted()
                                .collect(Collectors.joining())));
    }

    private long units(String cell) {
        return amounts.units(AmountColumn.Written.of(cell));
    }

    private static String cell(Table table, Table.Row row, Column column) {
        return table.has(column) ? row.at(table.positionsOf(column).get(0)) : "";
    }

    private static <T> Optional<T> ifReadable(Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }
}
