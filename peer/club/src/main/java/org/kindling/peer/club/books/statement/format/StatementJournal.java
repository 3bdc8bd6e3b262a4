package org.kindling.peer.club.books.statement.format;

import static org.kindling.peer.club.books.statement.format.JournalText.segment;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.api.books.StatementAnswer.Party;
import org.kindling.api.books.StatementAnswer.Row;
import org.kindling.api.books.StatementAnswer.Scope;
import org.kindling.peer.club.books.statement.format.JournalText.Account;
import org.kindling.peer.club.books.statement.format.JournalText.AccountType;
import org.kindling.protocol.Slug;

/**
 * A statement as a journal for hledger. The accounts below {@code members} have the balances of the ledger: as
 * liabilities in the books of a club, and otherwise as assets. Those below {@code club} and {@code assets} are the
 * treasury's side, and those below {@code ledgers} the partnerships.
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public final class StatementJournal {
    private static final String MEMBERS = "members";

    /** Has what a fork books for an earlier day, until the member's account takes it. */
    private static final Account BEFORE_FORK = new Account("liabilities:before fork", AccountType.LIABILITY);

    private final StatementAnswer statement;
    private final boolean isTyped;
    private final Optional<ClubAccounts> club;
    private final int sign;
    private final Map<String, Long> bearers;
    private final JournalText journal;
    private final Map<Account, Long> balances = new LinkedHashMap<>();
    private final Map<Account, Long> closing = new LinkedHashMap<>();

    private StatementJournal(StatementAnswer statement, boolean isTyped) {
        this.statement = statement;
        this.isTyped = isTyped;
        this.club = statement
                .summary()
                .filter(any -> isTyped)
                .map(summary -> new ClubAccounts(
                        statement.treasury().orElseThrow(), summary.ledgers(), statement.rows()::stream));
        this.sign = club.isPresent() ? -1 : 1;
        this.journal =
                club.isPresent() ? JournalText.ofClub(statement.unit()) : new JournalText(statement.unit(), isTyped);
        if (isTyped && club.isEmpty()) {
            journal.declare(AccountType.ASSET, MEMBERS, "network:stakes");
            journal.declare(
                    AccountType.EXPENSE,
                    "others",
                    "ledgers",
                    "club:dues",
                    "club:payment",
                    "club:fee",
                    "club:expense",
                    "club:write-off");
        }
        this.bearers = Stream.concat(
                        statement.members().stream().map(StatementAnswer.Member::account),
                        statement.rows().stream().flatMap(row -> Stream.concat(row.from().stream(), row.to().stream())))
                .distinct()
                .collect(Collectors.groupingBy(party -> segment(party.label()), Collectors.counting()));
    }

    /** An earlier peer sends too little for the books of a club, which then are {@link #untyped}. */
    public static String of(StatementAnswer statement) {
        return new StatementJournal(
                        statement,
                        statement.summary().isPresent()
                                || statement.treasury().isEmpty()
                                || statement.scope() == Scope.ACCOUNT)
                .text();
    }

    /** As a34d8bc wrote it: without types of accounts, and with the signs of the ledger. */
    public static String untyped(StatementAnswer statement) {
        return new StatementJournal(statement, /* isTyped= */ false).text();
    }

    private String text() {
        open();
        for (Row row : statement.rows()) {
            if (club.filter(own -> own.concerns(row) && own.place(row).group() == ClubAccounts.Group.NONE)
                    .isEmpty()) {
                journal.begin(
                        row.date(),
                        StatementWords.sentence(statement, row)
                                .substring(row.date().length()),
                        (isTyped && ClubAccounts.isLate(row) ? "the year of the bank's date was closed, " : "") + "id:"
                                + StatementWords.rowId(row));
                post(account(row.to(), row), sign * row.amount(), row.date());
                post(account(row.from(), row), -sign * row.amount(), row.date());
            }
        }
        String end = sinceFork(lastDay());
        ledgers().map(other -> ledger(other.account())).distinct().forEach(other -> {
            long settled = closing.getOrDefault(other, 0L) - balances.getOrDefault(other, 0L);
            if (settled != 0) {
                journal.begin(end, ClubAccounts.SETTLED + " outside the partnership", "");
                post(other, settled, end);
                post(JournalText.CASH, -settled, end);
            }
        });
        journal.begin(end, "Closing balances", "");
        closing.forEach((account, units) -> journal.post(account, journal.amount(0) + " = " + journal.amount(units)));
        return journal.text(StatementWords.title(statement), StatementWords.subject(statement));
    }

    /** A provisional journal asserts nothing about later days, on which a fork may go on. */
    private String lastDay() {
        return statement
                .asOf()
                .filter(any -> isTyped)
                .map(time ->
                        LocalDate.ofInstant(time, ZoneId.of(statement.zone())).toString())
                .map(day -> statement.rows().stream()
                        .map(Row::date)
                        .reduce(later(day, statement.since()), StatementJournal::later))
                .orElse(statement.until());
    }

    /** Up to a fork, the journal of the old network asserts the balances. */
    private String sinceFork(String date) {
        return isTyped ? later(date, statement.forkDate().orElse(date)) : date;
    }

    private static String later(String one, String other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    private void open() {
        statement.members().forEach(each -> carry(member(each.account()), each.opening(), each.closing()));
        statement.account().ifPresent(own -> carry(member(own), statement.opening(), statement.closing()));
        ledgers().forEach(other -> carry(ledger(other.account()), other.opening(), other.closing()));
        journal.begin(sinceFork(statement.since()), "Opening balances", "");
        if (isTyped) {
            balances.forEach(journal::assign);
            journal.post(JournalText.OPENING, "");
        } else {
            balances.forEach(
                    (account, units) -> journal.post(account, journal.amount(units) + " = " + journal.amount(units)));
            journal.post(JournalText.OPENING, -statement.opening());
        }
    }

    /** The statement of the treasury lacks its own payments to them. */
    private Stream<StatementAnswer.Ledger> ledgers() {
        return statement.summary().filter(any -> isTyped && statement.scope() == Scope.CLUB).stream()
                .flatMap(summary -> summary.ledgers().stream());
    }

    private void carry(Account account, long before, long after) {
        balances.merge(account, sign * before, Long::sum);
        closing.merge(account, sign * after, Long::sum);
    }

    private void post(Account account, long units, String date) {
        balances.merge(account, units, Long::sum);
        String counted = closing.containsKey(account) ? sinceFork(date) : date;
        journal.post(account, journal.amount(units) + (counted.equals(date) ? "" : "  ; date:" + counted));
        if (club.isPresent() && !counted.equals(date)) {
            journal.post(BEFORE_FORK, units);
            journal.post(BEFORE_FORK, journal.amount(-units) + "  ; date:" + counted);
        }
    }

    private Account account(Optional<Party> party, Row row) {
        if (party.isEmpty()) {
            return row.kind() == Kind.REWARD
                    ? new Account("network:rewards", club.isPresent() ? AccountType.EQUITY : AccountType.REVENUE)
                    : new Account("network:stakes", held());
        }
        if (party.map(Party::address).equals(statement.treasury())) {
            boolean isMoney =
                    List.of(Kind.DEPOSIT, Kind.WITHDRAWAL, Kind.CORRECTION).contains(row.kind());
            return club.map(own -> ofTreasury(own.place(row)))
                    .orElseGet(() -> ofKind(
                            "club:", row.kind(), row.category(), isMoney ? AccountType.EQUITY : AccountType.EXPENSE));
        }
        if (party.get().ledger().isPresent()) {
            return statement
                    .account()
                    .filter(own -> own.address().equals(party.get().address()))
                    .map(this::member)
                    .orElse(ledger(party.get()));
        }
        return statement.scope() == Scope.ACCOUNT && !party.equals(statement.account())
                ? new Account("others:" + name(party.get()), AccountType.EXPENSE)
                : member(party.get());
    }

    private static Account ofTreasury(ClubAccounts.Place place) {
        boolean isOneWay = place.kind() == Kind.EXPENSE || place.kind() == Kind.WRITE_OFF;
        return switch (place.group()) {
            case BANK -> JournalText.BANK;
            case CASH -> JournalText.CASH;
            case INCOME -> ofKind("club:", place.kind(), place.category(), AccountType.REVENUE);
            case EXPENSE ->
                ofKind(isOneWay ? "club:" : "club:outgoing:", place.kind(), place.category(), AccountType.EXPENSE);
            case UNKNOWN, NONE -> ofKind("club:", place.kind(), place.category(), AccountType.EQUITY);
        };
    }

    private static Account ofKind(String prefix, Kind kind, Optional<String> category, AccountType type) {
        return new Account(
                prefix
                        + Slug.of(kind)
                        + category.map(text -> ":" + segment(text)).orElse(""),
                type);
    }

    private Account ledger(Party party) {
        return new Account(
                "ledgers:" + party.ledger().orElseThrow(),
                club.isPresent() ? AccountType.LIABILITY : AccountType.EXPENSE);
    }

    /** The statement of the treasury knows only the sum of the members' balances. */
    private Account member(Party party) {
        return new Account(statement.scope() == Scope.TREASURY ? MEMBERS : MEMBERS + ":" + name(party), held());
    }

    private AccountType held() {
        return club.isPresent() ? AccountType.LIABILITY : AccountType.ASSET;
    }

    private String name(Party party) {
        String name = segment(party.label());
        return bearers.getOrDefault(name, 0L) > 1 ? name + ":" + party.address() : name;
    }
}
