package org.kindling.cli.list.bank;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.list.bank.BankFile.Doubt;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.support.ShellWord;
import org.kindling.protocol.Check;
import org.kindling.protocol.Printable;

/** Tells which rows of a bank's table are incoming. A sign alone does not: a credit card's charges may be positive. */
final class TableDirections {
    private final BankColumns columns;
    private final Table table;
    private final ProviderKinds kinds;
    private final boolean isSigned;
    private final boolean isChosen;
    private final boolean marksCredits;
    /** Whether the column of directions confirms the sign of some row. */
    private final boolean areSignsConfirmed;
    /** Whether it contradicts all signs, and there are both. */
    private final boolean areSignsReversed;
    /** Whether the user says that positive amounts are outgoing. */
    private final boolean isPlusOutgoing;

    /** @param isChosen whether the user has named the column of directions, or none */
    TableDirections(
            BankColumns columns,
            BankColumns.Judged judged,
            ProviderKinds kinds,
            List<Table.Row> dated,
            boolean isChosen) {
        this.columns = columns;
        this.table = judged.table();
        this.kinds = kinds;
        this.isSigned = judged.isSigned();
        this.isChosen = isChosen;
        this.isPlusOutgoing = !columns.isIncoming("+").orElseThrow()
                && Stream.of(Column.CREDIT, Column.DEBIT).noneMatch(table::has)
                && !table.cells(Column.DIRECTION).contains("+");
        this.marksCredits = !isSigned
                && !table.has(Column.DIRECTION)
                && !isChosen
                && dated.stream().anyMatch(TableDirections::isMarkedAsCredit);
        Set<Boolean> agreements = dated.stream()
                .flatMap(row -> words(row).map(isIncoming -> isIncoming != isNegative(row)))
                .collect(Collectors.toSet());
        this.areSignsConfirmed = agreements.contains(true);
        this.areSignsReversed = isSigned
                && Stream.of(Column.CREDIT, Column.DEBIT).noneMatch(table::has)
                && agreements.equals(Set.of(false))
                && !dated.stream().allMatch(TableDirections::isNegative);
    }

    /** Fails if the row tells no direction, or both. */
    boolean isIncoming(Table.Row row, boolean bySign) {
        if (isPlusOutgoing) {
            // CR and DR after an amount keep their meaning.
            boolean hasLetters = row.cell(Column.AMOUNT).matches(".*\\d ?(H|S|CR?|D[RB]?)");
            return words(row).findFirst().orElse(bySign == hasLetters);
        }
        Check.argument(
                !marksCredits || isMarkedAsCredit(row),
                "other amounts are marked as credits, and this one is not; if all are incoming, add --column direction=none");
        Set<Boolean> told = new HashSet<>(isSigned ? Set.of(bySign) : Set.of());
        for (int at : table.positionsOf(Column.DIRECTION)) {
            Optional<Boolean> word = columns.isIncoming(row.at(at));
            if (word.isEmpty() && !isSigned) {
                String cell = ShellWord.of(Printable.of(row.at(at), 60));
                throw new IllegalArgumentException(columns.name(at) + " may tell the direction; add --incoming " + cell
                        + " or --outgoing " + cell + ", or --column direction=none if all rows are incoming");
            }
            word.ifPresent(told::add);
        }
        if (told.size() > 1) {
            throw new IllegalArgumentException(contradiction());
        }
        return !told.contains(false);
    }

    /** Whether the user, a title or a heading says that the file is that of a credit card. */
    boolean isOfCard() {
        boolean isNamed = kinds.headed(BankWords.CREDIT_CARD).isPresent()
                || table.titles().stream().flatMap(row -> row.all().stream()).anyMatch(BankWords.CREDIT_CARD::is);
        return isPlusOutgoing || isNamed && !kinds.isOfProvider() && !columns.isOfTransfers();
    }

    /** Whether its sign, its side or a word says so. */
    boolean looksOutgoing(Table.Row row) {
        return isNegative(row) != isPlusOutgoing
                || row.cell(Column.DEBIT).matches(".*[1-9].*")
                || words(row).anyMatch(isIncoming -> !isIncoming);
    }

    private String contradiction() {
        if (!isSigned) {
            return "its columns tell different directions; choose one with --column direction=NUMBER";
        }
        return "its sign and its columns tell different directions; "
                + (areSignsReversed ? TableDoubts.CHOOSE_SIGN : "if the sign is right, add --column direction=none");
    }

    /**
     * By line: why a row that is read as a credit may be outgoing.
     *
     * @param addsUp whether balances confirm the amounts
     * @param rises whether a later balance is higher than an earlier one
     */
    Map<Integer, Doubt> doubts(List<BankRow> read, boolean addsUp, boolean rises) {
        Map<Integer, Doubt> doubts = new HashMap<>();
        List<Table.Row> credits =
                table.rows().stream().filter(row -> !looksOutgoing(row)).toList();
        if (isPlusOutgoing) {
            return doubts;
        }
        if (isChosen
                && !table.has(Column.DIRECTION)
                && !table.has(Column.CREDIT)
                && (isSigned || !columns.isOfCards())) {
            credits.forEach(row -> columns.callingOutgoing(row)
                    .ifPresent(column -> doubts.put(row.line(), TableDoubts.outgoing(column))));
        }
        if (isChosen && !table.has(Column.DIRECTION)
                || marksCredits
                || areSignsConfirmed
                || isSigned && table.has(Column.CREDIT)) {
            return doubts;
        }
        boolean isOfTransfers = columns.isOfTransfers();
        boolean isRepaid = areSignsReversed || !isOfTransfers && read.stream().anyMatch(TableDoubts::repaysCard);
        boolean hasCards = kinds.headed(BankWords.OF_CARD).isPresent();
        boolean isPlainList = table.has(Column.PAYER) && !isSigned;
        boolean isOfAccount = !hasCards && (isOfTransfers || addsUp || isPlainList || kinds.isOfProvider());
        boolean wordsCount = !hasCards || addsUp || isOfTransfers;
        Optional<Doubt> unread = columns.unread()
                .filter(any -> !isSigned && !kinds.isOfProvider() && !(addsUp && rises))
                .map(TableDoubts::noDirection);
        for (Table.Row row : credits) {
            boolean isShown = isOfAccount
                    || table.has(Column.CREDIT)
                    || wordsCount
                            && row.all().stream()
                                    .anyMatch(cell -> BankWords.ARRIVAL.isIn(cell) || BankColumns.hasIban(cell));
            unread.or(() -> Optional.of(TableDoubts.ofSign(isRepaid && !addsUp)).filter(any -> isRepaid || !isShown))
                    .ifPresent(doubt -> doubts.put(row.line(), doubt));
        }
        return doubts;
    }

    private Stream<Boolean> words(Table.Row row) {
        return table.positionsOf(Column.DIRECTION).stream().flatMap(at -> columns.isIncoming(row.at(at)).stream());
    }

    private static boolean isNegative(Table.Row row) {
        return BankColumns.isNegative(row.cell(Column.AMOUNT));
    }

    private static boolean isMarkedAsCredit(Table.Row row) {
        return row.cell(Column.AMOUNT).matches(".*(\\+.*|\\d ?(H|CR?))");
    }
}
