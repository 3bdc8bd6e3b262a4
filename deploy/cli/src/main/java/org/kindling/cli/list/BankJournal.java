package org.kindling.cli.list;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.kindling.api.books.StatementAnswer.Kind;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.club.BankDate;
import org.kindling.club.BankEntry;
import org.kindling.club.BankMatching.Share;
import org.kindling.peer.club.books.statement.format.JournalText;
import org.kindling.peer.club.books.statement.format.JournalText.Account;
import org.kindling.peer.club.books.statement.format.JournalText.AccountType;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.Hash;

/** What a bank's file has, and the journal of the club lacks in {@code assets:bank}. */
final class BankJournal {
    private static final Account INCOME = new Account("income:other", AccountType.REVENUE);
    private static final Account EXPENSES = new Account("expenses:other", AccountType.EXPENSE);
    private static final Account FEES = new Account("expenses:bank fees", AccountType.EXPENSE);
    private static final Account UNMATCHED = new Account("liabilities:unmatched", AccountType.LIABILITY);
    private static final int BYTES_MAX = 16 << 20;
    private static final String REMEDIES = """
            if this fails:
                ; include the club's journals, then those of further accounts, then the main account's, each oldest first;
                ; write the club's and the bank's journals again if a row was booked since;
                ; write those of a further account with --bank-account NAME;
                ; use exports of whole days, with balances, and without gap or overlap;
                ; include all since the club's journal begins, or begin that later with --since""";

    /**
     * What the ledger has of a transfer, with its sign.
     *
     * @param inBank how much of that the club's journal has in the bank account, and not as cash
     */
    record Booked(long units, long inBank, List<Share> shares) {}

    private BankJournal() {}

    /** @param open the lines that wait for an answer or a signature */
    static String of(
            BankFile file,
            String account,
            Map<Integer, Booked> booked,
            List<Share> offsets,
            Set<Integer> open,
            Unit unit) {
        Account bank = bank(account);
        JournalText journal = JournalText.ofClub(unit);
        List<BankRow> rows = file.rows().stream()
                .filter(row -> row.transfer().isPresent())
                .sorted(Comparator.comparing(row -> row.transfer().orElseThrow().date()))
                .toList();
        List<LocalDate> days =
                file.transfers().map(BankRow.Transfer::date).sorted().toList();
        boolean hasBalances = !days.isEmpty() && file.opening().isPresent();
        if (hasBalances) {
            open(journal, account, days.get(0).toString(), file.opening().orElseThrow());
        }
        for (BankRow row : rows) {
            BankRow.Transfer transfer = row.transfer().orElseThrow();
            Booked known = booked.get(row.line());
            Map<Account, Long> postings = new LinkedHashMap<>(Map.of(bank, transfer.change()));
            Account other = open.contains(row.line()) ? UNMATCHED : transfer.change() > 0 ? INCOME : EXPENSES;
            long units = known != null ? known.units() : row.cause().isEmpty() ? transfer.units() : transfer.change();
            long inBank = known == null ? 0 : known.inBank();
            postings.merge(JournalText.BANK, -inBank, Long::sum);
            postings.put(known == null ? other : JournalText.CASH, inBank - units);
            postings.put(FEES, units - transfer.change());
            postings.values().removeIf(amount -> amount == 0);
            if (!postings.isEmpty()) {
                // After a code, no text of the bank is taken for a status or a code.
                journal.begin(transfer.date().toString(), "(" + row.line() + ") " + row.subject(), "");
                postings.forEach(journal::post);
            }
            if (known != null) {
                known.shares().stream().filter(Share::isInBank).forEach(share -> move(journal, share, transfer.date()));
            }
        }
        for (Share share : offsets) {
            long units = Long.signum(share.entry().units()) * share.units();
            journal.begin(
                    share.entry().bankDate().orElseThrow().day().toString(),
                    "Booking " + share.entry().name() + " was corrected by hand",
                    "");
            journal.post(JournalText.BANK, -units);
            journal.post(JournalText.CASH, units);
        }
        if (hasBalances) {
            close(journal, account, days.getLast().toString(), file.closing().orElseThrow());
        }
        return withChecksum(
                journal.text("Rows of the bank that the club's journal lacks", closing(file, account, unit)));
    }

    /** Whether the file differs from what {@link #of} gave. */
    static boolean isEdited(Path file) throws IOException {
        String text = Files.size(file) > BYTES_MAX ? "" : new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return !text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)));
    }

    private static String withChecksum(String text) {
        return "; checksum "
                + Hash.sha256(text.getBytes(StandardCharsets.UTF_8)).hex() + "\n" + text;
    }

    /** A booking from another format may have a day beyond a closing balance. */
    private static void move(JournalText journal, Share share, LocalDate day) {
        long units = Long.signum(share.entry().units()) * share.units();
        String original = share.entry().purpose().reference().replace(BankEntry.REBOOKED, "");
        Optional<BankDate> booked = share.entry().bankDate().or(() -> BankDate.of(Kind.DEPOSIT, original));
        booked.filter(date -> !date.day().equals(day)).ifPresent(date -> {
            journal.begin(day.toString(), "Booking " + share.entry().name() + " has another date", "");
            journal.post(JournalText.BANK, units);
            journal.post(JournalText.BANK, journal.amount(-units) + "  ; date:" + date.day());
        });
    }

    /**
     * Adds the opening balance, unless the journal before has carried it forward; fails if that has carried another.
     *
     * <p>Rationale: an assignment to the bank account would move all earlier errors into the equity.
     */
    private static void open(JournalText journal, String account, String day, long units) {
        if (units != 0) {
            journal.begin(day, "Opening balance of the bank", "");
            journal.assign(carried(account, ":" + units), -units);
            journal.post(bank(account), "");
        }
        journal.begin(day, "This export is the first, or continues the one before", REMEDIES);
        journal.assign(carried(account, ":" + units), 0);
        journal.assign(carried(account, ""), 0);
        journal.post(carried(account, ""), journal.amount(0) + " =* " + journal.amount(0));
        journal.post(JournalText.OPENING, "");
    }

    private static void close(JournalText journal, String account, String day, long units) {
        journal.begin(day, "Closing balance of the bank", REMEDIES);
        journal.post(bank(account), journal.amount(0) + " = " + journal.amount(units));
        // An empty account must leave a trace, too.
        journal.post(carried(account, ":" + units), units == 0 ? -1 : -units);
        journal.post(carried(account, ""), units == 0 ? 1 : units);
    }

    private static Account carried(String account, String suffix) {
        return new Account(
                "equity:carried" + (account.isEmpty() ? "" : " " + JournalText.segment(account)) + suffix,
                AccountType.EQUITY);
    }

    private static Account bank(String name) {
        return new Account(
                JournalText.BANK.name() + (name.isEmpty() ? "" : ":" + JournalText.segment(name)), AccountType.ASSET);
    }

    static String closing(BankFile file, String account, Unit unit) {
        return "together with the club's journal, " + bank(account).name()
                + file.closing()
                        .map(units -> " ends at " + unit.text(units))
                        .orElse(" changes by "
                                + unit.text(file.transfers()
                                        .mapToLong(BankRow.Transfer::change)
                                        .sum()) + "; the file has no balances to check that");
    }
}
