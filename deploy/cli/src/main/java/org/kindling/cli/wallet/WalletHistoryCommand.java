package org.kindling.cli.wallet;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.api.PeerRoutes;
import org.kindling.api.books.BookingSummary;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.file.FileAnswer;
import org.kindling.api.json.Answer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.HistoryAnswer.Line;
import org.kindling.api.ledger.PayloadSummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.api.pledge.PledgeSummary;
import org.kindling.cli.option.AccountArgument;
import org.kindling.cli.option.LedgerWords;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.option.file.FileLookup;
import org.kindling.cli.option.file.FileWords;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import org.kindling.client.HistoryPage;
import org.kindling.client.HistoryQuery;
import org.kindling.files.Csv;
import org.kindling.protocol.Slug;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kindling wallet history}: payments, rewards and other transactions of an address. */
@Command(
        name = "history",
        description = "List payments, rewards and other transactions of a wallet or an address, newest first.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling wallet history alice.wallet --data me --count 50",
            "  kindling wallet history alice.wallet --data me --kind transaction --since 2026-01-01",
            "  kindling wallet history alice.wallet --data me --all --csv > payments.csv"
        })
final class WalletHistoryCommand implements Runnable {
    /** Enough for the index to follow the latest blocks. */
    private static final Duration INDEX_TIMEOUT = Duration.ofSeconds(5);

    private static final int BALANCE_ATTEMPTS_MAX = 20;

    private static final List<String> CSV_COLUMNS = List.of(
            "height",
            "kind",
            "received",
            "sent",
            "id",
            "block",
            "time",
            "from",
            "to",
            "reference",
            "from_name",
            "to_name",
            "notarised",
            "balance",
            "amounts",
            "booking",
            "category");
    private static final List<String> TABLE_COLUMNS =
            List.of("height", "time", "kind", "received", "sent", "from/to", "id");

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = AccountArgument.LABEL, description = "The account, " + AccountArgument.FORMS + ".")
    private String wallet;

    @Mixin
    private PeerOption peer;

    @Option(
            names = "--count",
            defaultValue = "20",
            paramLabel = "N",
            converter = Count.Lines.class,
            description =
                    "Number of entries, at most 100 (default: ${DEFAULT-VALUE}; all with --csv, --since or --until).")
    private int count;

    @Option(names = "--all", description = "List all entries.")
    private boolean isAll;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            completionCandidates = Kinds.class,
            description = "Only entries of this kind: ${COMPLETION-CANDIDATES}.")
    private @Nullable Kind kind;

    @Mixin
    private PeriodOption period;

    @Option(
            names = "--csv",
            description =
                    "Print comma-separated values; the column of balances is empty with --kind. 'kindling statement' has a row for each recipient.")
    private boolean isCsv;

    @Mixin
    private Printer printer;

    /** The values of {@code --kind}. */
    enum Kind {
        REWARD(HistoryAnswer.Kind.REWARD),
        TRANSACTION(HistoryAnswer.Kind.TRANSACTION);

        private final HistoryAnswer.Kind inApi;

        Kind(HistoryAnswer.Kind inApi) {
            this.inApi = inApi;
        }
    }

    /**
     * The lines of all pages that were read.
     *
     * @param omitted the fields that the peer is too old to give
     */
    private record History(
            String address,
            long indexedTo,
            List<Answer<Line>> lines,
            Optional<String> next,
            Optional<List<String>> omitted,
            Optional<Long> opening) {}

    /** The balance less the debt after the block at this height. */
    private record Balance(long height, long units) {}

    /** The values in lower case, for help and shell completion. */
    static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Kind.values()).map(Slug::of).iterator();
        }
    }

    @Override
    public void run() {
        period.check();
        LedgerWords words = LedgerWords.of(peer);
        String address = words.address(wallet);
        Optional<Balance> present = isCsv && !printer.isJson() && kind == null ? balance(address) : Optional.empty();
        requireIndexed(address);
        boolean isWhole = isAll
                || !spec.commandLine().getParseResult().hasMatchedOption("--count")
                        && (isCsv
                                || period.since().isPresent()
                                || period.until().isPresent());
        History history = read(address, period.since(), period.until(), isWhole ? Integer.MAX_VALUE : count);
        if (isAll) {
            IgnoredOption.warn(spec, "--count", "--all lists all entries");
        }
        if (printer.isJson()) {
            IgnoredOption.warn(spec, "--csv", "--json is given");
        } else if (mayBeCut(history, isWhole)) {
            printer.message("only the newest " + Count.of(history.lines().size(), "line")
                    + "; --all lists the older ones, too");
        }
        if (history.omitted().isPresent()) {
            printer.message("warning: this peer is too old to tell senders, recipients and references; update it, or"
                    + " ask another peer");
        }
        List<Line> lines = history.lines().stream().map(Answer::value).toList();
        HistoryNames names = new HistoryNames(peer, words, address);
        if (printer.isJson()) {
            printer.json(history);
        } else if (isCsv) {
            Optional<Long> balance = present.map(known -> after(lines, known, address));
            printer.line(Csv.row(CSV_COLUMNS));
            for (Line line : lines) {
                printer.line(Csv.row(cells(line, balance, words, names)));
                balance = balance.map(later -> later - line.received() + line.sent());
            }
        } else {
            printTable(lines, words, names);
        }
    }

    private void printTable(List<Line> lines, LedgerWords words, HistoryNames names) {
        boolean hasReferences = lines.stream()
                .anyMatch(line -> !note(line, reference(line, words)).isEmpty());
        List<String> files = files(lines);
        boolean hasFiles = files.stream().anyMatch(cell -> !cell.isEmpty());
        List<String> columns = new ArrayList<>(TABLE_COLUMNS);
        columns.addAll(hasReferences ? List.of("reference") : List.of());
        columns.addAll(hasFiles ? List.of("files") : List.of());
        List<List<String>> rows = new ArrayList<>();
        for (Line line : lines) {
            List<String> row = new ArrayList<>(row(line, hasReferences, words, names));
            row.addAll(hasFiles ? List.of(files.get(rows.size())) : List.of());
            rows.add(row);
        }
        printer.table(columns, rows);
    }

    /** For each line, its receipts or what it records; none at all if the ledger has no files. */
    private List<String> files(List<Line> lines) {
        FileLookup lookup = new FileLookup(peer);
        if (lines.isEmpty() || !lookup.hasFiles()) {
            return List.of();
        }
        Map<Optional<Hash>, List<FileAnswer>> receipts =
                lookup
                        .attachedTo(lines.stream()
                                .flatMap(WalletHistoryCommand::subjects)
                                .toList())
                        .stream()
                        .collect(Collectors.groupingBy(FileAnswer::attachedTo));
        return lines.stream()
                .map(line -> record(line)
                        .map(FileWords::summary)
                        .orElseGet(() -> FileWords.names(subjects(line)
                                .flatMap(id -> receipts.getOrDefault(Optional.of(id), List.of()).stream())
                                .toList())))
                .toList();
    }

    /** What a receipt of this line may be attached to. */
    private static Stream<Hash> subjects(Line line) {
        return Stream.concat(Stream.of(line.id()), line.booking().flatMap(BookingSummary::request).stream());
    }

    private Optional<FileRecord> record(Line line) {
        boolean mayBeRecord = line.kind() == HistoryAnswer.Kind.TRANSACTION
                && line.from().isEmpty()
                && line.to().orElse(List.of()).isEmpty()
                && note(line, line.reference()).isEmpty();
        return mayBeRecord
                ? peer.query(client -> client.transaction(line.id()))
                        .flatMap(TransactionAnswer::transaction)
                        .flatMap(FileLookup::record)
                : Optional.empty();
    }

    /** The first release does not tell whether there is more. */
    private boolean mayBeCut(History history, boolean isWhole) {
        return history.omitted().isPresent()
                ? !isWhole && history.lines().size() == count
                : history.next().isPresent();
    }

    /** Empty if blocks follow each other too quickly to tell to which one the answer belongs. */
    private Optional<Balance> balance(String address) {
        Supplier<Optional<Long>> head =
                () -> peer.query(client -> client.find(PeerRoutes.HEAD.at())).map(HeadAnswer::height);
        for (int attempt = 0; attempt < BALANCE_ATTEMPTS_MAX; attempt++) {
            Optional<Long> before = head.get();
            Optional<AccountAnswer> account = peer.query(client -> client.find(PeerRoutes.ACCOUNT.at(address)));
            if (before.equals(head.get())) {
                return before.flatMap(height -> account.map(found -> new Balance(height, found.net())));
            }
        }
        return Optional.empty();
    }

    /** The balance after the newest of these lines. */
    private long after(List<Line> lines, Balance known, String address) {
        long gained = lines.stream()
                .filter(line -> line.height() > known.height())
                .mapToLong(line -> line.received() - line.sent())
                .sum();
        long later = period.until().stream()
                .flatMap(last ->
                        read(address, Optional.of(last.plusNanos(1)), Optional.empty(), Integer.MAX_VALUE)
                                .lines()
                                .stream())
                .map(Answer::value)
                .filter(line -> line.height() <= known.height())
                .mapToLong(line -> line.received() - line.sent())
                .sum();
        return known.units() + gained - later;
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private History read(String address, Optional<Instant> since, Optional<Instant> until, int wanted) {
        HistoryPage page = page(
                address,
                new HistoryQuery(
                        Optional.ofNullable(kind).map(only -> only.inApi),
                        since,
                        until,
                        Math.min(wanted, HistoryQuery.COUNT_MAX),
                        Optional.empty()));
        long indexedTo = page.answer().value().indexedTo();
        boolean hasParties = page.hasParties();
        List<Answer<Line>> lines = new ArrayList<>(page.answer().parts(page.lines()));
        while (page.next().isPresent() && lines.size() < wanted) {
            page = page(address, page.next().get());
            lines.addAll(page.answer().parts(page.lines()));
        }
        if (hasParties) {
            return new History(
                    address,
                    indexedTo,
                    lines,
                    page.answer().value().next(),
                    Optional.empty(),
                    page.answer().value().opening());
        }
        return new History(
                address,
                indexedTo,
                lines.subList(0, Math.min(wanted, lines.size())),
                Optional.empty(),
                Optional.of(List.of("from", "to", "reference")),
                Optional.empty());
    }

    private HistoryPage page(String address, HistoryQuery query) {
        return peer.query(client -> HistoryPage.read(client, address, query));
    }

    /** Rationale: peers of earlier releases answer with the lines that they have indexed so far. */
    private void requireIndexed(String address) {
        long head = peer.query(client -> client.find(PeerRoutes.HEAD.at()))
                .map(HeadAnswer::height)
                .orElse(0L);
        LongSupplier indexed = () -> peer.answer(PeerRoutes.HISTORY.at(address).with("count", 1))
                .value()
                .indexedTo();
        if (WaitOption.within(
                        INDEX_TIMEOUT, () -> Optional.of(indexed.getAsLong()).filter(height -> height >= head))
                .isEmpty()) {
            throw new CommandFailed(
                            ExitCode.NOT_READY,
                            "the peer has indexed " + indexed.getAsLong() + " of " + head
                                    + " blocks, so the history would be incomplete; try again later")
                    .because("index-behind");
        }
    }

    private static List<String> row(Line line, boolean hasReferences, LedgerWords words, HistoryNames names) {
        List<String> row = new ArrayList<>(List.of(
                Long.toString(line.height()),
                line.time().map(Instant::toString).orElse(""),
                Slug.of(line.kind()),
                (line.received() == 0 ? "" : "+") + words.unit().number(line.received()),
                (line.sent() == 0 ? "" : "-") + words.unit().number(line.sent()),
                counterparty(line, names),
                line.id().hex()));
        row.addAll(hasReferences ? List.of(note(line, reference(line, words))) : List.of());
        return row;
    }

    /** Payments of another ledger can arrive in one transaction; each is then named with its amount. */
    private static Optional<String> reference(Line line, LedgerWords words) {
        return line.reference()
                .or(() -> line.pledge()
                        .map(PledgeSummary::moves)
                        .filter(moves -> moves.size() > 1
                                && moves.stream()
                                        .anyMatch(move -> move.reference().isPresent()))
                        .map(moves -> moves.stream()
                                .map(move -> (words.unit().number(move.amount()) + " "
                                                + move.reference().orElse(""))
                                        .strip())
                                .collect(Collectors.joining("; "))));
    }

    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private static String note(Line line, Optional<String> reference) {
        return reference
                .or(() -> line.failed().map(id -> "not made: " + id.hex()))
                .or(() -> line.notarised()
                        .map(hash -> hash.equals(Hash.ZERO) ? "fills a missing nonce" : "notarises " + hash.hex()))
                .orElse("");
    }

    private static String counterparty(Line line, HistoryNames names) {
        UnaryOperator<String> named = address -> Optional.of(names.of(address, line))
                .filter(name -> !name.isEmpty())
                .orElse(address);
        List<String> to = line.to().orElse(List.of());
        if (to.isEmpty()) {
            return line.from().map(named).orElse("");
        }
        return named.apply(to.get(0)) + (to.size() == 1 ? "" : " and " + (to.size() - 1) + " more");
    }

    /** In the order of {@link #CSV_COLUMNS}. */
    @SuppressWarnings("OptionalUsedAsFieldOrParameterType")
    private List<String> cells(Line line, Optional<Long> balance, LedgerWords words, HistoryNames names) {
        return List.of(
                Long.toString(line.height()),
                Slug.of(line.kind()),
                words.unit().number(line.received()),
                words.unit().number(line.sent()),
                line.id().hex(),
                line.block().hex(),
                line.time().map(Instant::toString).orElse(""),
                line.from().orElse(""),
                String.join(" ", line.to().orElse(List.of())),
                reference(line, words).orElse(""),
                line.from().map(from -> names.of(from, line)).orElse(""),
                line.to().orElse(List.of()).stream()
                        .map(to -> names.of(to, line))
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.joining("; ")),
                line.notarised().map(Hash::hex).orElse(""),
                balance.map(words.unit()::number).orElse(""),
                amounts(line, words),
                line.booking().map(booking -> Slug.of(booking.kind())).orElse(""),
                line.booking().flatMap(BookingSummary::category).orElse(""));
    }

    /** What each of several recipients got, in their order. */
    private String amounts(Line line, LedgerWords words) {
        List<String> recipients = line.to().orElse(List.of());
        if (recipients.size() < 2) {
            return "";
        }
        return peer.query(client ->
                        client.find(PeerRoutes.TRANSACTION.at(line.id().hex())))
                .flatMap(TransactionAnswer::transaction)
                .map(transaction -> recipients.stream()
                        .map(recipient -> transaction.payments().stream()
                                .filter(payment -> payment.to().equals(recipient))
                                .mapToLong(PayloadSummary.Payment::amount)
                                .sum())
                        .map(words.unit()::number)
                        .collect(Collectors.joining(" ")))
                .orElse("");
    }
}
