package org.kindling.peer.club.books.statement.format;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Party;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementQuery;
import org.kindling.protocol.Slug;
import org.kindling.protocol.Unit;

/** What all forms of a statement say alike. */
public final class StatementWords {
    /** Finds a {@link #rowId}. */
    public static final Pattern ROW_ID = Pattern.compile("(?<![0-9a-f])[0-9a-f]{64}/[0-9]{1,4}");

    private static final String CLUB = "the club";
    private static final Pattern SUBJECT = Pattern.compile("Kindling statement of (" + CLUB
            + "|[a-z0-9]{1,90}) from ([0-9-]{10}) to ([0-9-]{10}) in ([\\w/+:-]{1,64})(?: as of ([0-9TZ:.-]{20,24}))?"
            + "(?: with bank dates as of ([0-9TZ:.-]{20,24}))?");

    /** The times are those of the {@link StatementAnswer}. */
    public record Subject(StatementQuery query, Optional<Instant> asOf, Optional<Instant> bankDatesAsOf) {}

    private StatementWords() {}

    /** The line near the end of each file from which a verifier learns what to compute. */
    static String subject(StatementAnswer statement) {
        return "Kindling statement of "
                + statement.account().map(Party::address).orElse(CLUB) + " from "
                + statement.since() + " to " + statement.until() + " in " + statement.zone()
                + statement.asOf().map(time -> " as of " + time).orElse("")
                + statement
                        .bankDatesAsOf()
                        .map(time -> " with bank dates as of " + time)
                        .orElse("");
    }

    /** The last such line in a file; empty if there is none, or if it is invalid. */
    public static Optional<Subject> subjectIn(String file) {
        try {
            return SUBJECT.matcher(file)
                    .results()
                    .reduce((earlier, later) -> later)
                    .map(found -> new Subject(
                            new StatementQuery(
                                    Optional.of(found.group(1)).filter(account -> !account.equals(CLUB)),
                                    LocalDate.parse(found.group(2)),
                                    LocalDate.parse(found.group(3)),
                                    ZoneId.of(found.group(4)),
                                    found.group(6) != null),
                            Optional.ofNullable(found.group(5)).map(Instant::parse),
                            Optional.ofNullable(found.group(6)).map(Instant::parse)));
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public static String title(StatementAnswer statement) {
        return switch (statement.scope()) {
            case ACCOUNT -> "Statement of " + label(statement.account()) + " in " + statement.network();
            case TREASURY -> "Statement of the treasury of " + statement.network();
            case CLUB, UNKNOWN -> "Statement of " + statement.network();
        };
    }

    public static String period(StatementAnswer statement) {
        return statement.since() + " to " + statement.until() + ", " + statement.zone()
                + statement
                        .asOf()
                        .map(time -> "; provisional, as of " + LocalDate.ofInstant(time, ZoneId.of(statement.zone()))
                                + " " + clock(statement, time))
                        .orElse("");
    }

    /** What the balance of this statement is. */
    public static String balance(StatementAnswer statement) {
        if (statement.scope() == StatementAnswer.Scope.ACCOUNT) {
            return "Balance";
        }
        return statement.treasury().isPresent() ? "The club owes its members (net)" : "Sum of all balances";
    }

    public static String rowId(Row row) {
        return row.id().hex() + "/" + row.part();
    }

    /** One line, such as {@code 2026-01-05 dues of 5.00 EUR from Anna to club (January)}. */
    public static String sentence(StatementAnswer statement, Row row) {
        return row.date() + " " + Slug.of(row.kind()) + " of "
                + statement.unit().text(row.amount())
                + row.from().map(party -> " from " + party.label()).orElse("")
                + row.to().map(party -> " to " + party.label()).orElse("")
                + (note(row).isEmpty() ? "" : " (" + note(row) + ")");
    }

    /** The category, the reference, the periods that it pays, what it pays back, and the receipts. */
    private static String note(Row row) {
        return Stream.of(
                        row.category(),
                        row.reference(),
                        row.paysSince()
                                .map(first -> "for " + first + " to "
                                        + row.paysUntil().orElse(first)),
                        row.corrects().map(mistake -> "pays back " + mistake.shortHex()),
                        Optional.of(receipts(row))
                                .filter(names -> !names.isEmpty())
                                .map(names -> "see " + names))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
    }

    /** Each with the beginning of its id. */
    static String receipts(Row row) {
        return row.receipts().stream()
                .map(file -> file.name() + " [" + file.id().shortHex() + "]")
                .collect(Collectors.joining(", "));
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    public static String label(Optional<Party> party) {
        return party.map(Party::label).orElse("");
    }

    static String clock(StatementAnswer statement, Instant time) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(
                LocalTime.ofInstant(time, ZoneId.of(statement.zone())).truncatedTo(ChronoUnit.SECONDS));
    }

    /** The rows for people, after a row of headings. */
    public static List<List<String>> rows(StatementAnswer statement) {
        Unit unit = statement.unit();
        return Stream.concat(
                        Stream.of(
                                List.of("date", "kind", "from", "to", "purpose", "amount", "change", "balance", "id")),
                        statement.rows().stream()
                                .map(row -> List.of(
                                        row.date(),
                                        Slug.of(row.kind()),
                                        label(row.from()),
                                        label(row.to()),
                                        note(row),
                                        unit.number(row.amount()),
                                        row.change() == 0
                                                ? ""
                                                : (row.change() > 0 ? "+" : "") + unit.number(row.change()),
                                        unit.number(row.balance()),
                                        row.id().shortHex())))
                .toList();
    }

    /** The sums by kind and category, after a row of headings. */
    public static List<List<String>> sums(StatementAnswer statement, LongFunction<String> number) {
        return Stream.concat(
                        Stream.of(List.of("kind", "category", "rows", "amount", "change")),
                        statement.sums().stream()
                                .map(sum -> List.of(
                                        Slug.of(sum.kind()),
                                        sum.category().orElse(""),
                                        Integer.toString(sum.rows()),
                                        number.apply(sum.amount()),
                                        number.apply(sum.change()))))
                .toList();
    }

    /** The balances of the members, after a row of headings. The address tells equal names apart. */
    public static List<List<String>> members(StatementAnswer statement, LongFunction<String> number) {
        return Stream.concat(
                        Stream.of(List.of("member", "opening", "received", "paid", "closing", "address")),
                        statement.members().stream()
                                .map(member -> List.of(
                                        member.account().name().orElse(""),
                                        number.apply(member.opening()),
                                        number.apply(member.received()),
                                        number.apply(member.paid()),
                                        number.apply(member.closing()),
                                        member.account().address())))
                .toList();
    }
}
