package org.kindling.cli.list;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.list.bank.BankFile;
import org.kindling.cli.list.bank.BankRow;
import org.kindling.cli.list.csv.AmountColumn;
import org.kindling.cli.member.Roster;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.cli.support.CommandFailed;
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
            "  kindling import deposits bank.csv club/founder.wallet --reconcile --data me",
            "  kindling import deposits bank.csv club/founder.wallet --assign 7=Anna --ignore 9 --yes --data me"
        })
final class ImportDepositsCommand implements Runnable {
    private static final int TURNS_MAX = 20;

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

    @Mixin
    private AnswerOptions answers;

    @Option(
            names = "--incoming",
            paramLabel = "WORD",
            description = "What the column of directions says of money that has arrived; repeatable.")
    private List<String> incoming = new ArrayList<>();

    @Option(
            names = "--outgoing",
            paramLabel = "WORD",
            description =
                    "What the column of directions says of money that was paid out; repeatable. + reverses the signs, as for a credit card.")
    private List<String> outgoing = new ArrayList<>();

    @Option(
            names = "--payment-kind",
            paramLabel = "WORDS",
            description = "What a payment provider calls a credit that brings new money; repeatable.")
    private List<String> paymentKinds = new ArrayList<>();

    @Option(
            names = "--journal",
            paramLabel = "FILE",
            description = "Write the rows that concern no member as a journal for hledger, which completes that of"
                    + " 'kindling statement'.")
    private @Nullable Path journal;

    @Option(
            names = "--bank-account",
            paramLabel = "NAME",
            description = "For a further account: --journal keeps it in assets:bank:NAME.")
    private String account = "";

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
        if (journal == null && hasAny("--offset", "--bank-account")) {
            throw new CommandFailed(ExitCode.USAGE, "--offset and --bank-account need --journal FILE");
        }
        Optional.ofNullable(journal).ifPresent(overwrite::requireWritable);
        Function<BankFile.Terms, BankFile> reader = list.open(BankFile.LAYOUT, BankFile::open);
        Club club = dispatch.club("an import of deposits");
        BankFile file = list.understood(() -> reader.apply(terms(club.words().unit())));
        list.requireSkipped(lines(file));
        file.notes().forEach(dispatch.printer()::message);
        if (journal != null) {
            requireCertain(file.without(list::isSkipped));
        }
        Actor actor = treasurer(club);
        List<BankList.Entry> entries = BankList.read(
                file, PurposeOption.of(Purpose.Kind.DEPOSIT, category, "").category());
        Assignments members = new Assignments(
                Payers.of(club, Roster.of(dispatch.peer(), dispatch.printer()).invitedNames()),
                club.words().prefix());
        assignments.forEach(text -> members.add(text, file, club, dispatch.printer()));
        TreasuryTurn turn = new TreasuryTurn(dispatch, club, actor);
        boolean isAttended = Terminal.isAttached()
                || list.file().toString().matches("(?i).*\\.(xml|xlsx)")
                || file.isOfNewShape()
                || wallet.toString().equals("-")
                || hasAny("--journal", "--overwrite", "--incoming", "--outgoing", "--payment-kind");
        Reconciliation ledger = new Reconciliation(dispatch, club, actor, turn, answers.wish(isAttended));
        ledger.add(file, entries, members, answers);
        book(file, entries, ledger, new BookingImport(list, dispatch, club, actor, turn::send))
                .ifPresent(after -> {
                    dispatch.continuation().markReported();
                    if (journal != null) {
                        write(journal, file, ledger, after, club.words().unit());
                    }
                    List<BookingRow> open =
                            after.stream().filter(ledger::isOpen).toList();
                    if (!open.isEmpty()) {
                        throw new CommandFailed(
                                        ExitCode.FAILED,
                                        "left out, although a member may be meant: " + BookingRow.lines(open)
                                                + "; do what the note of each row says, or add --skip"
                                                + (ledger.inherited()
                                                                .allMatch(match -> match.names()
                                                                        .isEmpty())
                                                        ? " or --ignore"
                                                        : "")
                                                + "; a repetition books nothing twice")
                                .because("rows-left-out");
                    }
                    if (!ledger.repeats().isEmpty()) {
                        throw new CommandFailed(
                                        ExitCode.FAILED,
                                        "perhaps booked twice, by an import and by hand: "
                                                + String.join("; ", ledger.repeats())
                                                + "; if so, take it back with 'kindling treasury reverse WALLET TRANSACTION MEMBER', or else a correction by its member; then, or if it is cash, add --not-bank ID; if it is a transfer of another file, --not-here ID")
                                .because("booked-twice");
                    }
                });
    }

    /** A journal also takes the rows that concern no member, about which nothing else asks. */
    private void requireCertain(BankFile file) {
        for (BankRow row : file.rows()) {
            if (row.standing() == BankRow.Standing.FOREIGN) {
                dispatch.printer()
                        .message("warning: the journal lacks line " + row.line() + ": " + row.cause()
                                + "; if the bank has converted all amounts, add --column currency=none");
            }
            BankFile.Doubt doubt = file.doubts().get(row.line());
            if (doubt == null || row.transfer().isEmpty()) {
                continue;
            }
            if (doubt.scope() == BankFile.Doubt.Scope.ROW) {
                dispatch.printer().message("warning: check line " + row.line() + " in the journal: " + doubt.text());
            } else if (doubt.scope() == BankFile.Doubt.Scope.FILE) {
                throw new CommandFailed(
                                ExitCode.USAGE,
                                "--journal cannot take line " + row.line() + ": " + doubt.text()
                                        + "; nothing was changed")
                        .because("unreadable-list");
            }
        }
    }

    /** With those above the rows, which a script of a34d8bc skips if that release did not know the headings. */
    private static Set<Integer> lines(BankFile file) {
        int first = file.rows().stream().mapToInt(BankRow::line).min().orElse(2);
        return Stream.concat(
                        IntStream.range(1, first).boxed(), file.rows().stream().map(BankRow::line))
                .collect(Collectors.toSet());
    }

    private boolean hasAny(String... options) {
        return Stream.of(options)
                .anyMatch(dispatch.peer().command().commandLine().getParseResult()::hasMatchedOption);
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
        return new BankFile.Terms(unit, code, dates.order(), directions, Set.copyOf(paymentKinds));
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

    private Optional<List<BookingRow>> book(
            BankFile file, List<BankList.Entry> entries, Reconciliation ledger, BookingImport bookings) {
        for (int turn = 0; turn < TURNS_MAX; turn++) {
            ledger.refresh();
            if (journal != null && !answers.deniesEarlierOffsets()) {
                ledger.requireDaysSinceFork();
            }
            bookings.report(ledger.unexplained());
            List<BookingRow> rows =
                    bookings
                            .planned(entries.stream()
                                    .map(entry -> ledger.explained(entry.row()))
                                    .toList())
                            .stream()
                            .map(ledger::unlessDeclined)
                            .toList();
            try {
                return bookings.run(rows, advice(file, rows, ledger), ledger.storing(journal != null), ledger::reverse);
            } catch (TreasuryTurn.Lost e) {
                dispatch.printer().message("another command has signed meanwhile, so the rows are compared again");
            }
        }
        throw new CommandFailed(ExitCode.NOT_READY, "others keep signing for the treasury; repeat the command later");
    }

    private static List<String> advice(BankFile file, List<BookingRow> rows, Reconciliation ledger) {
        List<String> advice = ledger.questions(rows);
        List<BookingRow> unmatched = rows.stream()
                .filter(row ->
                        row.state() == RowState.UNMATCHED && ledger.is(row.line(), BankMatching.Finding.NO_MEMBER))
                .toList();
        if (!unmatched.isEmpty()) {
            advice.add("unmatched rows are not booked (" + BookingRow.lines(unmatched)
                    + "); to book one, repeat the command with --assign "
                    + unmatched.get(0).line() + "=MEMBER");
        }
        List<BookingRow> fresh = rows.stream()
                .filter(row -> row.state() == RowState.NEW || row.state() == RowState.TO_REVERSE)
                .toList();
        List<BookingRow> unproven = fresh.stream()
                .filter(row -> row.note().isEmpty() && file.doubts().containsKey(row.line()))
                .toList();
        if (!unproven.isEmpty()) {
            advice.add("warning: the file does not prove that money has arrived in " + BookingRow.lines(unproven)
                    + "; --reconcile says why, and asks first");
        }
        List<BookingRow> late = fresh.stream().filter(ledger::isLate).toList();
        if (!late.isEmpty()) {
            advice.add(
                    "warning: a year is closed after the following March, so statements count these rows today, and not on the bank's date: "
                            + BookingRow.lines(late));
        }
        return advice;
    }

    private BankFile withoutSkipped(BankFile whole, Set<Integer> booked) {
        BankFile file = whole.without(line -> list.isSkipped(line) && !booked.contains(line));
        if (file.transfers().count() < whole.transfers().count()) {
            dispatch.printer()
                    .message(
                            "warning: the journal lacks the rows of --skip; if one has moved money, use --ignore for it");
        }
        return file;
    }

    private void write(Path target, BankFile whole, Reconciliation ledger, List<BookingRow> rows, Unit unit) {
        ledger.settle();
        ledger.requireOwnOffsets();
        BankFile file = withoutSkipped(whole, ledger.booked().keySet());
        Set<Integer> open = rows.stream()
                .filter(row -> ledger.isOpen(row) || row.state() == RowState.BEGUN)
                .map(BookingRow::line)
                .collect(Collectors.toSet());
        try (Draft draft = Draft.beside(target)) {
            Files.writeString(
                    draft.of(target),
                    BankJournal.of(
                            file, account, ledger.booked(), ledger.balance().offsets(), open, unit));
            if (Files.isRegularFile(target) && BankJournal.isEdited(target)) {
                Path copy = Path.of(target + ".edited");
                for (int number = 2; Draft.isTaken(copy); number++) {
                    copy = Path.of(target + ".edited" + number);
                }
                Files.copy(target, copy);
                dispatch.printer()
                        .message("warning: your edited journal is kept as '" + copy
                                + "'; repeat its changes in the new one");
            }
            overwrite.publish(draft);
        } catch (IOException e) {
            throw CommandFailed.unwritable(target, e);
        }
        List<String> differences = ledger.differences();
        differences.forEach(dispatch.printer()::message);
        if (!differences.isEmpty() && rows.stream().noneMatch(ledger::isOpen)) {
            throw new CommandFailed(
                            ExitCode.FAILED,
                            "wrote '" + target
                                    + "', but the journals differ from the bank by the bookings above; repeat the command with --overwrite, and for each"
                                    + " --same LINE=ID if it is a row, --not-here ID (or 'all') if it belongs to another file or account, or --not-bank ID if it is cash, or a corrected mistake of this account and these days")
                    .because("journals-differ");
        }
        Set<Integer> unread =
                file.rows().stream().filter(BankRow::isBad).map(BankRow::line).collect(Collectors.toSet());
        if (!unread.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.FAILED,
                            "wrote '" + target + "' without what is not understood: "
                                    + BookingRow.lines(rows.stream()
                                            .filter(row -> unread.contains(row.line()))
                                            .toList())
                                    + "; enter there by hand what of that has moved money")
                    .because("rows-left-out");
        }
        dispatch.printer()
                .message("wrote '" + target + (differences.isEmpty() ? "'; " : "'; but for the bookings above, ")
                        + BankJournal.closing(file, account, unit)
                        + (account.isEmpty() ? "; a further account needs --bank-account NAME" : "")
                        + "; join journals with 'include', the club's first and the main account's last"
                        + "; write it again with --overwrite if one of its rows is booked later");
    }
}
