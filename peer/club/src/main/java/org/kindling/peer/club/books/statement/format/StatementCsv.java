package org.kindling.peer.club.books.statement.format;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Party;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;

/** A statement as cells: the rows, whose changes add up to the closing balance, then the sums and the members. */
public final class StatementCsv {
    private static final List<String> COLUMNS = List.of(
            "date",
            "time",
            "kind",
            "category",
            "from",
            "to",
            "reference",
            "amount",
            "change",
            "balance",
            "pays_since",
            "pays_until",
            "corrects",
            "id",
            "from_address",
            "to_address",
            "receipts");

    private StatementCsv() {}

    /** All rows have the same number of cells; the last column exists only if a row has a receipt. */
    public static List<List<String>> rows(StatementAnswer statement, boolean hasDecimalComma) {
        LongFunction<String> number = units -> statement.unit().number(units).replace('.', hasDecimalComma ? ',' : '.');
        String opening = number.apply(statement.opening());
        String meaning = StatementWords.balance(statement);
        List<List<String>> rows = new ArrayList<>();
        rows.add(COLUMNS);
        rows.add(List.of(statement.since(), "", "opening", "", "", "", meaning, "", opening, opening));
        for (StatementAnswer.Row row : statement.rows()) {
            rows.add(List.of(
                    row.date(),
                    StatementWords.clock(statement, row.time()),
                    Slug.of(row.kind()),
                    row.category().orElse(""),
                    StatementWords.label(row.from()),
                    StatementWords.label(row.to()),
                    row.reference().orElse(""),
                    number.apply(row.amount()),
                    number.apply(row.change()),
                    number.apply(row.balance()),
                    row.paysSince().orElse(""),
                    row.paysUntil().orElse(""),
                    row.corrects().map(Hash::hex).orElse(""),
                    StatementWords.rowId(row),
                    row.from().map(Party::address).orElse(""),
                    row.to().map(Party::address).orElse(""),
                    StatementWords.receipts(row)));
        }
        rows.add(List.of(
                statement.until(), "", "closing", "", "", "", meaning, "", "", number.apply(statement.closing())));
        rows.add(List.of());
        rows.addAll(StatementWords.sums(statement, number));
        if (!statement.members().isEmpty()) {
            rows.add(List.of());
            rows.addAll(StatementWords.members(statement, number));
        }
        rows.add(List.of());
        rows.add(List.of(StatementWords.title(statement), statement.symbol()));
        rows.add(List.of(StatementWords.subject(statement)));
        int columns = COLUMNS.size()
                - (statement.rows().stream().allMatch(row -> row.receipts().isEmpty()) ? 1 : 0);
        return rows.stream()
                .map(row -> Stream.concat(row.stream(), Stream.generate(() -> ""))
                        .limit(columns)
                        .toList())
                .toList();
    }
}
