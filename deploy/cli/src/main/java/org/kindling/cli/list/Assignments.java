package org.kindling.cli.list;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Club;
import org.kindling.club.BankAnswer;
import org.kindling.club.BankMatching;
import org.kindling.protocol.Printable;
import org.kindling.protocol.ledger.Address;

/** Finds the member of each transfer: by {@code --assign}, or else by its name. */
final class Assignments {
    private static final String LINE = "[1-9]\\d{0,5}";
    private static final int NAMED_MAX = 4;
    private static final int KIND_CHARACTERS_MAX = 200;

    private final Map<String, Address> assigned = new LinkedHashMap<>();
    private final Payers payers;
    private final String prefix;
    private Payouts payouts = new Payouts(List.of(), List.of(), row -> Stream.empty());
    private Map<Integer, BankFile.Doubt> doubts = Map.of();
    private boolean isStrict;

    /** @param question why there is no member, if the row may have one; otherwise empty text */
    record Assignment(Optional<Address> member, String question) {
        static Assignment asking(String question) {
            return new Assignment(Optional.empty(), question);
        }
    }

    /** @param prefix of addresses */
    Assignments(Payers payers, String prefix) {
        this.payers = payers;
        this.prefix = prefix;
    }

    /**
     * Notes what may speak against the credits of a file. Call it after {@link #add}.
     *
     * @param stored by earlier imports
     * @param isStrict false for a script of a34d8bc
     */
    void noteDoubts(BankFile file, List<BankAnswer> stored, boolean isStrict) {
        this.doubts = file.doubts();
        this.isStrict = isStrict;
        this.payouts = new Payouts(file.rows(), stored, this::candidates);
    }

    /** See {@link Payouts#notes}. */
    Map<Integer, List<BankAnswer>> payoutNotes() {
        return payouts.notes();
    }

    /** The line of the club's payment that this row may give back. */
    Optional<Integer> payoutOf(BankRow row) {
        return payouts.equalTo(row);
    }

    /** The addresses of all members that a row may concern, by any of its cells and the rows below it. */
    Stream<String> candidates(BankRow row) {
        BankRow.Texts texts = row.texts();
        String cells = isStrict ? texts.rest() : String.join(" ", texts.others().values());
        Stream<Payers.Found> found = Stream.concat(
                Stream.of(payers.find(texts.party(), texts.text())),
                Stream.concat(Stream.of(texts.text(), cells), texts.details().stream())
                        .map(text -> payers.find("", text)));
        return Stream.concat(
                        assigned.entrySet().stream()
                                .filter(each -> isMeant(each.getKey(), row))
                                .map(each -> each.getValue().text(prefix)),
                        found.flatMap(each -> each.members().stream()).map(Payers.Member::address))
                .distinct();
    }

    /** @param text a value of {@code --assign} */
    void add(String text, BankFile file, Club club, Printer printer) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw new CommandFailed(ExitCode.USAGE, "--assign is '" + text + "'; write it as in 7=Anna");
        }
        String rows = parts[0].strip();
        Address member = club.words().accounts().recipient(parts[1].strip());
        if (member.equals(Address.of(club.treasury().key()))) {
            throw new CommandFailed(ExitCode.USAGE, "--assign is '" + text + "', but the treasury gets no deposit");
        }
        if (file.rows().stream().noneMatch(row -> row.transfer().isPresent() && isMeant(rows, row))) {
            String cause = "--assign '" + text + "' fits no transfer";
            if (rows.matches(LINE)) {
                throw new CommandFailed(ExitCode.USAGE, cause + "; nothing was changed");
            }
            printer.message("warning: " + cause);
        }
        assigned.put(rows, member);
    }

    private boolean hasLine(int line) {
        return assigned.containsKey(Integer.toString(line));
    }

    boolean has(BankRow row) {
        return assigned.keySet().stream().anyMatch(rows -> isMeant(rows, row));
    }

    /** For a row without a transfer. */
    boolean concernsMember(BankRow row) {
        return has(row)
                || !payers.meant(row.texts().party(), row.texts().text()).isEmpty();
    }

    BankMatching.Party party(BankRow row, Assignment chosen) {
        Assignment named =
                assigned.isEmpty() ? chosen : byName(row, row.transfer().orElseThrow());
        return new BankMatching.Party(chosen.member(), named.member(), hasLine(row.line()));
    }

    private static boolean isMeant(String rows, BankRow row) {
        return rows.matches(LINE) ? Integer.parseInt(rows) == row.line() : Payers.contains(row.subject(), rows);
    }

    Assignment of(BankRow row) {
        List<Address> chosen = Optional.ofNullable(assigned.get(Integer.toString(row.line())))
                .map(List::of)
                .orElseGet(() -> assigned.entrySet().stream()
                        .filter(each -> isMeant(each.getKey(), row))
                        .map(Map.Entry::getValue)
                        .distinct()
                        .toList());
        if (chosen.isEmpty() || (row.mayNameHolder() && !hasLine(row.line()))) {
            Assignment named = byName(row, row.transfer().orElseThrow());
            // An answer for the line settles all doubts, so each question tells them.
            return named.question().isEmpty()
                    ? named
                    : Optional.ofNullable(doubts.get(row.line()))
                            .filter(ofFile -> row.transfer().orElseThrow().units() > 0
                                    && !named.question().contains(ofFile.text()))
                            .map(ofFile -> Assignment.asking(named.question() + "; but first: " + ofFile.text()))
                            .orElse(named);
        }
        // Words tell whose money it is, and not that it is new.
        Optional<String> doubt = doubt(row, "MEMBER").filter(any -> !hasLine(row.line()));
        if (doubt.isPresent()) {
            return Assignment.asking(doubt.get());
        }
        return chosen.size() == 1
                ? new Assignment(Optional.of(chosen.get(0)), "")
                : Assignment.asking("--assign gives it to several members");
    }

    private Assignment byName(BankRow row, BankRow.Transfer transfer) {
        String party = row.texts().party();
        // What the club pays a stranger may name a member, and is no refund.
        boolean isPayment = transfer.units() <= 0 && !transfer.isReturn();
        Payers.Found found = payers.find(
                party, isPayment && !party.isEmpty() ? "" : row.texts().text());
        if (isPayment && !(found.isSure() && !found.members().get(0).address().isEmpty())) {
            return Assignment.asking("");
        }
        for (Map.Entry<Integer, String> other : isPayment
                ? Set.<Map.Entry<Integer, String>>of()
                : row.texts().others().entrySet()) {
            for (Payers.Member member : payers.meant("", other.getValue())) {
                if (!found.isSure() || !found.members().contains(member)) {
                    return Assignment.asking("column " + other.getKey() + " names " + member.name()
                            + "; if that is the payer, add --column "
                            + (Payers.isGuess(member, other.getValue(), "") ? "reference=" : "payer=")
                            + other.getKey() + "; or decide with --assign " + row.line() + "=MEMBER or --ignore "
                            + row.line());
                }
            }
        }
        if (found.members().isEmpty() && !isPayment) {
            // The parts of a name may have a column each.
            found = new Payers.Found(
                    payers.meant("", String.join(" ", row.texts().others().values())), false);
        }
        if (found.members().isEmpty() && !isPayment && isStrict) {
            found = new Payers.Found(payers.find("", row.texts().rest()).members(), false);
        }
        List<Payers.Member> below = row.texts().details().stream()
                .filter(any -> !isPayment)
                .flatMap(detail -> payers.find("", detail).members().stream())
                .distinct()
                .toList();
        if (!found.members().containsAll(below) || below.size() > 1) {
            return Assignment.asking("the rows below it name "
                    + below.stream().limit(NAMED_MAX).map(Payers.Member::name).collect(Collectors.joining(", "))
                    + "; if it is a batch, import CAMT.053, or book its parts by hand and add --same " + row.line()
                    + "=ID+ID; if all of it is one member's, --assign it");
        }
        return byFound(row, transfer, found);
    }

    private Assignment byFound(BankRow row, BankRow.Transfer transfer, Payers.Found found) {
        String party = row.texts().party();
        if (found.members().size() != 1) {
            return Assignment.asking(
                    found.members().isEmpty()
                            ? (transfer.units() < 0 ? "a return that names no member" : "")
                            : found.members().stream()
                                    .limit(NAMED_MAX)
                                    .map(Payers.Member::name)
                                    .collect(Collectors.joining(
                                            " or ", "", found.members().size() > NAMED_MAX ? " or another?" : "?")));
        }
        Payers.Member member = found.members().get(0);
        if (member.address().isEmpty()) {
            return Assignment.asking(
                    member.name() + " is invited, and has no account yet; repeat the command after the join");
        }
        if (!member.isPresent() && (transfer.units() > 0 || !found.isSure())) {
            return Assignment.asking(member.name() + " is no longer a member; its address: " + member.address());
        }
        Optional<String> doubt = doubt(row, member.name());
        if (doubt.isPresent()) {
            return Assignment.asking(doubt.get());
        }
        boolean mayBeHolder = row.mayNameHolder();
        if (!found.isSure() || mayBeHolder) {
            // The words of a payer that does not name the member may stand in the rows of others.
            boolean hasWords = !mayBeHolder
                    && !payers.find(party, row.texts().text()).members().isEmpty()
                    && !party.contains("=")
                    && party.codePoints().anyMatch(Character::isLetter);
            return Assignment.asking(member.name()
                    + "? If so, add --assign "
                    + ShellWord.of((hasWords ? party : Integer.toString(row.line())) + "=" + member.name()));
        }
        return new Assignment(Optional.of(LedgerArguments.parse(prefix, member.address())), "");
    }

    /** The question about a credit that may bring no new money. */
    private Optional<String> doubt(BankRow row, String member) {
        BankRow.Transfer transfer = row.transfer().orElseThrow();
        if (transfer.units() <= 0) {
            return Optional.empty();
        }
        String assign = "--assign " + ShellWord.of(row.line() + "=" + member);
        String remedy = "; if it is a deposit, or the member has booked that payment as a withdrawal, add " + assign
                + "; otherwise --ignore " + row.line() + ", and book no withdrawal for it";
        if (transfer.isReturn()) {
            return Optional.of("a payment has come back" + remedy);
        }
        Optional<Integer> paid = payouts.equalTo(row);
        if (paid.isPresent() && row.texts().unknownKind().isEmpty()) {
            return Optional.of("the club's payment in line " + paid.get() + " may have come back" + remedy);
        }
        Optional<LocalDate> paidBefore = payouts.earlierDay(row);
        if (paidBefore.isPresent() && row.texts().unknownKind().isEmpty()) {
            return Optional.of("the club's payment of " + paidBefore.get() + " may have come back" + remedy);
        }
        BankFile.Doubt ofFile = doubts.get(row.line());
        if (ofFile != null && (isStrict || ofFile.stopsScripts())) {
            return Optional.of(ofFile.text() + "; if this row has brought money of its own, add " + assign);
        }
        return row.texts()
                .unknownKind()
                .map(kind ->
                        "a provider also credits money that it has held back; if this is a new payment, add " + assign
                                + ", or for all rows of its kind --payment-kind "
                                + (kind.isEmpty()
                                        ? "with the text of the cell that names it"
                                        : ShellWord.of(Printable.of(kind, KIND_CHARACTERS_MAX)))
                                + "; if not, --ignore " + row.line());
    }
}
