package org.kindling.cli.list.bank;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.kindling.cli.list.bank.BankFile.Doubt;
import org.kindling.cli.list.csv.Table;

/** Finds the credits of a table that may give back what the club has paid, and would then be no deposits. */
final class TableRefunds {
    private static final int DAYS_MAX = 60;
    private static final Pattern CARD_NUMBER = Pattern.compile("\\d{4}[\\d -]{0,4}[*xX][*xX -]{4,12}\\d{4}");

    /** By text and day: the largest debit. */
    private final Map<String, NavigableMap<LocalDate, Long>> debits = new HashMap<>();

    private TableRefunds(List<BankRow> read) {
        read.forEach(row -> row.transfer()
                .filter(money -> money.units() < 0
                        && !money.isReturn()
                        && !row.texts().text().isEmpty())
                .ifPresent(debit -> debits.computeIfAbsent(row.subject(), any -> new TreeMap<>())
                        .merge(debit.date(), -debit.units(), Math::max)));
    }

    /**
     * By line.
     *
     * @param read has one entry for each row
     * @param takesCards whether the numbers of cards are those of payers
     */
    static Map<Integer, Doubt> doubts(List<Table.Row> rows, List<BankRow> read, boolean isOfCard, boolean takesCards) {
        TableRefunds refunds = new TableRefunds(read);
        Map<Integer, Doubt> doubts = new HashMap<>();
        for (int at = 0; at < rows.size(); at++) {
            BankRow row = read.get(at);
            List<String> cells = rows.get(at).all();
            boolean isToCard = isOfCard || !takesCards && cells.stream().anyMatch(CARD_NUMBER.asMatchPredicate());
            row.transfer()
                    .filter(credit -> credit.units() > 0)
                    .flatMap(credit ->
                            isToCard ? Optional.of("it has arrived on a card") : refunds.sign(row, credit, cells))
                    .map(sign -> sign + "; if it gives back what the club has paid, --ignore " + row.line())
                    .ifPresent(text ->
                            doubts.put(row.line(), new Doubt(text, /* stopsScripts= */ false, Doubt.Scope.DEPOSIT)));
        }
        return doubts;
    }

    private Optional<String> sign(BankRow row, BankRow.Transfer credit, List<String> cells) {
        if (cells.stream().anyMatch(BankWords.REFUND::isIn)) {
            return Optional.of("it is called a refund");
        }
        NavigableMap<LocalDate, Long> alike = debits.getOrDefault(row.subject(), new TreeMap<>());
        LocalDate day = credit.date();
        return alike.subMap(day.minusDays(DAYS_MAX), day.plusDays(1)).values().stream()
                .filter(paid -> paid > credit.units())
                .findFirst()
                .map(any -> "a larger payment has the same text");
    }
}
