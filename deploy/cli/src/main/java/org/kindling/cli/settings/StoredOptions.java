package org.kindling.cli.settings;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.cli.support.CommandFailed;
import org.kindling.files.Draft;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options of a command that a data directory remembers, in a settings file of its own.
 *
 * @param directory the data directory
 * @param command {@code peer} or {@code host}. Rationale for two files: an option such as {@code --listen auto} suits
 *     only one of them
 */
public record StoredOptions(Path directory, String command) {
    public static final String HOST = "host";
    private static final String PEER = "peer";

    private static final String HEADER =
            "# Options of 'kindling peer' for this directory. 'kindling peer --remember' writes this file again.\n";

    /** The directory keeps network and whitelist itself, an invitation is a secret, and callers choose the output. */
    private static final List<String> NEVER = List.of(Settings.DATA, "--network", "--only", "--join", "--json");

    private static final String TRACKER = "tracker";

    /** Those of two invitations. */
    private static final int TRACKERS_MAX = 2 * Capsule.TRACKERS_MAX;

    public StoredOptions(Path directory) {
        this(directory, PEER);
    }

    static StoredOptions of(Path directory, CommandSpec command) {
        return new StoredOptions(directory, command.name().equals(HOST) ? HOST : PEER);
    }

    public Path file() {
        return directory.resolve(command.equals(HOST) ? "host-options.properties" : "options.properties");
    }

    public boolean exists() {
        return Files.exists(file());
    }

    static boolean isStorable(OptionSpec option) {
        return List.of("kindling peer", "kindling host")
                        .contains(option.command().qualifiedName())
                && Settings.isSettable(option)
                && !option.usageHelp()
                && !option.versionHelp()
                && !NEVER.contains(Settings.name(option));
    }

    /** @param key the name of an option without dashes */
    public Optional<String> value(String key) {
        return Optional.ofNullable(read().getProperty(key));
    }

    Properties read() {
        return exists() ? SettingsFile.read(file()) : new Properties();
    }

    /**
     * Stores the options with which a peer runs, wherever they were set.
     *
     * @param warnings receives a sentence for each value that is left out
     */
    public void remember(CommandSpec peer, Consumer<String> warnings) {
        Properties stored = new Properties();
        for (OptionSpec option : peer.options()) {
            Object value = option.getValue();
            boolean isSet = option.defaultValue() == null
                    || !option.originalStringValues().isEmpty()
                    || Settings.of(peer).find(option).isPresent();
            if (!isStorable(option) || !isSet || value == null || (value.equals(false) && !option.negatable())) {
                continue;
            }
            Collection<?> values = value instanceof Collection<?> several ? several : List.of(value);
            List<String> kept = values.stream()
                    .filter(one -> isLasting(option, one, warnings))
                    .map(one -> String.valueOf(one instanceof Path path ? path.toAbsolutePath() : one))
                    .toList();
            if (!kept.isEmpty()) {
                stored.put(Settings.key(option), String.join(SettingsFile.NEXT, kept));
            }
        }
        write(stored);
    }

    /**
     * Adds to the stored options; the file is written only if that changes it.
     *
     * @param settings values by key; stored ones stay
     * @param trackers come before the stored ones, of which the oldest may be dropped; not those with a personal key
     */
    public void add(Map<String, String> settings, List<String> trackers) {
        Properties before = read();
        Properties stored = new Properties();
        stored.putAll(settings);
        stored.putAll(before);
        List<String> known = before.containsKey(TRACKER)
                ? List.of(before.getProperty(TRACKER).split(SettingsFile.NEXT, -1))
                : List.of();
        List<String> fresh = trackers.stream()
                .filter(url -> !known.contains(url) && isKeyless(url))
                .distinct()
                .toList();
        if (!fresh.isEmpty()) {
            stored.put(
                    TRACKER,
                    Stream.concat(fresh.stream(), known.stream())
                            .limit(Math.max(TRACKERS_MAX, known.size()))
                            .collect(Collectors.joining(SettingsFile.NEXT)));
        }
        if (!stored.equals(before)) {
            write(stored);
        }
    }

    /** Rationale: a capsule may name any text with a scheme, which {@code --tracker} would refuse at the next start. */
    private static boolean isKeyless(String tracker) {
        try {
            return !TrackerUrl.parse(tracker).hasKey() && !tracker.contains(",");
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    private static boolean isLasting(OptionSpec option, Object value, Consumer<String> warnings) {
        String name = Settings.name(option);
        if (value instanceof Path path && isDescriptor(path)) {
            warnings.accept(name + " " + path + " is not remembered, because it exists only for this start");
            return false;
        }
        if (name.equals("--tracker") && TrackerUrl.parse(value.toString()).hasKey()) {
            warnings.accept(name + " " + TrackerUrl.withoutKey(value.toString())
                    + " is not remembered, because it contains a personal key; give it at each start");
            return false;
        }
        return true;
    }

    private static boolean isDescriptor(Path path) {
        return path.startsWith("/dev/fd")
                || path.startsWith("/dev/stdin")
                || path.startsWith("/proc")
                || (Files.exists(path) && !Files.isRegularFile(path));
    }

    /**
     * Removes options; the file is deleted with the last one.
     *
     * @return the keys that were stored
     */
    public List<String> forget(Collection<String> keys) {
        Properties stored = read();
        List<String> found =
                keys.stream().distinct().filter(stored::containsKey).toList();
        if (!found.isEmpty()) {
            found.forEach(stored::remove);
            write(stored);
        }
        return found;
    }

    /** Works also if the file is damaged. */
    public void forgetAll() {
        write(new Properties());
    }

    private void write(Properties stored) {
        StringBuilder text = new StringBuilder(HEADER.replace(PEER, command));
        for (String key : new TreeSet<>(stored.stringPropertyNames())) {
            for (String value : stored.getProperty(key).split(SettingsFile.NEXT, -1)) {
                text.append(SettingsFile.line(key, value));
            }
        }
        byte[] content = text.toString().getBytes(StandardCharsets.UTF_8);
        try {
            if (stored.isEmpty()) {
                Files.deleteIfExists(file());
            } else if (exists()) {
                PrivateFiles.rewriteForOwner(file(), content);
            } else {
                Draft.rewrite(file(), content);
            }
        } catch (IOException e) {
            throw CommandFailed.unwritable(file(), e);
        }
    }
}
