package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.kindling.cli.list.bank.BankFile.Doubt;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;

/**
 * Finds the credits that a table does not establish.
 *
 * <p>Rationale: no list of words covers all banks, so these checks ask where the evidence is missing.
 */
final class TableDoubts {
    static final String CHOOSE_SIGN =
            "if all positive amounts have arrived, add --column direction=none; if they are the charges of a credit card, --outgoing +";

    static final Doubt NO_BALANCE = new Doubt(
            "it has no balance, so it may be pending; if this bank gives none, add --column balance=none",
            /* stopsScripts= */ false);

    /** Units that are no code and no sign. */
    private static final Map<String, String> CURRENCIES =
            Map.of("euro", "EUR", "円", "JPY", "원", "KRW", "грн", "UAH", "руб", "RUB", "kč", "CZK", "ft", "HUF");

    private static final Pattern UNIT = Pattern.compile("[(（\\[] ?([\\p{L}\\p{Sc}]{1,4})\\.? ?[)）\\]]");

    /** @param run counts the changes of the date above it */
    private record Place(int line, int run) {}

    private TableDoubts() {}

    /** @param isRepaid whether a negative row is the repayment of a card */
    static Doubt ofSign(boolean isRepaid) {
        return new Doubt("only its sign tells that it is incoming; " + CHOOSE_SIGN, isRepaid);
    }

    /** @param column one that is not understood */
    static Doubt noDirection(String column) {
        return new Doubt(
                "nothing tells that it is incoming, and " + column + " is not understood; " + CHOOSE_SIGN
                        + "; or name the columns that tell it, with --column direction=NUMBER, or credit=NUMBER and debit=NUMBER",
                /* stopsScripts= */ false);
    }

    /** For a unit above the credits that may be another currency. */
    static Optional<Doubt> ofUnit(Table table, String currency) {
        Column money = table.has(Column.CREDIT) ? Column.CREDIT : Column.AMOUNT;
        return UNIT.matcher(table.heading(money))
                .results()
                .map(unit -> CURRENCIES.getOrDefault(unit.group(1).toLowerCase(Locale.ROOT), unit.group(1)))
                .filter(unit -> !BankWords.INCOMING.is(unit) && !AmountColumn.isSameCurrency(unit, currency))
                .findFirst()
                .map(unit -> new Doubt(
                        "the heading of its amount says " + unit + "; if the amounts are in " + currency
                                + ", add --column currency=none",
                        BankFile.isCurrency(unit) && BankFile.isCurrency(currency)));
    }

    /** @param column the first one that is not understood */
    static Doubt noState(String column) {
        return new Doubt(
                "nothing tells that it is completed, and the headings are unknown, such as that of " + column
                        + "; name the column of states with --column status=NUMBER, or that of balances with balance=NUMBER; if there is neither, add --column status=none",
                /* stopsScripts= */ false);
    }

    static boolean repaysCard(BankRow row) {
        return row.transfer().filter(money -> money.units() < 0).isPresent() && BankWords.REPAID.isIn(row.subject());
    }

    static Doubt outgoing(String column) {
        return new Doubt(
                column + " calls it outgoing; if that is so, name that with --column direction=NUMBER",
                /* stopsScripts= */ false,
                Doubt.Scope.ROW);
    }

    /**
     * By line: the rows that may be copies, in a table without balances. Another day between two equal rows is the
     * seam of joined exports.
     *
     * @param read has one entry for each row
     */
    static Map<Integer, Doubt> copies(List<Table.Row> rows, List<BankRow> read) {
        Map<Integer, Doubt> doubts = new HashMap<>();
        Map<List<?>, Place> firstAlike = new HashMap<>();
        Map<List<String>, Integer> firstEqual = new HashMap<>();
        LocalDate day = LocalDate.MIN;
        int run = 0;
        for (int at = 0; at < rows.size(); at++) {
            BankRow row = read.get(at);
            Optional<BankRow.Transfer> money = row.transfer();
            if (money.isEmpty()) {
                continue;
            }
            run += money.get().date().equals(day) ? 0 : 1;
            day = money.get().date();
            Place alike = firstAlike.putIfAbsent(List.of(money, row.subject()), new Place(row.line(), run));
            Integer equal = firstEqual.putIfAbsent(rows.get(at).all(), row.line());
            if (alike != null && (equal != null || alike.run() < run)) {
                doubts.put(
                        row.line(),
                        new Doubt(
                                "it repeats line " + alike.line()
                                        + "; if exports were joined, delete all repeated rows",
                                equal != null && alike.run() < run,
                                Doubt.Scope.ROW));
            }
        }
        return doubts;
    }
}
