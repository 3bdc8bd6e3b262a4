package org.kindling.peer.club.books.statement.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.kindling.protocol.Printable;
import org.kindling.protocol.Unit;

/** Writes a journal for hledger, and declares its accounts and its commodity as {@code check --strict} demands. */
public final class JournalText {
    public static final Account BANK = new Account("assets:bank", AccountType.ASSET);
    public static final Account CASH = new Account("assets:cash", AccountType.ASSET);
    public static final Account OPENING = new Account("equity:opening", AccountType.EQUITY);

    private final Unit unit;
    private final boolean isTyped;
    private final Map<String, AccountType> accounts = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();

    /** Decides in which report hledger shows an account. */
    public enum AccountType {
        ASSET('A'),
        LIABILITY('L'),
        EQUITY('E'),
        REVENUE('R'),
        EXPENSE('X');

        private final char code;

        AccountType(char code) {
            this.code = code;
        }
    }

    public record Account(String name, AccountType type) {}

    /** @param isTyped false for the form of a34d8bc */
    JournalText(Unit unit, boolean isTyped) {
        this.unit = unit;
        this.isTyped = isTyped;
    }

    /** A journal of a club, which can be read together with its others. */
    public static JournalText ofClub(Unit unit) {
        JournalText journal = new JournalText(unit, /* isTyped= */ true);
        journal.declare(AccountType.ASSET, "assets");
        journal.declare(AccountType.LIABILITY, "liabilities", "members", "ledgers", "network:stakes");
        journal.declare(AccountType.EQUITY, "equity", "club:correction", "network:rewards");
        journal.declare(AccountType.REVENUE, "income", "club:dues", "club:payment", "club:fee", "club:reward");
        journal.declare(AccountType.EXPENSE, "expenses", "club:expense", "club:write-off", "club:outgoing");
        return journal;
    }

    /** Rationale: of several files, hledger 1.25 keeps the accounts that one of them declares for a type. */
    void declare(AccountType type, String... parents) {
        Stream.of(parents).forEach(parent -> accounts.put(parent, type));
    }

    /** Begins a transaction; the comment may be empty. */
    public void begin(String date, String description, String comment) {
        lines.add("");
        // A bar would end the payee.
        lines.add(date + " " + plain(isTyped ? description.replace('|', '｜') : description)
                + (comment.isEmpty() ? "" : "  ; " + comment));
    }

    /** @param amount empty text for what balances the transaction */
    public void post(Account account, String amount) {
        accounts.put(account.name(), account.type());
        lines.add(("    " + account.name() + "  " + amount).stripTrailing());
    }

    public void post(Account account, long units) {
        post(account, amount(units));
    }

    /** Sets a balance. Rationale: after the journal of the period before, this adds nothing. */
    public void assign(Account account, long units) {
        post(account, "= " + amount(units));
    }

    public String amount(long units) {
        return unit.number(units) + symbol();
    }

    /** The whole file, between two comments. */
    public String text(String title, String end) {
        List<String> all = new ArrayList<>(List.of(
                "; " + plain(title),
                "",
                "decimal-mark .",
                "commodity 1000." + "0".repeat(unit.decimals()) + symbol(),
                ""));
        accounts.forEach((name, type) -> all.add("account " + name + (isTyped ? "  ; type: " + type.code : "")));
        all.addAll(lines);
        all.addAll(List.of("", "; " + end, ""));
        return String.join("\n", all);
    }

    private String symbol() {
        String symbol = unit.symbol();
        return symbol.isEmpty() ? "" : symbol.matches("[A-Za-z]+") ? " " + symbol : " \"" + symbol + "\"";
    }

    /** A journal has no escapes: a semicolon begins a comment, and two spaces end the name of an account. */
    private static String plain(String text) {
        return Printable.line(text).replace(';', '；').replaceAll("\\p{Z}+", " ").strip();
    }

    /** A part of the name of an account. */
    public static String segment(String text) {
        return plain(text).isEmpty() ? "_" : plain(text).replace(':', '：');
    }
}
