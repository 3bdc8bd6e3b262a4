package org.kindling.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.lifecycle.SecretArguments;
import org.kindling.cli.option.DirectoryProbe;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.protocol.announce.TrackerUrl;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options with which a peer or host would start on a data directory, and where each is set.
 *
 * @param root the command {@code kindling}
 */
record PeerSettings(CommandSpec root, Path directory) {
    private static final String ALL = "all";

    private CommandSpec peer() {
        return Objects.requireNonNull(root.subcommands().get(stored().command()))
                .getCommandSpec();
    }

    private StoredOptions stored() {
        StoredOptions host = new StoredOptions(directory, StoredOptions.HOST);
        return host.exists() ? host : new StoredOptions(directory);
    }

    void requirePeer() {
        DirectoryProbe.rejectForbidden(directory);
        if (!DirectoryProbe.hasPeer(directory) && !stored().exists()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "no peer has run in '" + directory + "'; name its data directory with --data DIR");
        }
    }

    /** @param names of options, with or without dashes */
    void forget(List<String> names) {
        StoredOptions stored = stored();
        if (names.contains(ALL)) {
            stored.forgetAll();
        } else if (!names.isEmpty()) {
            stored.forget(names.stream().flatMap(name -> keys(name).stream()).toList());
        }
    }

    private List<String> keys(String name) {
        OptionSpec option = peer().findOption(name);
        if (option == null) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "--forget is '" + name + "', which is not an option of 'kindling " + stored().command()
                            + "'; name one, such as tracker, or " + ALL);
        }
        return Settings.keys(option);
    }

    /** The options that are set, for {@code --json}. */
    record Listing(Path data, Path storedOptions, List<Entry> settings) {}

    record Entry(String flag, String value, Settings.Source source, String origin) {}

    Listing listing() {
        List<Entry> entries = new ArrayList<>();
        for (OptionSpec option : peer().options()) {
            String flag = Settings.name(option);
            Settings.of(root)
                    .find(option, () -> Optional.of(directory))
                    .filter(setting -> !flag.equals(Settings.DATA))
                    .ifPresent(setting -> entries.add(new Entry(
                            flag, withoutSecrets(flag, setting.value()), setting.source(), setting.origin())));
        }
        return new Listing(directory, stored().file(), entries);
    }

    private static String withoutSecrets(String flag, String value) {
        return flag.equals("--tracker")
                ? Stream.of(value.split("[\\s,]+(?=[a-zA-Z]+://)", -1))
                        .map(TrackerUrl::withoutKey)
                        .collect(Collectors.joining(","))
                : new SecretArguments(List.of(value)).hideIn(value);
    }

    void print(Printer printer) {
        printer.line("An option has the first value found in: the command line, the environment, the settings file,");
        printer.line("the data directory of a peer ('kindling peer --remember'), its default.");
        printer.line("");
        printer.line("data directory: " + directory);
        List<List<String>> rows = listing().settings().stream()
                .map(entry -> List.of(entry.flag(), entry.value(), entry.origin()))
                .toList();
        if (rows.isEmpty()) {
            printer.line("no option of its peer is set");
        } else {
            printer.table(List.of("flag", "value", "set by"), rows);
        }
    }
}
