package org.kindling.cli.list;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.key.PassphraseOption;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.option.LedgerArguments;
import org.kindling.cli.option.LedgerText;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Actor;
import org.kindling.cli.transaction.Club;
import org.kindling.cli.transaction.Dispatch;
import org.kindling.cli.transaction.PurposeOption;
import org.kindling.protocol.ledger.Address;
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
            "Each incoming row of the bank's CSV file becomes a deposit from the treasury to the member whose name or"
                    + " address it contains. A row is booked once, also if a later export contains it again."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling import deposits bank.csv club/founder.wallet --data me",
            "  kindling import deposits bank.csv club/founder.wallet --assign 7=Anna --skip 9 --yes --data me"
        })
final class ImportDepositsCommand implements Runnable {
    private static final String LINE = "[1-9]\\d{0,5}";

    @Mixin
    private ListOption list;

    @Parameters(index = "1", paramLabel = "WALLET", description = "Wallet that signs for the treasury.")
    private Path wallet;

    @Option(
            names = "--assign",
            paramLabel = "LINE|WORDS=MEMBER",
            description = "Member for the row in this line, or for all rows that contain these words, by name or"
                    + " address; repeatable.")
    private List<String> assignments = new ArrayList<>();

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
        Table table = list.read(BankList.LAYOUT, dispatch.printer());
        Club club = dispatch.club("an import of deposits");
        Actor actor = Actor.ofTreasury(club, wallet, passphrase.readAny(wallet));
        BankList.Terms terms = new BankList.Terms(
                club.words().unit(),
                currency == null ? club.words().unit().symbol() : currency,
                PurposeOption.of(Purpose.Kind.DEPOSIT, category, "").category(),
                dates.order());
        List<BankList.Entry> entries = BankList.read(table, terms);
        Map<String, Address> assigned = assigned(entries, club);
        Payers payers = Payers.of(club);
        BookingImport bookings = new BookingImport(list, dispatch, club, actor);
        List<BookingRow> rows = bookings.planned(
                entries.stream()
                        .map(entry -> entry.row().state() == RowState.UNMATCHED
                                ? matched(entry, assigned, payers, club)
                                : entry.row())
                        .toList(),
                row -> !assigned.containsKey(Integer.toString(row.line())));
        List<String> advice = new ArrayList<>();
        rows.stream()
                .filter(row -> row.state() == RowState.UNMATCHED)
                .findFirst()
                .ifPresent(row -> advice.add("unmatched rows are not booked; to book one, repeat the command with"
                        + " --assign " + row.line() + "=MEMBER"));
        if (club.network().forkOf().isPresent() && rows.stream().anyMatch(row -> row.state() == RowState.NEW)) {
            advice.add("warning: a transfer that was booked before the fork is recognised only if the bank words it"
                    + " as it did then; use the same format, or begin the export after the fork");
        }
        bookings.run(rows, advice);
    }

    private Map<String, Address> assigned(List<BankList.Entry> entries, Club club) {
        Map<String, Address> assigned = new LinkedHashMap<>();
        for (String text : assignments) {
            String[] parts = text.split("=", 2);
            if (parts.length < 2) {
                throw new CommandFailed(ExitCode.USAGE, "--assign is '" + text + "'; write it as in 7=Anna");
            }
            String rows = parts[0].strip();
            Address member = club.words().accounts().recipient(parts[1].strip());
            if (member.equals(Address.of(club.treasury().key()))) {
                throw new CommandFailed(ExitCode.USAGE, "--assign is '" + text + "', but the treasury gets no deposit");
            }
            if (entries.stream().noneMatch(entry -> entry.row().item().isPresent() && isMeant(rows, entry))) {
                String cause = "--assign '" + text + "' fits no incoming row";
                if (rows.matches(LINE)) {
                    throw new CommandFailed(ExitCode.USAGE, cause + "; nothing was changed");
                }
                dispatch.printer().message("warning: " + cause);
            }
            assigned.put(rows, member);
        }
        return assigned;
    }

    private static boolean isMeant(String rows, BankList.Entry entry) {
        return rows.matches(LINE)
                ? Integer.parseInt(rows) == entry.row().line()
                : Payers.contains(entry.row().subject(), rows);
    }

    private static BookingRow matched(BankList.Entry entry, Map<String, Address> assigned, Payers payers, Club club) {
        BookingRow row = entry.row();
        List<Address> chosen = Optional.ofNullable(assigned.get(Integer.toString(row.line())))
                .map(List::of)
                .orElseGet(() -> assigned.entrySet().stream()
                        .filter(each -> isMeant(each.getKey(), entry))
                        .map(Map.Entry::getValue)
                        .distinct()
                        .toList());
        if (!chosen.isEmpty()) {
            return chosen.size() == 1
                    ? row.to(chosen.get(0), "assigned")
                    : row.as(RowState.UNMATCHED, "--assign gives it to several members");
        }
        List<Payers.Member> meant = payers.meant(entry.payer(), entry.text());
        if (meant.size() != 1) {
            return row.as(
                    RowState.UNMATCHED,
                    meant.isEmpty()
                            ? "it names no member"
                            : meant.stream().map(Payers.Member::name).collect(Collectors.joining(" or ", "", "?")));
        }
        Payers.Member member = meant.get(0);
        if (member.isPresent() && Payers.isGuess(member, entry.payer(), entry.text())) {
            boolean hasWords =
                    !entry.payer().contains("=") && entry.payer().codePoints().anyMatch(Character::isLetter);
            return row.as(
                    RowState.UNMATCHED,
                    member.name() + "? If so, add --assign "
                            + ShellWord.of(
                                    (hasWords ? entry.payer() : Integer.toString(row.line())) + "=" + member.name()));
        }
        return member.isPresent()
                ? row.to(LedgerArguments.parse(club.words().prefix(), member.address()), "")
                : row.as(
                        RowState.UNMATCHED, member.name() + " is no longer a member; its address: " + member.address());
    }
}
