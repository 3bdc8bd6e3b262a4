package org.kindling.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.lifecycle.SecretArguments;
import org.kindling.cli.option.PeerFolderProbe;
import org.kindling.cli.settings.Settings;
import org.kindling.cli.settings.StoredOptions;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.peer.shell.disk.store.PeerFolder;
import org.kindling.protocol.Slug;
import org.kindling.protocol.announce.TrackerUrl;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options with which {@code kindling peer} would start on a data directory, and where each is set.
 *
 * @param root the command {@code kindling}
 */
record PeerSettings(CommandSpec root, Path folder) {
    private static final String ALL = "all";

    private CommandSpec peer() {
        return Objects.requireNonNull(root.subcommands().get("peer")).getCommandSpec();
    }

    void requirePeer() {
        PeerFolderProbe.rejectForbidden(folder);
        if (PeerFolder.nodeId(folder).isEmpty() && !new StoredOptions(folder).exists()) {
            throw new CommandFailed(
                    ExitCode.USAGE, "no peer has run in '" + folder + "'; name its data directory with --data DIR");
        }
    }

    /** @param names of options, with or without dashes */
    void forget(List<String> names) {
        StoredOptions stored = new StoredOptions(folder);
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
                    "--forget is '" + name
                            + "', which is not an option of 'kindling peer'; name one, such as tracker, or " + ALL);
        }
        return Settings.keys(option);
    }

    ObjectNode json() {
        ObjectNode shape = JsonNodeFactory.instance
                .objectNode()
                .put("data", folder.toString())
                .put("storedOptions", new StoredOptions(folder).file().toString());
        ArrayNode list = shape.putArray("settings");
        for (OptionSpec option : peer().options()) {
            String flag = Settings.name(option);
            Settings.of(root)
                    .find(option, () -> Optional.of(folder))
                    .filter(setting -> !flag.equals("--data"))
                    .ifPresent(setting -> list.addObject()
                            .put("flag", flag)
                            .put("value", withoutSecrets(flag, setting.value()))
                            .put("source", Slug.of(setting.source()))
                            .put("origin", setting.origin()));
        }
        return shape;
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
        printer.line("data directory: " + folder);
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode setting : json().path("settings")) {
            rows.add(Stream.of("flag", "value", "origin")
                    .map(field -> setting.path(field).asText())
                    .toList());
        }
        if (rows.isEmpty()) {
            printer.line("no option of its peer is set");
        } else {
            printer.table(List.of("flag", "value", "set by"), rows);
        }
    }
}
