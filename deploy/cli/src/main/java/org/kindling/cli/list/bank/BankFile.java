package org.kindling.cli.list.bank;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.ListFormat;
import org.kindling.cli.list.csv.Table;
import org.kindling.protocol.Unit;

/**
 * The export of a bank account.
 *
 * @param opening the balance before the first row, if the file has balances; they add up
 * @param idSource where the ids come from; those of different sources cannot be compared
 * @param notes tell the user how it was read
 * @param doubts by line
 */
public record BankFile(
        List<BankRow> rows, Optional<Long> opening, String idSource, List<String> notes, Map<Integer, Doubt> doubts) {
    public static final Table.Layout LAYOUT = new Table.Layout(
            List.of(
                    List.of(Column.DATE),
                    List.of(Column.AMOUNT, Column.CREDIT),
                    List.of(Column.PAYER, Column.REFERENCE)),
            List.of(
                    Column.DEBIT,
                    Column.DIRECTION,
                    Column.CURRENCY,
                    Column.STATUS,
                    Column.PAYEE,
                    Column.BALANCE,
                    Column.FEE,
                    Column.ID),
            /* isOfBank= */ true);

    /**
     * Why a credit may have brought no money, with the remedy for the whole file.
     *
     * @param stopsScripts whether it is so likely that it also holds the row back from a script of a34d8bc
     */
    public record Doubt(String text, boolean stopsScripts, Scope scope) {
        /** What is in doubt, the narrowest first. */
        public enum Scope {
            /** The money has arrived, but may be no deposit. */
            DEPOSIT,
            ROW,
            /** How all rows are read. */
            FILE
        }

        Doubt(String text, boolean stopsScripts) {
            this(text, stopsScripts, Scope.FILE);
        }

        Doubt and(Doubt other) {
            return new Doubt(
                    text + "; also, " + other.text,
                    stopsScripts || other.stopsScripts,
                    Collections.max(List.of(scope, other.scope)));
        }
    }

    BankFile(List<BankRow> rows, Optional<Long> opening, String idSource, List<String> notes) {
        this(rows, opening, idSource, notes, Map.of());
    }

    /**
     * @param currency of the rows that are booked
     * @param directions further words of the column of directions; true for incoming money
     * @param paymentKinds further kinds of a provider's credits that are payments
     */
    public record Terms(
            Unit unit,
            String currency,
            Optional<DateColumn.Order> order,
            Map<String, Boolean> directions,
            Set<String> paymentKinds) {
        public Terms(Unit unit, String currency, Optional<DateColumn.Order> order, Map<String, Boolean> directions) {
            this(unit, currency, order, directions, Set.of());
        }
    }

    /** Reads as much as it can before the terms of the network are known. */
    public static Function<Terms, BankFile> open(byte[] content, Map<Column, String> chosen) {
        if (ListFormat.of(content) == ListFormat.CAMT) {
            return terms -> Camt.read(content, terms);
        }
        Table table = Table.read(content, LAYOUT, chosen);
        return terms -> BankTable.read(table, chosen, terms);
    }

    /** Whether this is the code or the sign of one. */
    public static boolean isCurrency(String word) {
        return AmountColumn.currencyIn(word).filter(word::equals).isPresent();
    }

    /** Whether it has credits, of which a34d8bc could read none. */
    public boolean isOfNewShape() {
        return transfers().anyMatch(money -> money.units() > 0)
                && rows.stream()
                        .flatMap(row -> row.texts().readings().released().stream())
                        .flatMap(Optional::stream)
                        .allMatch(read -> String.join("", read.texts()).isEmpty());
    }

    /** Without these lines, unless balances show that all rows have moved money. */
    public BankFile without(IntPredicate lines) {
        List<BankRow> kept = rows.stream()
                .filter(row -> opening.isPresent() || row.isBad() || !lines.test(row.line()))
                .toList();
        return new BankFile(kept, opening, idSource, notes, doubts);
    }

    public Stream<BankRow.Transfer> transfers() {
        return rows.stream().flatMap(row -> row.transfer().stream());
    }

    public Optional<Long> closing() {
        return opening.map(
                units -> units + transfers().mapToLong(BankRow.Transfer::change).sum());
    }
}
