package org.kindling.cli.list;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Purpose;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling import payments}. */
@Command(
        name = "payments",
        description = {
            "Pay each row of a CSV or .xlsx file, after a preview.",
            "The columns are name (or address) and amount, and if you like reference, kind, category and date. A row"
                    + " is paid once, however often the command is repeated."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling import payments refunds.csv club/founder.wallet --kind expense --data me",
            "  kindling import payments trainers.csv club/founder.wallet --round 2027-02 --yes --data me"
        })
final class ImportPaymentsCommand implements Runnable {
    @Mixin
    private ListOption list;

    @Parameters(index = "1", paramLabel = "WALLET", description = "Wallet that pays, or the data directory of a peer.")
    private Path wallet;

    @Option(
            names = "--account",
            paramLabel = AccountArgument.LABEL,
            description = "Account that has made this wallet one of its signers, " + AccountArgument.FORMS
                    + " (default: the wallet's own).")
    private @Nullable String account;

    @Option(
            names = "--round",
            paramLabel = "NAME",
            converter = LedgerText.class,
            description = "Name of this run of a list that is paid again and again, such as 2027-02. A row is paid"
                    + " once under each name.")
    private String round = "";

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            defaultValue = "payment",
            converter = PurposeOption.Kind.class,
            description = "Kind of the rows that have none: " + PurposeOption.KINDS + " (default: ${DEFAULT-VALUE}).")
    private Purpose.Kind kind;

    @Mixin
    private PurposeOption purpose;

    @Mixin
    private DateOrderOption dates;

    @Mixin
    private PassphraseOption passphrase;

    @Mixin
    private Dispatch dispatch;

    @Override
    public void run() {
        Table table = list.read(PaymentList.LAYOUT, dispatch.printer());
        Club club = dispatch.club("an import of payments");
        KeyPair key = passphrase.readAny(wallet);
        LedgerWords words = club.words();
        Actor actor = Actor.of(
                club,
                wallet,
                key,
                account == null
                        ? key.publicKey()
                        : club.firstKey(words.address(account))
                                .orElseGet(() -> words.accounts().key(Objects.requireNonNull(account))));
        BookingImport bookings = new BookingImport(
                list,
                dispatch,
                club,
                actor,
                payload ->
                        actor.send(payload, dispatch.price(), dispatch.peer()).id());
        PaymentList.Terms terms =
                new PaymentList.Terms(words.unit(), words.prefix(), purpose.of(kind), round, dates.order());
        Payers names = Payers.of(club, List.of());
        List<BookingRow> rows =
                bookings.planned(PaymentList.read(table, terms, text -> recipient(text, names, words))).stream()
                        .map(row -> row.state() == RowState.NEW && row.note().isEmpty() ? noted(row, club, actor) : row)
                        .toList();
        bookings.run(rows, advice(rows), Optional.empty(), UnaryOperator.identity());
    }

    /** A cell never names a file, as an argument may. */
    private static Address recipient(String text, Payers names, LedgerWords words) {
        try {
            if (LedgerArguments.isAddress(words.prefix(), text)) {
                return LedgerArguments.parse(words.prefix(), text);
            }
            if (words.accounts().named(text).isPresent()) {
                return words.accounts().recipient(text);
            }
            List<Payers.Member> respelled = names.called(text);
            Check.argument(respelled.size() == 1, "'%s' is no name in 'kindling member list', and no address", text);
            return words.accounts().recipient(respelled.get(0).name());
        } catch (CommandFailed e) {
            if (e.exitCode() != ExitCode.USAGE) {
                throw e;
            }
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static BookingRow noted(BookingRow row, Club club, Actor actor) {
        Address to = row.recipient().orElseThrow();
        Optional<String> earlier = club.equalPayments(
                        actor.account(),
                        new Payment(to, row.item().orElseThrow().amount()))
                .flatMap(line -> line.time().stream())
                .findFirst()
                .map(time -> "got the same amount on " + LocalDate.ofInstant(time, ZoneId.systemDefault()));
        return row.as(RowState.NEW, club.words().warning(to).or(() -> earlier).orElse(""));
    }

    private List<String> advice(List<BookingRow> rows) {
        List<String> advice = new ArrayList<>();
        if (rows.stream().anyMatch(row -> row.state() == RowState.BOOKED_BEFORE)) {
            advice.add("rows that were booked before are not paid again; if they are due once more, as in the next"
                    + " month, give that run " + (round.isEmpty() ? "a" : "another") + " name with --round NAME");
        }
        if (!round.isEmpty() && rows.stream().anyMatch(row -> row.state() == RowState.NEW)) {
            advice.add("the new rows are paid as round '" + round + "', also if they were paid under another name");
        }
        return advice;
    }
}
