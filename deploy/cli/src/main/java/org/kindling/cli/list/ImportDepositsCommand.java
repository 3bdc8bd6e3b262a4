package org.kindling.cli.list;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.member.Roster;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.cli.wallet.file.WalletRestoreCommand;
import org.kindling.club.BankMatching;
import org.kindling.files.Draft;
import org.kindling.protocol.Unit;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling import deposits}. */
@Command(
        name = "deposits",
        description = {
            "Book the money that members have sent to the club's bank account, after a preview.",
            "Each incoming row of the bank's file becomes a deposit from the treasury to the member whose name or"
                    + " address it contains. A row is booked once, also if a later export contains it again."
                    + " A returned debit is reversed. If a row is left out that may concern a member, the exit code is 1."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling import deposits bank.csv club/founder.wallet --data me",
            "  kindling import deposits bank.csv club/founder.wallet --assign 7=Anna --skip 9 --yes --data me"
        })
final class ImportDepositsCommand implements Runnable {

    @Mixin
    private ListOption list;

    @Parameters(
            index = "1",
            paramLabel = "WALLET",
            description = "Wallet that signs for the treasury; - asks for the 24 words of a phone, and stores nothing.")
    private Path wallet;

    @Option(
            names = "--assign",
            paramLabel = "LINE|WORDS=MEMBER",
            description = "Member for the row in this line, or for all rows that contain these words, by name or"
                    + " address; repeatable.")
    private List<String> assignments = new ArrayList<>();

    @Option(
            names = "--same",
            paramLabel = "LINE",
            split = ",",
            converter = Count.FromOne.class,
            description = "Lines that are the earlier bookings which the preview offers, such as 4,9.")
    private Set<Integer> same = new HashSet<>();

    @Option(
            names = "--new",
            paramLabel = "LINE",
            split = ",",
            converter = Count.FromOne.class,
            description = "Lines that are none of the earlier bookings, although the preview offers one.")
    private Set<Integer> distinct = new HashSet<>();

    @Option(
            names = "--imported",
            paramLabel = "LINE",
            split = ",",
            converter = Count.FromOne.class,
            description = "Lines that an import has booked or reversed before a fork, if the preview asks that.")
    private Set<Integer> imported = new HashSet<>();

    @Option(
            names = "--incoming",
            paramLabel = "WORD",
            description = "What the column of directions says of money that has arrived; repeatable.")
    private List<String> incoming = new ArrayList<>();

    @Option(
            names = "--outgoing",
            paramLabel = "WORD",
            description = "What the column of directions says of money that was paid out; repeatable.")
    private List<String> outgoing = new ArrayList<>();

    @Option(
            names = "--journal",
            paramLabel = "FILE",
            description = "Write the rows that concern no member as a journal for hledger, which completes that of"
                    + " 'kindling statement'.")
    private @Nullable Path journal;

    @Mixin
    private OverwriteOption overwrite;

    @Option(
            names = "--currency",
            paramLabel = "CODE",
            description = "Currency of the rows to book, such as EUR (default: the unit of the network).")
    private @Nullable String currency;

    @Option(
            names = "--category",
            paramLabel = "TEXT",
            converter = LedgerText.class,
            description = PurposeOption.CATEGORY)
    private String category = "";

    @Mixin
    private DateOrderOption dates;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Optional.ofNullable(journal).ifPresent(overwrite::requireWritable);
        Function<BankFile.Terms, BankFile> reader = list.open(BankFile.LAYOUT, BankFile::open);
        Club club = dispatch.club("an import of deposits");
        BankFile file = list.understood(() -> reader.apply(terms(club.words().unit())));
        list.requireSkipped(file.rows().stream().map(BankRow::line).collect(Collectors.toSet()));
        file.notes().forEach(dispatch.printer()::message);
        Actor actor = treasurer(club);
        List<BankList.Entry> entries = BankList.read(
                file, PurposeOption.of(Purpose.Kind.DEPOSIT, category, "").category());
        Assignments members = new Assignments(
                Payers.of(club, Roster.of(dispatch.peer(), dispatch.printer()).invitedNames()),
                club.words().prefix());
        assignments.forEach(text -> members.add(text, file, club, dispatch.printer()));
        Reconciliation ledger = reconciled(entries, members, new Reconciliation(dispatch, club, actor));
        BookingImport bookings = new BookingImport(list, dispatch, club, actor);
        List<BookingRow> rows = bookings.planned(
                entries.stream().map(entry -> ledger.explained(entry.row())).toList());
        bookings.run(rows, advice(rows, ledger, club), ledger::reverse).ifPresent(after -> {
            if (journal != null) {
                write(journal, file, ledger, after, club.words().unit());
            }
            List<BookingRow> open = after.stream().filter(ledger::isOpen).toList();
            if (!open.isEmpty()) {
                throw new CommandFailed(
                                ExitCode.FAILED,
                                "left out, although a member may be meant: " + BookingRow.lines(open)
                                        + "; do what the note of each row says, or add --skip; a repetition books nothing twice")
                        .because("rows-left-out");
            }
        });
    }

    private BankFile.Terms terms(Unit unit) {
        String code = currency == null ? unit.symbol() : currency;
        if (BankFile.isCurrency(code)
                && BankFile.isCurrency(unit.symbol())
                && !AmountColumn.isSameCurrency(code, unit.symbol())) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--currency is " + code + ", but the network counts in " + unit.symbol()
                            + "; book what that money is worth with 'kindling treasury deposit'");
        }
        Map<String, Boolean> directions = new HashMap<>();
        incoming.forEach(word -> directions.put(word, true));
        outgoing.forEach(word -> directions.put(word, false));
        return new BankFile.Terms(unit, code, dates.order(), directions);
    }

    private Actor treasurer(Club club) {
        boolean isTyped = wallet.toString().equals("-") && !Files.exists(wallet);
        KeyPair key = isTyped ? WalletRestoreCommand.typedOrPiped().key() : passphrase.readAny(wallet);
        if (!club.signsFor(key.publicKey(), club.treasury().key())) {
            dispatch.printer()
                    .message("the treasury's signers: "
                            + club.describe(club.signers(club.treasury().key()))
                            + "; one whose wallet is on a phone gives - as the wallet, and types its 24 words");
        }
        return Actor.ofTreasury(club, wallet, key);
    }

    private Reconciliation reconciled(List<BankList.Entry> entries, Assignments members, Reconciliation ledger) {
        for (BankList.Entry entry : entries) {
            int line = entry.row().line();
            if (!entry.marks().isEmpty()) {
                ledger.add(
                        entry,
                        members.of(entry.bank()),
                        members.hasLine(line),
                        imported.contains(line)
                                ? BankMatching.Choice.IMPORTED
                                : same.contains(line)
                                        ? BankMatching.Choice.SAME
                                        : distinct.contains(line) || members.confirms(entry.bank())
                                                ? BankMatching.Choice.NEW
                                                : BankMatching.Choice.NONE);
            }
        }
        for (int line : distinct) {
            if (same.contains(line) || imported.contains(line) || !ledger.has(line)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "--new names line " + line + ", which "
                                + (ledger.has(line) ? answer(line) + " names too" : "is no transfer")
                                + "; nothing was changed");
            }
        }
        ledger.refresh();
        for (int line : Stream.concat(same.stream(), imported.stream()).toList()) {
            if (!ledger.is(line, BankMatching.Finding.SAME) && !ledger.is(line, BankMatching.Finding.MARKED)) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        answer(line) + " names line " + line + ", which no earlier booking fits; nothing was changed"
                                + "; for the return of a divided deposit, first reverse each part");
            }
        }
        return ledger;
    }

    private String answer(int line) {
        return imported.contains(line) ? "--imported" : "--same";
    }

    private static List<String> advice(List<BookingRow> rows, Reconciliation ledger, Club club) {
        List<String> advice = new ArrayList<>();
        Map<Boolean, List<BookingRow>> byDoubt = rows.stream()
                .filter(row -> row.state() == RowState.UNMATCHED)
                .filter(row -> !ledger.is(row.line(), BankMatching.Finding.UNCLEAR_RETURN))
                .collect(Collectors.partitioningBy(row -> ledger.is(row.line(), BankMatching.Finding.MAYBE_SAME)));
        List<BookingRow> doubted = byDoubt.getOrDefault(true, List.of());
        if (!doubted.isEmpty()) {
            advice.add(
                    club.network().forkOf().isPresent()
                            ? "perhaps booked before the fork, or since: " + BookingRow.lines(doubted)
                                    + "; the options in their notes take lists"
                            : "an earlier booking fits " + BookingRow.lines(doubted)
                                    + "; list those that are booked after --same, and the others after --new");
        }
        List<BookingRow> unmatched = byDoubt.getOrDefault(false, List.of());
        if (!unmatched.isEmpty()) {
            advice.add("unmatched rows are not booked (" + BookingRow.lines(unmatched)
                    + "); to book one, repeat the command with --assign "
                    + unmatched.get(0).line() + "=MEMBER");
        }
        List<BookingRow> fresh = rows.stream()
                .filter(row -> row.state() == RowState.NEW || row.state() == RowState.TO_REVERSE)
                .toList();
        List<BookingRow> late = fresh.stream().filter(ledger::isLate).toList();
        if (!late.isEmpty()) {
            advice.add(
                    "warning: a year is closed after the following March, so statements count these rows today, and not on the bank's date: "
                            + BookingRow.lines(late));
        }
        return advice;
    }

    private void write(Path target, BankFile file, Reconciliation ledger, List<BookingRow> rows, Unit unit) {
        ledger.settle();
        Set<Integer> open = rows.stream()
                .filter(row -> ledger.isOpen(row) || row.state() == RowState.BEGUN)
                .map(BookingRow::line)
                .collect(Collectors.toSet());
        try (Draft draft = Draft.beside(target)) {
            Files.writeString(draft.of(target), BankJournal.of(file, ledger.booked(), open, unit));
            overwrite.publish(draft);
        } catch (IOException e) {
            throw CommandFailed.unwritable(target, e);
        }
        dispatch.printer()
                .message("wrote '" + target + "'; " + BankJournal.closing(file, unit)
                        + "; join journals with 'include', because each -f of hledger counts its own opening balance"
                        + "; write it again if one of its rows is booked later");
    }
}
