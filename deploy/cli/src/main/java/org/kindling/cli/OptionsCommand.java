package org.kindling.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.kindling.api.json.JsonName;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.support.IgnoredOption;
import org.kindling.cli.support.Printer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kindling options}: prints every option with its environment variable, settings key and default. */
@Command(
        name = "options",
        description = {
            "List every option with its environment variable, its key in the settings file and its default.",
            "Then show the values with which a peer would start, and where they are set; with --data only these."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling options",
            "  kindling options --json",
            "  kindling options --data me",
            "  kindling options --data me --forget tracker,mine",
            "  kindling options --forget all"
        })
final class OptionsCommand implements Runnable {
    private static final List<String> COLUMNS = List.of("command", "flag", "environment", "file", "default");

    @Spec
    private CommandSpec spec;

    @Mixin
    private Printer printer;

    @Option(names = "--markdown", description = "Print the table in Markdown.")
    private boolean isMarkdown;

    @Mixin
    private DirectoryOption data;

    @Option(
            names = "--forget",
            split = Settings.LIST,
            splitSynopsisLabel = ",",
            paramLabel = "NAME|all",
            description = "Remove these options from those that 'kindling peer --remember' has stored.")
    private List<String> forgotten = List.of();

    @Override
    public void run() {
        if (printer.isJson()
                || !forgotten.isEmpty()
                || spec.commandLine().getParseResult().hasMatchedOption("--data")) {
            IgnoredOption.warn(spec, "--markdown", "it formats only the table of all options");
        }
        if (!forgotten.isEmpty() || spec.commandLine().getParseResult().hasMatchedOption("--data")) {
            PeerSettings peer = new PeerSettings(spec.root(), data.directory());
            peer.requirePeer();
            peer.forget(forgotten);
            if (printer.isJson()) {
                printer.json(new Listing(Optional.empty(), Optional.of(peer.listing())));
            } else {
                peer.print(printer);
            }
            return;
        }
        Map<String, Row> rows = new TreeMap<>();
        collect(spec.root().commandLine(), "", rows);
        Optional<PeerSettings> peer =
                data.isDefault() && Settings.of(spec).defaultDirectory().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new PeerSettings(spec.root(), data.directory()));
        if (printer.isJson()) {
            printer.json(new Listing(Optional.of(List.copyOf(rows.values())), peer.map(PeerSettings::listing)));
        } else if (isMarkdown) {
            printer.line(markdown(COLUMNS) + "\n" + "|---".repeat(COLUMNS.size()) + "|");
            rows.values().forEach(row -> printer.line(markdown(row.cells())));
        } else {
            printer.table(COLUMNS, rows.values().stream().map(Row::cells).toList());
            printer.line("");
            peer.ifPresent(settings -> settings.print(printer));
        }
    }

    private record Listing(Optional<List<Row>> options, Optional<PeerSettings.Listing> peer) {}

    private record Row(
            String command,
            String flag,
            String environment,
            String file,
            @JsonName("default") String defaultValue) {
        List<String> cells() {
            return List.of(command, flag, environment, file, defaultValue);
        }
    }

    private static String markdown(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
                .collect(Collectors.joining("|", "|", "|"));
    }

    private static void collect(CommandLine command, String path, Map<String, Row> rows) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden() && !option.usageHelp() && !option.versionHelp()) {
                String defaultText = option.defaultValue() == null ? "" : option.defaultValue();
                rows.put(
                        path + " " + Settings.name(option),
                        new Row(
                                path.strip(),
                                Settings.name(option),
                                Settings.isSettable(option) ? Settings.variable(option) : "",
                                Settings.isSettable(option) ? Settings.key(option) : "",
                                defaultText));
            }
        }
        command.getSubcommands().forEach((name, sub) -> {
            if (!sub.getCommandSpec().usageMessage().hidden() && name.equals(sub.getCommandName())) {
                collect(sub, path + " " + name, rows);
            }
        });
    }
}
