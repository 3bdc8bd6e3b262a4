package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;
import org.kindling.protocol.Check;
import org.kindling.protocol.Unit;

/** Compares the balances of a bank's table with a reading of it, which has one entry for each row. */
final class TableBalances {
    private static final String UNCHECKED =
            "; export all rows of one account, name a column of fees with --column fee=NUMBER, or add --column balance=none if some are left out on purpose";

    private final Table table;
    private final List<Table.Row> rows;
    private final Set<Integer> balanceLines;
    private final Function<String, Optional<Long>> number;
    private final Unit unit;

    /** @param balanceLines those that state a balance, and are no transactions */
    TableBalances(Table table, Set<Integer> balanceLines, Function<String, Optional<Long>> number, Unit unit) {
        this.table = table;
        this.rows = table.rows();
        this.balanceLines = balanceLines;
        this.number = number;
        this.unit = unit;
    }

    /** Whether the rows have balances, and those follow from the amounts. */
    boolean confirm(List<BankRow> read) {
        return steps(read).flatMap(RunningBalances::opening).isPresent();
    }

    /** Whether the column of balances is empty, in a table of so few days that all of it may be pending. */
    boolean areAwaited(List<BankRow> read) {
        LongSummaryStatistics days = read.stream()
                .flatMap(row -> row.transfer().stream())
                .mapToLong(money -> money.date().toEpochDay())
                .summaryStatistics();
        return table.has(Column.BALANCE)
                && days.getMax() - days.getMin() <= BankTable.COMPLETION_DAYS_MAX
                && table.cells(Column.BALANCE).stream()
                        .allMatch(cell -> number.apply(cell).isEmpty());
    }

    /** Whether a later balance is higher than an earlier one. Within one day, the order of the rows is unknown. */
    boolean rise(List<BankRow> read) {
        List<RunningBalances.Step> known = steps(read).orElse(List.of()).stream()
                .filter(step -> step.balance().isPresent())
                .sorted(Comparator.comparing(RunningBalances.Step::date))
                .toList();
        return stated(BankWords.OPENING).orElse(Long.MAX_VALUE)
                        < stated(BankWords.CLOSING).orElse(Long.MIN_VALUE)
                || known.stream()
                        .anyMatch(step -> step.date().isAfter(known.get(0).date())
                                && step.balance().orElseThrow()
                                        > known.get(0).balance().orElseThrow());
    }

    /**
     * Without the rows that come again with their balance, or below further headings. Rationale: some banks list their
     * latest rows twice, and people join exports that overlap. Such a row is bad unless the balances prove it a copy.
     */
    List<BankRow> withoutRepeats(List<BankRow> read) {
        // Even if the user has turned the check off.
        List<Integer> column =
                (table.has(Column.BALANCE) ? table : table.as(BankFile.LAYOUT, Map.of())).positionsOf(Column.BALANCE);
        NavigableSet<Integer> headings = table.furtherHeadings();
        boolean isConfirmed = confirm(read);
        Map<List<?>, Integer> firstLines = new HashMap<>();
        Optional<LocalDate> oldest = read.stream()
                .flatMap(row -> row.transfer().stream())
                .map(BankRow.Transfer::date)
                .min(Comparator.naturalOrder());
        List<BankRow> proven = new ArrayList<>(read);
        List<BankRow> doubted = new ArrayList<>(read);
        for (int at = 0; at < rows.size(); at++) {
            BankRow row = read.get(at);
            String balance = column.isEmpty() ? "" : rows.get(at).at(column.get(0));
            int equal = firstLines.computeIfAbsent(List.of(row.transfer(), row.subject()), any -> row.line());
            int same = firstLines.computeIfAbsent(List.of(row.transfer(), row.subject(), balance), any -> row.line());
            int first = balance.isEmpty() ? equal : same;
            boolean breaksBalance = !balance.isEmpty() && same < row.line() && !isConfirmed;
            // Banks that give the balance of the day in each row prove nothing about the first day.
            boolean isUnproven = !balance.isEmpty()
                    && same < row.line()
                    && row.transfer().map(BankRow.Transfer::date).equals(oldest);
            if (row.transfer().isPresent()
                    && (breaksBalance
                            || isUnproven
                            || !headings.subSet(first, row.line()).isEmpty())) {
                String cause = "it repeats line " + first;
                BankRow bad = BankRow.bad(
                        row.line(),
                        row.texts(),
                        new IllegalArgumentException(
                                cause + "; delete it, or if it is a second transfer, change its text"));
                doubted.set(at, bad);
                proven.set(at, breaksBalance ? BankRow.ignored(row.line(), row.texts(), cause) : bad);
            }
        }
        return confirm(proven) ? proven : doubted;
    }

    /** Some banks mark a pending credit only by its lack of a balance, after the last row that has one. */
    List<BankRow> withoutUnconfirmed(List<BankRow> read) {
        List<RunningBalances.Step> known = steps(read).orElse(List.of()).stream()
                .filter(step -> step.balance().isPresent())
                .toList();
        if (known.isEmpty() || stated(BankWords.CLOSING).isPresent()) {
            return read;
        }
        RunningBalances.Step top = known.get(0);
        RunningBalances.Step bottom = known.getLast();
        LocalDate last = known.stream()
                .map(RunningBalances.Step::date)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        // Within one day, the order of the rows is unknown.
        IntPredicate isBeyond =
                line -> !top.date().equals(bottom.date()) && (line < top.line() || line > bottom.line());
        IllegalArgumentException cause = new IllegalArgumentException(
                "it has no balance yet, so it may be pending; export only earlier days, or if it is booked, add --column balance=none");
        return read.stream()
                .map(row -> row.transfer()
                        .filter(money -> money.units() > 0)
                        .map(BankRow.Transfer::date)
                        .filter(day -> day.isAfter(last) || day.equals(last) && isBeyond.test(row.line()))
                        .map(day -> BankRow.bad(row.line(), row.texts(), cause))
                        .orElse(row))
                .toList();
    }

    /** Empty without balances; fails if they do not add up. */
    Optional<Long> opening(List<BankRow> read) {
        Optional<Long> running = steps(read)
                .map(steps -> RunningBalances.opening(steps)
                        .orElseThrow(() -> new IllegalArgumentException("the balance in line "
                                + RunningBalances.breach(steps) + " does not follow from the amounts" + UNCHECKED)));
        Optional<Long> first = stated(BankWords.OPENING);
        Optional<Long> last = stated(BankWords.CLOSING);
        if (first.isEmpty()
                || last.isEmpty()
                || read.stream().allMatch(row -> row.transfer().isEmpty())) {
            return running;
        }
        long reached = first.get()
                + read.stream()
                        .flatMap(row -> row.transfer().stream())
                        .mapToLong(BankRow.Transfer::change)
                        .sum();
        Check.argument(
                reached == last.get(),
                "the opening balance and the rows give %s, but the closing balance is %s%s",
                unit.text(reached),
                unit.text(last.get()),
                UNCHECKED);
        return first;
    }

    /** The amount of the first row, if it and the last one have no text, and differ by the sum of the others. */
    static Optional<Long> unlabelledOpening(List<BankRow> read) {
        if (read.size() < 3) {
            return Optional.empty();
        }
        List<Long> ends = Stream.of(read.get(0), read.getLast())
                .filter(row -> row.subject().isEmpty()
                        && row.texts().others().values().stream().noneMatch(BankColumns::isName))
                .flatMap(row -> row.transfer().stream())
                .map(BankRow.Transfer::units)
                .toList();
        long between = read.subList(1, read.size() - 1).stream()
                .flatMap(row -> row.transfer().stream())
                .mapToLong(BankRow.Transfer::change)
                .sum();
        return ends.stream().findFirst().filter(first -> ends.size() == 2 && first + between == ends.get(1));
    }

    static List<BankRow> withoutEnds(List<BankRow> read) {
        List<BankRow> all = new ArrayList<>(read);
        IntStream.of(0, all.size() - 1)
                .forEach(at -> all.set(
                        at, BankRow.ignored(all.get(at).line(), all.get(at).texts(), "a balance")));
        return all;
    }

    /** Empty if none has a balance. */
    private Optional<List<RunningBalances.Step>> steps(List<BankRow> read) {
        List<RunningBalances.Step> steps = IntStream.range(0, rows.size())
                .boxed()
                .flatMap(at -> read.get(at).transfer().stream()
                        .map(known -> new RunningBalances.Step(
                                rows.get(at).line(),
                                known.date(),
                                known.change(),
                                number.apply(rows.get(at).cell(Column.BALANCE)))))
                .toList();
        return Optional.of(steps)
                .filter(all -> all.stream().anyMatch(step -> step.balance().isPresent()));
    }

    /** The balance in the rows with these words, if they agree. */
    private Optional<Long> stated(BankWords label) {
        List<Long> found = Stream.concat(
                        table.titles().stream(), rows.stream().filter(row -> balanceLines.contains(row.line())))
                .filter(row -> row.all().stream().anyMatch(label::is))
                .flatMap(row -> cellsOf(label, row.all())
                        .flatMap(cell -> number.apply(cell).stream())
                        .reduce((first, later) -> later)
                        .map(units -> row.all().stream().anyMatch(BankWords.OUTGOING::is) ? -Math.abs(units) : units)
                        .stream())
                .distinct()
                .toList();
        List<Long> all = found.isEmpty() ? below(label) : found;
        return all.stream().filter(any -> all.size() == 1).findFirst();
    }

    /** The balances below such a heading, in rows of their own. */
    private List<Long> below(BankWords label) {
        return IntStream.range(0, table.width())
                .filter(at -> label.is(table.heading(at)))
                .boxed()
                .flatMap(at -> rows.stream()
                        .filter(row -> row.cell(Column.DATE).isEmpty())
                        .flatMap(row -> number.apply(row.at(at)).stream()))
                .toList();
    }

    /** One row may state both balances. */
    private static Stream<String> cellsOf(BankWords label, List<String> cells) {
        BankWords other = label == BankWords.OPENING ? BankWords.CLOSING : BankWords.OPENING;
        return cells.stream().anyMatch(other::is)
                ? cells.stream().dropWhile(cell -> !label.is(cell)).takeWhile(cell -> !other.is(cell))
                : cells.stream();
    }
}
