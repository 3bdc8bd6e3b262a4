package org.kindling.cli.list.bank;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;

/**
 * Tells payments from the other credits in the table of a payment provider.
 *
 * <p>Rationale: a provider also credits released holds, authorisations, invoices and exchanges under the payer's name,
 * in many languages. So only the kinds that are known to be payments count.
 */
final class ProviderKinds {
    /** Bounds the search for the columns of fee and net amount, which follow the amount closely. */
    private static final int NEIGHBOURS_MAX = 4;

    private final Table table;
    private final Set<String> named;
    private final Optional<Integer> kind;
    private final Optional<Integer> column;
    private final Optional<Integer> fee;
    private final boolean isOfProvider;

    /**
     * @param named the kinds that the user calls payments
     * @param hasOtherSigns whether a column tells which rows move money, or the brands of cards
     */
    ProviderKinds(
            Table table,
            List<Table.Row> dated,
            Function<String, Optional<Long>> number,
            Set<String> named,
            boolean hasOtherSigns) {
        this.table = table;
        this.named = named;
        // Beside a column of kinds, "Type" may only tell the direction.
        this.kind = IntStream.range(0, table.width())
                .filter(at -> BankWords.KIND.is(table.heading(at)))
                .boxed()
                .min(Comparator.comparing(at -> dated.stream()
                        .map(row -> row.at(at))
                        .allMatch(cell -> BankWords.INCOMING.is(cell) || BankWords.OUTGOING.is(cell))));
        this.column = kind.or(() -> headed(BankWords.DESCRIPTION));
        this.fee = table.positionsOf(Column.AMOUNT).stream().findFirst().flatMap(at -> feeAfter(at, dated, number));
        boolean hasSigns = hasOtherSigns
                || table.has(Column.FEE) && kind.isPresent()
                || BankWords.GROSS.is(table.heading(Column.AMOUNT))
                || fee.isPresent();
        this.isOfProvider = hasSigns && (column.isPresent() || hasOtherWords(dated));
    }

    /** Whether any column could have the kinds. A list without one has only payments. */
    private boolean hasOtherWords(List<Table.Row> dated) {
        return IntStream.range(0, table.width())
                .filter(at -> BankFile.LAYOUT.all().stream()
                        .noneMatch(known -> known != Column.REFERENCE
                                && table.positionsOf(known).contains(at)))
                .anyMatch(at ->
                        dated.stream().anyMatch(row -> row.at(at).codePoints().anyMatch(Character::isLetter)));
    }

    boolean isOfProvider() {
        return isOfProvider;
    }

    /** The column that lies between the amount and the net amount, and has their difference. */
    Optional<Integer> fee() {
        return fee;
    }

    /** The kind of a row that may be no payment; empty text if no known column names it. */
    Optional<String> unknown(Table.Row row) {
        boolean isPayment = column.map(row::at).filter(BankWords.PAYMENT::is).isPresent()
                || kind.map(at -> List.of(row.at(at))).orElseGet(row::all).stream()
                        .anyMatch(cell -> !cell.isEmpty() && named.contains(cell));
        return Optional.of(column.map(row::at).orElse("")).filter(any -> isOfProvider && !isPayment);
    }

    /** The first column with such a heading. */
    Optional<Integer> headed(BankWords words) {
        return IntStream.range(0, table.width())
                .filter(at -> words.is(table.heading(at)))
                .boxed()
                .findFirst();
    }

    /** By the values, under any headings. The balances before and after a row also differ by its amount. */
    private Optional<Integer> feeAfter(int gross, List<Table.Row> dated, Function<String, Optional<Long>> number) {
        IntPredicate isFee = at -> !table.positionsOf(Column.BALANCE).contains(at + 1)
                && !table.positionsOf(Column.DEBIT).contains(at)
                && !table.positionsOf(Column.CREDIT).contains(at)
                && dated.stream().anyMatch(row -> size(number, row.at(at)) < size(number, row.at(gross)))
                && dated.stream().filter(row -> !row.at(at).isEmpty()).allMatch(row -> {
                    List<Long> three = IntStream.of(gross, at, at + 1)
                            .boxed()
                            .flatMap(each -> number.apply(row.at(each)).stream())
                            .toList();
                    return three.size() == 3 && Math.abs(three.get(0) - three.get(2)) == Math.abs(three.get(1));
                });
        return IntStream.range(gross + 1, Math.min(table.width() - 1, gross + NEIGHBOURS_MAX))
                .filter(isFee)
                .boxed()
                .findFirst();
    }

    private static long size(Function<String, Optional<Long>> number, String cell) {
        return number.apply(cell).map(Math::abs).orElse(Long.MAX_VALUE);
    }
}
