package org.kindling.cli.proof;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormatSymbols;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingKind;
import org.kindling.api.books.RequestAnswer;
import org.kindling.api.books.StatementAnswer;
import org.kindling.api.books.StatementQuery;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.json.Answer;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.cli.transaction.Club;
import org.kindling.client.Books;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.files.Csv;
import org.kindling.files.Draft;
import org.kindling.peer.club.books.statement.AuditReader;
import org.kindling.peer.club.books.statement.format.StatementCsv;
import org.kindling.peer.club.books.statement.format.StatementJournal;
import org.kindling.peer.club.books.statement.format.StatementPage;
import org.kindling.peer.club.books.statement.format.StatementReport;
import org.kindling.peer.club.books.statement.format.StatementWords;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kindling statement}. */
@Command(
        name = "statement",
        description = {
            "Show or write the statement of an account or of the whole club.",
            "It has the final transactions of a period between an opening and a closing balance, and sums by kind and category. --with-proof lets an auditor check it with 'kindling verify' and no peer."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling statement Anna --since 2026-03-01 --data me",
            "  kindling statement --year 2026 --zone Europe/Berlin --file 2026.html",
            "  kindling statement --year 2026 --file 2026.csv --with-proof"
        })
public final class StatementCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = AccountArgument.LABEL,
            description = "The account, " + AccountArgument.FORMS + " (default: the whole club).")
    private @Nullable String account;

    @Option(names = "--year", paramLabel = "YEAR", description = "The calendar year (default: the present one).")
    private @Nullable Integer year;

    @Option(
            names = "--since",
            paramLabel = "DATE",
            description = "The first day, such as 2026-01-31 (default: that of the year of --until).")
    private @Nullable String since;

    @Option(
            names = "--until",
            paramLabel = "DATE",
            description = "The last day (default: today with --since, else that of the year).")
    private @Nullable String until;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone of all dates, such as Europe/Berlin (default: that of this computer).")
    private @Nullable String zone;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "text, csv, journal (for hledger), html, or untyped: a journal with the signs of the ledger (default: by the ending of --file, or else text).")
    private @Nullable Format format;

    @Option(
            names = "--dates",
            paramLabel = "DATES",
            description =
                    "bank: imported rows count on the bank's date; ledger: on the day of their entry (default: ledger for JSON and CSV on standard output, and for untyped; otherwise bank).")
    private @Nullable Dates dates;

    @Option(
            names = "--decimal-mark",
            paramLabel = "MARK",
            description =
                    "point or comma, for csv (default: in a file that of this computer's language, or else point).")
    private @Nullable Mark mark;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Write to this file; csv is then in the form that Excel opens.")
    private @Nullable Path out;

    @Option(
            names = "--with-proof",
            description =
                    "Also write FILE.proof for an auditor. It shows all transactions of the network from the first day until now.")
    private boolean hasProof;

    @Option(
            names = "--with-secret",
            description = "Write the proof even if it shows a secret of the network or of a partner.")
    private boolean mayShowSecret;

    @Mixin
    private OverwriteOption overwrite;

    @Mixin
    private PeerOption peer;

    @Mixin
    private Printer printer;

    enum Format {
        TEXT,
        CSV,
        JOURNAL,
        UNTYPED,
        HTML
    }

    enum Dates {
        BANK,
        LEDGER
    }

    enum Mark {
        POINT,
        COMMA
    }

    private record Written(
            Path statement, Optional<Path> proof, Optional<Hash> fingerprint, long opening, long closing, int rows) {}

    @Override
    public void run() {
        // A program that reads day after day would miss a row that is added to an earlier day.
        boolean isForProgram =
                format() == Format.UNTYPED || (out == null && (printer.isJson() || format() == Format.CSV));
        StatementQuery period = period().withBankDates(dates == null ? !isForProgram : dates == Dates.BANK);
        if (hasProof && (out == null || format() == Format.TEXT)) {
            throw new CommandFailed(
                    ExitCode.USAGE, "--with-proof needs a file in csv, journal or html, as in: --file statement.csv");
        }
        if (!hasProof) {
            IgnoredOption.warn(spec, "--with-secret", "--with-proof is not given");
        }
        if (format() != Format.CSV) {
            IgnoredOption.warn(spec, "--decimal-mark", "the format is not csv");
        }
        StatementQuery query =
                account == null ? period : period.of(LedgerWords.of(peer).address(account));
        if (out != null) {
            write(query, out);
            return;
        }
        Answer<StatementAnswer> answer = read(query);
        if (printer.isJson()) {
            IgnoredOption.warn(spec, "--format", "--json is given");
            printer.json(answer);
        } else if (format() == Format.TEXT) {
            print(answer.value());
        } else {
            printer.line(text(answer.value()).stripTrailing());
        }
        if (!printer.isJson() && format() == Format.CSV) {
            printer.message("for Excel, write the file with --file FILE.csv");
        }
    }

    private Answer<StatementAnswer> read(StatementQuery query) {
        return peer.query(client -> {
            try {
                return Books.statement(client, query);
            } catch (ProblemException e) {
                if (!query.hasBankDates() || dates != null || e.status() != HttpURLConnection.HTTP_BAD_REQUEST) {
                    throw e;
                }
                Answer<StatementAnswer> undated = Books.statement(client, query.withBankDates(false));
                printer.message("warning: the running release knows no bank dates, income and expenses; update it");
                return undated;
            }
        });
    }

    private Optional<StatementReport.Unpaid> unpaid(StatementAnswer statement) {
        if (!StatementReport.isOfClub(statement)) {
            return Optional.empty();
        }
        long units =
                Club.of(peer, "a report").requests(statement.treasury().orElseThrow(), /* isOnlyAlive= */ true).stream()
                        .filter(request -> request.kind() == BookingKind.DUES)
                        .mapToLong(RequestAnswer::arrears)
                        .sum();
        return Optional.of(new StatementReport.Unpaid(
                LocalDate.now(ZoneId.of(statement.zone())).toString(), units));
    }

    private StatementQuery period() {
        if (year != null && (since != null || until != null)) {
            throw new CommandFailed(ExitCode.USAGE, "--year is a period already; leave out --since and --until");
        }
        ZoneId where = zone == null
                ? ZoneId.systemDefault()
                : parsed("--zone", zone, ZoneId::of, "a time zone such as Europe/Berlin");
        LocalDate today = LocalDate.now(where);
        try {
            if (since == null && until == null) {
                return StatementQuery.year(year == null ? today.getYear() : year, where);
            }
            LocalDate last =
                    until == null ? today : parsed("--until", until, LocalDate::parse, "a date such as 2026-12-31");
            LocalDate first = since == null
                    ? last.withDayOfYear(1)
                    : parsed("--since", since, LocalDate::parse, "a date such as 2026-01-31");
            return new StatementQuery(Optional.empty(), first, last, where);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private static <T> T parsed(String option, String text, Function<String, T> parser, String form) {
        try {
            return parser.apply(text.strip());
        } catch (DateTimeException e) {
            throw new CommandFailed(ExitCode.USAGE, option + " is " + form + ", not '" + text + "'", e);
        }
    }

    private Format format() {
        String name = String.valueOf(out).toLowerCase(Locale.ROOT);
        return format != null
                ? format
                : Arrays.stream(Format.values())
                        .filter(form -> name.endsWith("." + Slug.of(form)))
                        .findFirst()
                        .orElse(Format.TEXT);
    }

    /** The statement and its proof appear together. With a proof, the statement is computed from that. */
    private void write(StatementQuery query, Path file) {
        Optional<Path> proof = Optional.of(Path.of(file + ".proof")).filter(any -> hasProof);
        overwrite.requireWritable(file);
        proof.ifPresent(overwrite::requireWritable);
        Optional<Hash> fingerprint = proof.map(any -> fingerprint());
        StatementAnswer statement;
        try (Draft draft = Draft.beside(file)) {
            statement = proof.isPresent()
                    ? proven(query, draft.of(proof.get()), fingerprint.orElseThrow())
                    : read(query).value();
            Files.write(draft.of(file), content(statement));
            overwrite.publish(draft);
        } catch (IOException e) {
            throw CommandFailed.unwritable(file, e);
        }
        printer.result(
                new Written(
                        file,
                        proof,
                        fingerprint,
                        statement.opening(),
                        statement.closing(),
                        statement.rows().size()),
                file + proof.map(path -> "\n" + path).orElse(""));
        printer.message(StatementWords.period(statement) + ": "
                + Count.of(statement.rows().size(), "row") + "\n" + StatementCheck.balances(statement));
        if (proof.isPresent()) {
            printer.message("to check it: kindling verify " + ShellWord.of(proof.get()) + " " + ShellWord.of(file)
                    + " --fingerprint " + fingerprint.orElseThrow().hex());
            printer.message("the auditor needs the fingerprint from another source, such as its own wallet; the proof"
                    + " shows all transactions from " + statement.since() + " until now");
        }
    }

    private Hash fingerprint() {
        NetworkAnswer network = peer.read(PeerRoutes.NETWORK);
        if (peer.read(PeerRoutes.FINALITY).summary().state() == FinalitySummary.State.OFF) {
            throw new CommandFailed(
                    ExitCode.REFUSED, "a network without validators has no proofs; leave out --with-proof");
        }
        return network.fingerprint()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.REFUSED, "the running release is too old for proofs; update it and start it again"));
    }

    private StatementAnswer proven(StatementQuery query, Path draft, Hash fingerprint) throws IOException {
        try (OutputStream file = Files.newOutputStream(draft)) {
            peer.client()
                    .download(Books.target(PeerRoutes.STATEMENT_PROOF, query).with("secret", mayShowSecret), file);
        } catch (ProblemException | UnreachableException e) {
            throw peer.failure(e);
        }
        AuditReader.Audit audit = StatementCheck.audit(draft, "the peer's proof", fingerprint, Long.MAX_VALUE);
        return StatementCheck.statement(audit, query, audit.daybook().timeMillis(), Long.MAX_VALUE);
    }

    private byte[] content(StatementAnswer statement) {
        if (format() != Format.CSV) {
            return text(statement).getBytes(StandardCharsets.UTF_8);
        }
        boolean isCommaUsual = DecimalFormatSymbols.getInstance(Locale.getDefault(Locale.Category.FORMAT))
                        .getDecimalSeparator()
                == ',';
        return Csv.forSpreadsheets(StatementCsv.rows(statement, mark == null ? isCommaUsual : mark == Mark.COMMA));
    }

    private String text(StatementAnswer statement) {
        return switch (format()) {
            case CSV -> Csv.plain(StatementCsv.rows(statement, mark == Mark.COMMA));
            case JOURNAL -> StatementJournal.of(statement);
            case UNTYPED -> StatementJournal.untyped(statement);
            case HTML -> StatementPage.of(statement, unpaid(statement));
            case TEXT -> {
                CommandLine line = spec.commandLine();
                PrintWriter terminal = line.getOut();
                StringWriter printed = new StringWriter();
                line.setOut(new PrintWriter(printed));
                print(statement);
                line.setOut(terminal);
                yield printed.toString();
            }
        };
    }

    private void print(StatementAnswer statement) {
        printer.line(StatementWords.title(statement) + "\n" + StatementWords.period(statement));
        for (List<List<String>> table : StatementReport.tables(statement, unpaid(statement))) {
            printer.line("");
            printer.table(table.get(0), table.subList(1, table.size()));
        }
        StatementReport.notes(statement).forEach(note -> printer.line("\n" + note));
        LongFunction<String> number = statement.unit()::number;
        for (List<List<String>> table : List.of(
                StatementWords.rows(statement),
                StatementReport.sums(statement),
                StatementWords.members(statement, number))) {
            if (table.size() > 1) {
                printer.line("");
                printer.table(table.get(0), table.subList(1, table.size()));
            }
        }
        printer.line("\n" + StatementCheck.balances(statement));
    }
}
