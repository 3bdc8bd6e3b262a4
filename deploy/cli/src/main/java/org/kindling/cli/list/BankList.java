package org.kindling.cli.list;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.list.csv.Words;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.Check;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;

/** Finds the money that has arrived in a bank's list of transactions. */
final class BankList {
    static final Table.Layout LAYOUT = new Table.Layout(
            List.of(
                    List.of(Column.DATE),
                    List.of(Column.AMOUNT, Column.CREDIT),
                    List.of(Column.PAYER, Column.REFERENCE)),
            List.of(Column.DEBIT, Column.DIRECTION, Column.CURRENCY, Column.STATUS));

    private static final Pattern OUTGOING = Pattern.compile("s|d|dr|db|dbit|debit|soll|ausgang|belastung|debe|cargo");
    private static final Pattern UNSETTLED = Pattern.compile("\\b(pending|processing|reverted|reversed|declined|denied|"
            + "failed|cancell?ed|vorgemerkt|offen|ausstehend|storniert|abgelehnt|en attente|a venir|en cours|annulee?|"
            + "refusee?|pendiente|retenid[oa]|anulad[oa]|rechazad[oa])\\b");
    private static final Pattern BALANCE =
            Pattern.compile("kontostand|saldo|solde|balance|keine umsatze|no transactions");

    private final Table table;
    private final Terms terms;
    private final AmountColumn amounts;
    private final DateColumn dates;
    private final Marks marks = new Marks();

    /**
     * @param currency of the rows that are booked
     * @param category may be empty
     */
    record Terms(Unit unit, String currency, String category, Optional<DateColumn.Order> order) {}

    /**
     * A row, which is {@link RowState#UNMATCHED} if it is a deposit.
     *
     * @param text of all columns with references
     */
    record Entry(BookingRow row, String payer, String text) {}

    private BankList(Table table, Terms terms) {
        this.table = table;
        this.terms = terms;
        this.amounts = new AmountColumn(
                terms.unit(),
                Stream.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT)
                        .flatMap(column -> table.cells(column).stream())
                        .toList());
        this.dates = new DateColumn(table.cells(Column.DATE), terms.order());
    }

    static List<Entry> read(Table table, Terms terms) {
        BankList list = new BankList(table, terms);
        return table.rows().stream().map(list::entry).toList();
    }

    private Entry entry(Table.Row row) {
        String payer = row.cell(Column.PAYER);
        String text = String.join(" ", row.cells(Column.REFERENCE)).strip();
        String subject = Stream.of(payer, text).filter(part -> !part.isEmpty()).collect(Collectors.joining(": "));
        try {
            Optional<String> ignored = whyIgnored(row, subject);
            return new Entry(
                    ignored.map(cause -> BookingRow.without(row.line(), RowState.SKIPPED, subject, cause))
                            .orElseGet(() -> new BookingRow(
                                    row.line(), RowState.UNMATCHED, subject, "", Optional.of(item(row)))),
                    payer,
                    text);
        } catch (IllegalArgumentException e) {
            return new Entry(
                    BookingRow.without(row.line(), RowState.BAD, subject, String.valueOf(e.getMessage())), payer, text);
        }
    }

    private Optional<String> whyIgnored(Table.Row row, String subject) {
        String date = Words.plain(row.cell(Column.DATE));
        boolean hasAmount = Stream.of(Column.AMOUNT, Column.CREDIT, Column.DEBIT)
                .anyMatch(column -> !row.cell(column).isEmpty());
        boolean isDated = DateColumn.mayBeDate(row.cell(Column.DATE));
        if (UNSETTLED
                .matcher(Words.plain(row.cell(Column.STATUS)) + ", " + date)
                .find()) {
            return Optional.of("pending or cancelled");
        }
        if (!isDated
                && (!hasAmount || row.isSumOrComment() || BALANCE.matcher(date).find())) {
            return Optional.of("no transaction");
        }
        if (date.isEmpty()) {
            return Optional.of(subject.isEmpty() ? "a sum" : "without a date, so not booked by the bank");
        }
        row.requireAligned();
        Check.argument(hasAmount, "no amount");
        AmountColumn.Written amount = AmountColumn.Written.of(row.cell(incoming(row)));
        if (amount.isZero() && AmountColumn.Written.of(row.cell(Column.DEBIT)).isZero()) {
            return Optional.of("the amount is 0");
        }
        if (amount.isZero()
                || amount.isNegative()
                || row.cells(Column.DIRECTION).stream()
                        .anyMatch(cell -> OUTGOING.matcher(Words.plain(cell)).matches())) {
            return Optional.of("outgoing");
        }
        String currency = table.currency(row, incoming(row));
        return currency.isEmpty() || AmountColumn.isSameCurrency(currency, terms.currency())
                ? Optional.empty()
                : Optional.of("in " + currency + "; if the network counts in that, add --currency " + currency);
    }

    /** Some banks have all three columns, and fill the amount also for a debit. */
    private static Column incoming(Table.Row row) {
        return row.cell(Column.CREDIT).isEmpty() && row.cell(Column.DEBIT).isEmpty() ? Column.AMOUNT : Column.CREDIT;
    }

    /** The member is no part of the mark, so that a row is booked once, whichever member it is assigned to. */
    private ImportPlan.Row item(Table.Row row) {
        LocalDate date = dates.date(row.cell(Column.DATE));
        long units = amounts.units(AmountColumn.Written.of(row.cell(incoming(row))));
        Hash mark = marks.next(
                "deposit",
                date.toString(),
                Long.toString(units),
                Words.stable(row.cell(Column.PAYER)),
                row.cells(Column.REFERENCE).stream().map(Words::stable).sorted().collect(Collectors.joining()));
        // The bank's text stays out of the ledger: it may contain account numbers and addresses.
        Purpose purpose = new Purpose(Purpose.Kind.DEPOSIT, terms.category(), "Bank transfer of " + date);
        return new ImportPlan.Row(mark, Amount.of(units), purpose, Optional.empty());
    }
}
