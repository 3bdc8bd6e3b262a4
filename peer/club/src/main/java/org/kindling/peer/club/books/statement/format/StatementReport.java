package org.kindling.peer.club.books.statement.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Item;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;

/** What the statement of a club begins with: income, expenses and arrears. */
public final class StatementReport {
    private static final String UNPAID = "Unpaid dues on %s (not covered by a proof)";
    private static final Pattern UNPAID_ROW =
            Pattern.compile("<tr><td>Unpaid dues on ([0-9-]{10}) [^<]{0,40}</td><td class=\"number\">([0-9.]{1,18})<");

    /** Dues that are due on the day of the report. They have moved no units, so they follow from no rows. */
    public record Unpaid(String day, long units) {
        /** As a page states it. */
        static Optional<Unpaid> in(String page) {
            return UNPAID_ROW
                    .matcher(page)
                    .results()
                    .findFirst()
                    .map(row -> new Unpaid(
                            row.group(1), Long.parseLong("0" + row.group(2).replace(".", ""))));
        }
    }

    private StatementReport() {}

    /** Each has a row of headings, and ends with its total; none unless this is the statement of a whole club. */
    public static List<List<List<String>>> tables(StatementAnswer statement, Optional<Unpaid> unpaid) {
        if (!isOfClub(statement)) {
            return List.of();
        }
        StatementAnswer.Summary summary = statement.summary().orElseThrow();
        Unit unit = statement.unit();
        Stream<Map.Entry<String, Long>> arrears = Stream.concat(
                unpaid.stream().map(dues -> Map.entry(UNPAID.replace("%s", dues.day()), dues.units())),
                statement.members().stream()
                        .filter(member -> member.closing() < 0)
                        .map(member -> Map.entry("Debt of " + member.account().label(), -member.closing())));
        List<List<List<String>>> tables = new ArrayList<>(List.of(
                table("income", items(summary.income()), unit),
                table("expenses", items(summary.expenses()), unit),
                table("arrears", arrears, unit)));
        if (summary.ledgers().stream().anyMatch(other -> other.closing() != 0)) {
            tables.add(table(
                    "owed to other ledgers",
                    summary.ledgers().stream()
                            .filter(other -> other.closing() != 0)
                            .map(other -> Map.entry(other.account().label(), other.closing())),
                    unit));
        }
        return List.copyOf(tables);
    }

    /** The sentences below the {@link #tables}. */
    public static List<String> notes(StatementAnswer statement) {
        if (!isOfClub(statement)) {
            return List.of();
        }
        StatementAnswer.Summary summary = statement.summary().orElseThrow();
        long surplus = summary.income().stream().mapToLong(Item::amount).sum()
                - summary.expenses().stream().mapToLong(Item::amount).sum();
        List<String> notes = new ArrayList<>(List.of(
                (surplus < 0 ? "Deficit: " : "Surplus: ") + statement.unit().text(Math.abs(surplus)),
                "These books cover members and partners. Rent, bank fees and gifts of outsiders are not in them."));
        long late = statement.rows().stream().filter(ClubAccounts::isLate).count();
        if (late > 0) {
            notes.add("Rows that count on the day of their entry, because the year of the bank's date was closed: "
                    + late);
        }
        return List.copyOf(notes);
    }

    /** For a club without the change of what it owes, by which its income would be negative. */
    public static List<List<String>> sums(StatementAnswer statement) {
        return StatementWords.sums(statement, statement.unit()::number).stream()
                .map(row -> isOfClub(statement) ? row.subList(0, row.size() - 1) : row)
                .toList();
    }

    public static boolean isOfClub(StatementAnswer statement) {
        return statement.scope() == StatementAnswer.Scope.CLUB
                && statement.summary().isPresent();
    }

    private static Stream<Map.Entry<String, Long>> items(List<Item> items) {
        return items.stream()
                .map(item -> Map.entry(
                        Slug.of(item.kind())
                                + item.category().map(text -> ": " + text).orElse(""),
                        item.amount()));
    }

    private static List<List<String>> table(String heading, Stream<Map.Entry<String, Long>> amounts, Unit unit) {
        List<List<String>> rows = new ArrayList<>(List.of(List.of(heading, "amount")));
        long total = 0;
        for (Map.Entry<String, Long> each : amounts.toList()) {
            rows.add(List.of(each.getKey(), unit.number(each.getValue())));
            total += each.getValue();
        }
        rows.add(List.of("Total", unit.text(total)));
        return rows;
    }
}
