package org.kindling.peer.club.books.statement.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Party;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementAnswer.Scope;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Slug;

/**
 * A statement as a journal that passes {@code hledger check --strict}. The accounts below {@code members} have the
 * balances of the ledger, which are asserted at both ends; those below {@code club} are the other side, by kind and
 * category, and those below {@code ledgers} the partnerships.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class StatementJournal {
    private static final String MEMBERS = "members";
    private static final String OPENING = "equity:opening";

    private final StatementAnswer statement;
    private final Map<String, Long> bearers;
    private final Set<String> accounts = new TreeSet<>(List.of(OPENING));
    private final List<String> lines = new ArrayList<>();

    private record Asserted(String account, long opening, long closing) {}

    private StatementJournal(StatementAnswer statement) {
        this.statement = statement;
        this.bearers = Stream.concat(
                        statement.members().stream().map(StatementAnswer.Member::account),
                        statement.rows().stream().flatMap(row -> Stream.concat(row.from().stream(), row.to().stream())))
                .distinct()
                .collect(Collectors.groupingBy(party -> segment(party.label()), Collectors.counting()));
    }

    public static String of(StatementAnswer statement) {
        return new StatementJournal(statement).text();
    }

    private String text() {
        List<Asserted> asserted = statement.scope() == Scope.CLUB
                ? statement.members().stream()
                        .map(member -> new Asserted(member(member.account()), member.opening(), member.closing()))
                        .toList()
                : List.of(new Asserted(
                        member(statement.account().orElseThrow()), statement.opening(), statement.closing()));
        begin(statement.since() + " Opening balances");
        asserted.forEach(each -> post(each.account(), amount(each.opening()) + " = " + amount(each.opening())));
        post(OPENING, amount(-statement.opening()));
        for (Row row : statement.rows()) {
            begin(row.date() + " "
                    + plain(StatementWords.sentence(statement, row)
                            .substring(row.date().length())) + "  ; id:" + StatementWords.rowId(row));
            post(account(row.to(), row), amount(row.amount()));
            post(account(row.from(), row), amount(-row.amount()));
        }
        begin(statement.until() + " Closing balances");
        asserted.forEach(each -> post(each.account(), amount(0) + " = " + amount(each.closing())));

        List<String> all = new ArrayList<>(List.of(
                "; " + plain(StatementWords.title(statement)),
                "",
                "decimal-mark .",
                "commodity 1000." + "0".repeat(statement.decimals()) + symbol(),
                ""));
        accounts.forEach(account -> all.add("account " + account));
        all.addAll(lines);
        all.addAll(List.of("", "; " + StatementWords.subject(statement), ""));
        return String.join("\n", all);
    }

    private void begin(String transaction) {
        lines.add("");
        lines.add(transaction);
    }

    private void post(String account, String amount) {
        accounts.add(account);
        lines.add("    " + account + "  " + amount);
    }

    private String account(Optional<Party> party, Row row) {
        if (party.isEmpty()) {
            return row.kind() == StatementAnswer.Kind.REWARD ? "network:rewards" : "network:stakes";
        }
        if (party.map(Party::address).equals(statement.treasury())) {
            return "club:" + Slug.of(row.kind())
                    + row.category().map(text -> ":" + segment(text)).orElse("");
        }
        if (party.get().ledger().isPresent()) {
            return statement
                    .account()
                    .filter(own -> own.address().equals(party.get().address()))
                    .map(this::member)
                    .orElse("ledgers:" + party.get().ledger().get());
        }
        return statement.scope() == Scope.ACCOUNT && !party.equals(statement.account())
                ? "others:" + name(party.get())
                : member(party.get());
    }

    /** The statement of the treasury knows only the sum of the members' balances. */
    private String member(Party party) {
        return statement.scope() == Scope.TREASURY ? MEMBERS : MEMBERS + ":" + name(party);
    }

    private String name(Party party) {
        String name = segment(party.label());
        return bearers.getOrDefault(name, 0L) > 1 ? name + ":" + party.address() : name;
    }

    private String amount(long units) {
        return statement.unit().number(units) + symbol();
    }

    private String symbol() {
        String symbol = statement.symbol();
        return symbol.isEmpty() ? "" : symbol.matches("[A-Za-z]+") ? " " + symbol : " \"" + symbol + "\"";
    }

    /** A journal has no escapes: a semicolon begins a comment, and two spaces end the name of an account. */
    private static String plain(String text) {
        return Printable.line(text).replace(';', '；').replaceAll("\\p{Z}+", " ").strip();
    }

    private static String segment(String text) {
        return plain(text).isEmpty() ? "_" : plain(text).replace(':', '：');
    }
}
