package org.kindling.cli.list;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.club.BankMatching.Share;
import org.kindling.peer.club.books.statement.format.JournalText;
import org.kindling.peer.club.books.statement.format.JournalText.Account;
import org.kindling.peer.club.books.statement.format.JournalText.AccountType;
import org.kindling.protocol.Unit;

/** What a bank's file has, and the journal of the club lacks in {@code assets:bank}. */
final class BankJournal {
    private static final Account INCOME = new Account("income:other", AccountType.REVENUE);
    private static final Account EXPENSES = new Account("expenses:other", AccountType.EXPENSE);
    private static final Account FEES = new Account("expenses:bank fees", AccountType.EXPENSE);
    private static final Account UNMATCHED = new Account("liabilities:unmatched", AccountType.LIABILITY);

    /**
     * What the ledger has of a transfer, with its sign.
     *
     * @param inBank how much of that the club's journal has in the bank account, and not as cash
     */
    record Booked(long units, long inBank) {}

    private BankJournal() {}

    /** @param open the lines that wait for an answer or a signature */
    static String of(BankFile file, Map<Integer, Booked> booked, List<Share> offsets, Set<Integer> open, Unit unit) {
        JournalText journal = JournalText.ofClub(unit);
        List<BankRow> rows = file.rows().stream()
                .filter(row -> row.transfer().isPresent())
                .sorted(Comparator.comparing(row -> row.transfer().orElseThrow().date()))
                .toList();
        if (file.opening().isPresent() && !rows.isEmpty()) {
            journal.begin(
                    rows.get(0).transfer().orElseThrow().date().minusDays(1).toString(),
                    "Opening balance of the bank",
                    "");
            journal.assign(JournalText.BANK, file.opening().get());
            journal.post(JournalText.OPENING, "");
        }
        for (BankRow row : rows) {
            BankRow.Transfer transfer = row.transfer().orElseThrow();
            Booked known = booked.get(row.line());
            Map<Account, Long> postings = new LinkedHashMap<>(Map.of(JournalText.BANK, transfer.change()));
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
        return journal.text("Rows of the bank that the club's journal lacks", closing(file, unit));
    }

    static String closing(BankFile file, Unit unit) {
        return "together with the club's journal, " + JournalText.BANK.name()
                + file.closing()
                        .map(units -> " ends at " + unit.text(units))
                        .orElse(" changes by "
                                + unit.text(file.transfers()
                                        .mapToLong(BankRow.Transfer::change)
                                        .sum()) + "; the file has no balances to check that");
    }
}
