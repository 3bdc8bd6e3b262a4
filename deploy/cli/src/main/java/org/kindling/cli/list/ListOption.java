package org.kindling.cli.list;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.kindling.cli.key.Terminal;
import org.kindling.cli.list.csv.Column;
import org.kindling.cli.list.csv.Table;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.Count;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.Slug;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file of an import, how it is read, and the confirmation. */
final class ListOption {
    static final String SKIPPED = "left out by --skip";

    /** The most bad rows that a failure repeats. */
    private static final int NAMED_MAX = 5;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "The list, as CSV or .xlsx; that of a bank also as CAMT.053.")
    private Path file;

    @Option(
            names = "--column",
            paramLabel = "WHAT=HEADING",
            description = "Column whose heading is not recognised, by its heading or its number, such as name=Wer or"
                    + " amount=3; none ignores it; repeatable.")
    private List<String> columns = new ArrayList<>();

    @Option(
            names = "--skip",
            paramLabel = "LINE",
            split = ",",
            converter = Count.FromOne.class,
            description = "Lines to leave out, as the preview numbers them, such as 4,9.")
    private List<Integer> skipped = new ArrayList<>();

    @Option(names = "--yes", description = "Do not ask after the preview; needed without a terminal.")
    private boolean isConfirmed;

    @Option(names = "--dry-run", description = "Only show the preview.")
    private boolean isDryRun;

    Path file() {
        return file;
    }

    /** Also says which columns it reads. */
    Table read(Table.Layout layout, Printer printer) {
        Table table = open(layout, (content, chosen) -> Table.read(content, layout, chosen));
        requireSkipped(table.rows().stream().map(Table.Row::line).collect(Collectors.toSet()));
        table.description().forEach(printer::message);
        return table;
    }

    /** @param reader gets the content and the chosen columns */
    <T> T open(Table.Layout layout, BiFunction<byte[], Map<Column, String>, T> reader) {
        Map<Column, String> chosen = chosen(layout);
        try {
            byte[] content = TextFile.bytes(file, Table.BYTES_MAX);
            return understood(() -> reader.apply(content, chosen));
        } catch (IOException e) {
            throw unreadable(e instanceof NoSuchFileException ? "it does not exist" : FileFailure.reason(e), e);
        }
    }

    /** Turns the refusal of a reader into that of the command. */
    <T> T understood(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw unreadable(String.valueOf(e.getMessage()), e);
        }
    }

    /** Fails if {@code --skip} names another line than these. */
    void requireSkipped(Set<Integer> lines) {
        for (int line : skipped) {
            if (!lines.contains(line)) {
                throw new CommandFailed(
                        ExitCode.USAGE, "--skip names line " + line + ", where no row begins; nothing was changed");
            }
        }
    }

    private CommandFailed unreadable(String cause, Exception failure) {
        return new CommandFailed(ExitCode.USAGE, "'" + file + "' cannot be read: " + cause, failure)
                .because("unreadable-list");
    }

    private Map<Column, String> chosen(Table.Layout layout) {
        Map<Column, String> chosen = new EnumMap<>(Column.class);
        for (String text : columns) {
            String[] parts = text.split("=", 2);
            Column column = layout.all().stream()
                    .filter(known -> parts.length == 2 && Slug.of(known).equals(parts[0]))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.USAGE,
                            "--column is '" + text + "'; write WHAT=HEADING or WHAT=NUMBER, where WHAT is one of: "
                                    + layout.all().stream().map(Slug::of).collect(Collectors.joining(", "))));
            chosen.put(column, parts[1].strip());
        }
        return chosen;
    }

    boolean isSkipped(int line) {
        return skipped.contains(line);
    }

    /**
     * Whether to act after the preview. Fails if a row is bad, or if the user does not agree.
     *
     * @param bad the cause for each line
     * @param question empty text if nothing would change
     * @param unchanged prints the result of a run that ends here
     */
    boolean proceeds(SortedMap<Integer, String> bad, String question, Runnable unchanged) {
        if (bad.isEmpty() && !isDryRun && (isConfirmed || question.isEmpty() || Terminal.confirms(question))) {
            return true;
        }
        unchanged.run();
        if (!bad.isEmpty()) {
            throw new CommandFailed(
                            ExitCode.REFUSED,
                            bad.entrySet().stream()
                                            .limit(NAMED_MAX)
                                            .map(row -> "line " + row.getKey() + ": " + row.getValue())
                                            .collect(Collectors.joining("; "))
                                    + "; nothing was changed; correct " + Count.of(bad.size(), "bad row") + " of '"
                                    + file + "', or add --skip "
                                    + bad.keySet().stream().map(String::valueOf).collect(Collectors.joining(",")))
                    .because("bad-rows");
        }
        if (!isDryRun) {
            throw new CommandFailed(ExitCode.REFUSED, "nothing was changed; to go ahead, answer yes, or add --yes")
                    .because("not-confirmed");
        }
        return false;
    }
}
