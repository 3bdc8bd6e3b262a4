package org.kindling.cli.list;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.DateColumn;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.list.csv.Words;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.club.ImportPlan;
import org.kindling.protocol.Check;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Purpose;

/** Reads a list of payments: a recipient and an amount in each row. */
final class PaymentList {
    static final Table.Layout LAYOUT = new Table.Layout(
            List.of(List.of(Column.NAME, Column.FIRST_NAME, Column.LAST_NAME, Column.ADDRESS), List.of(Column.AMOUNT)),
            List.of(Column.REFERENCE, Column.KIND, Column.CATEGORY, Column.DATE, Column.CURRENCY));

    private final Table table;
    private final Terms terms;
    private final AmountColumn amounts;
    private final DateColumn dates;
    private final Marks marks = new Marks();

    /**
     * @param prefix of addresses
     * @param standard for cells that are empty
     * @param round tells this run from earlier ones of the same list; may be empty
     */
    record Terms(Unit unit, String prefix, Purpose standard, String round, Optional<DateColumn.Order> order) {}

    private PaymentList(Table table, Terms terms) {
        this.table = table;
        this.terms = terms;
        this.amounts = new AmountColumn(terms.unit(), table.cells(Column.AMOUNT));
        this.dates = new DateColumn(table.cells(Column.DATE), terms.order());
    }

    /** @param recipients finds the account of a name or an address, or throws an IllegalArgumentException */
    static List<BookingRow> read(Table table, Terms terms, Function<String, Address> recipients) {
        PaymentList list = new PaymentList(table, terms);
        List<BookingRow> rows = new ArrayList<>();
        for (Table.Row row : table.rows()) {
            String address = row.cell(Column.ADDRESS);
            // A column of that heading may also hold streets.
            String subject =
                    row.name().isEmpty() || LedgerArguments.isAddress(terms.prefix(), address) ? address : row.name();
            try {
                rows.add(list.row(row, subject, recipients, rows));
            } catch (IllegalArgumentException e) {
                rows.add(BookingRow.without(row.line(), RowState.BAD, subject, String.valueOf(e.getMessage())));
            }
        }
        return rows;
    }

    private BookingRow row(
            Table.Row row, String subject, Function<String, Address> recipients, List<BookingRow> above) {
        if (row.isSumOrComment()) {
            return BookingRow.without(row.line(), RowState.SKIPPED, subject, "a sum or a comment");
        }
        row.requireAligned();
        AmountColumn.Written written = AmountColumn.Written.of(row.cell(Column.AMOUNT));
        Check.argument(!written.isNegative(), "'%s' is negative", row.cell(Column.AMOUNT));
        String currency = table.currency(row, Column.AMOUNT);
        Check.argument(
                currency.isEmpty()
                        || terms.unit().symbol().isEmpty()
                        || AmountColumn.isSameCurrency(currency, terms.unit().symbol()),
                "it is in %s, and the network counts in %s",
                currency,
                terms.unit().symbol());
        long units = amounts.units(written);
        if (units == 0 || (subject.isEmpty() && units == sum(above))) {
            return BookingRow.without(row.line(), RowState.SKIPPED, subject, units == 0 ? "the amount is 0" : "a sum");
        }
        Check.argument(!subject.isEmpty(), "no recipient");
        Address to = recipients.apply(subject);
        Purpose purpose = purpose(row);
        String date = row.cell(Column.DATE);
        // Kind and category are no part of it, so that correcting them pays nothing again.
        Hash mark = marks.next(
                "payment",
                Words.plain(terms.round()),
                date.isEmpty() ? "" : dates.date(date).toString(),
                to.bytes().hex(),
                Long.toString(units),
                Words.stable(purpose.reference()));
        return new BookingRow(
                row.line(),
                RowState.NEW,
                subject,
                "",
                Optional.of(new ImportPlan.Row(mark, Amount.of(units), purpose, Optional.of(to))));
    }

    private static long sum(List<BookingRow> rows) {
        return rows.stream()
                .flatMap(row -> row.item().stream())
                .mapToLong(item -> item.amount().units())
                .sum();
    }

    private Purpose purpose(Table.Row row) {
        String kind = row.cell(Column.KIND);
        String category = row.cell(Column.CATEGORY);
        String reference = row.cell(Column.REFERENCE);
        Check.argument(
                !Words.isDamaged(reference + category), "a text has damaged letters; save the file as CSV UTF-8");
        return new Purpose(
                kind.isEmpty() ? terms.standard().kind() : kind(kind),
                category.isEmpty() ? terms.standard().category() : category,
                reference.isEmpty() ? terms.standard().reference() : reference);
    }

    private static Purpose.Kind kind(String cell) {
        for (Purpose.Kind kind : Purpose.Kind.values()) {
            if (Words.plain(Slug.of(kind)).equals(Words.plain(cell))) {
                return kind;
            }
        }
        throw new IllegalArgumentException("the kind '" + cell + "' is not " + PurposeOption.KINDS);
    }
}
