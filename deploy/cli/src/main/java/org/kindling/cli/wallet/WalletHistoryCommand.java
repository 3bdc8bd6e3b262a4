package org.kindling.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.option.PeerOption;
import org.kindling.cli.option.WaitOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.Csv;
import org.kindling.peer.shell.disk.HistoryLine;
import org.kindling.protocol.Slug;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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

    private static final List<String> CSV_COLUMNS =
            List.of("height", "kind", "received", "sent", "id", "block", "time", "from", "to", "reference");
    private static final List<String> TABLE_COLUMNS =
            List.of("height", "time", "kind", "received", "sent", "from/to", "id");

    @Parameters(paramLabel = "FILE|ADDRESS")
    private String wallet;

    @Mixin
    private PeerOption peer;

    @Option(
            names = "--count",
            defaultValue = "20",
            paramLabel = "N",
            converter = Count.Lines.class,
            description = "Number of entries, at most 100 (default: ${DEFAULT-VALUE}).")
    private int count;

    @Option(names = "--all", description = "List all entries.")
    private boolean isAll;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            completionCandidates = Kinds.class,
            description = "Only entries of this kind: ${COMPLETION-CANDIDATES}.")
    private HistoryLine.@Nullable Kind kind;

    @Mixin
    private PeriodOption period;

    @Option(names = "--csv", description = "Print comma-separated values.")
    private boolean isCsv;

    @Mixin
    private Printer printer;

    /** The values in lower case, for help and shell completion. */
    static final class Kinds implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(HistoryLine.Kind.values()).map(Slug::of).iterator();
        }
    }

    @Override
    public void run() {
        period.check();
        String path = "/v1/accounts/" + WalletCommand.addressOf(wallet, peer.ask(client -> client.read("/v1/network")))
                + "/history";
        requireIndexed(path);
        JsonNode history =
                peer.ask(new History(path, isAll ? Integer.MAX_VALUE : count, Optional.ofNullable(kind), period)::read);
        if (history.has("omitted")) {
            printer.message("warning: this peer is too old to tell senders, recipients and references; update it, or"
                    + " ask another peer");
        }
        if (printer.isJson()) {
            printer.json(history);
        } else if (isCsv) {
            printer.line(Csv.row(CSV_COLUMNS));
            history.path("lines")
                    .forEach(line -> printer.line(Csv.row(CSV_COLUMNS.stream()
                            .map(column -> text(line.path(column)))
                            .toList())));
        } else {
            List<List<String>> rows = new ArrayList<>();
            boolean hasReferences = history.path("lines").findValue("reference") != null;
            history.path("lines").forEach(line -> rows.add(row(line, hasReferences)));
            List<String> columns = new ArrayList<>(TABLE_COLUMNS);
            columns.addAll(hasReferences ? List.of("reference") : List.of());
            printer.table(columns, rows);
        }
    }

    /** Rationale: peers of earlier releases answer with the lines that they have indexed so far. */
    private void requireIndexed(String path) {
        long head = peer.ask(client -> client.find("/v1/head"))
                .map(block -> block.path("height").asLong())
                .orElse(0L);
        LongSupplier indexed = () -> peer.ask(client -> client.read(path + "?count=1"))
                .path("indexedTo")
                .asLong();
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

    private static List<String> row(JsonNode line, boolean hasReferences) {
        String received = line.path("received").asText();
        String sent = line.path("sent").asText();
        List<String> row = new ArrayList<>(List.of(
                line.path("height").asText(),
                line.path("time").asText(),
                line.path("kind").asText(),
                received.equals("0") ? received : "+" + received,
                sent.equals("0") ? sent : "-" + sent,
                counterparty(line),
                line.path("id").asText()));
        row.addAll(hasReferences ? List.of(line.path("reference").asText()) : List.of());
        return row;
    }

    private static String counterparty(JsonNode line) {
        JsonNode to = line.path("to");
        if (to.isEmpty()) {
            return line.path("from").asText();
        }
        return to.get(0).asText() + (to.size() == 1 ? "" : " and " + (to.size() - 1) + " more");
    }

    /** Separates several values by spaces. */
    private static String text(JsonNode value) {
        if (!value.isArray()) {
            return value.asText();
        }
        List<String> values = new ArrayList<>();
        value.forEach(element -> values.add(element.asText()));
        return String.join(" ", values);
    }
}
