package org.kindling.cli.settings;

import static org.kindling.cli.settings.SettingsFile.NEXT;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Default values of options. An option that is not on the command line takes its value from the environment ({@code
 * KINDLING_DATA} for {@code --data}), then from the settings file ({@code data=…}), for a peer then from its {@link
 * StoredOptions}, then its own default. Every long name of an option is a key, and values are taken literally.
 *
 * <p>The settings file is the one that {@code KINDLING_CONFIG} names, or {@code kindling.properties} in the working
 * directory.
 */
public final class Settings implements IDefaultValueProvider {
    /** The option that names the data directory, which may remember the other options. */
    public static final String DATA = "--data";

    private static final String FILE = "kindling.properties";
    private static final String FILE_VARIABLE = "KINDLING_CONFIG";

    /** Separates the values of an option that takes several. */
    public static final String LIST = "\\s*,\\s*";

    private static final String QUOTED = "([\"']).*\\1";

    private static final String LOG_VARIABLE = "KINDLING_LOG";
    private static final List<String> LOG_LEVELS = List.of("error", "warn", "info", "debug");
    /** Read by the launcher script. */
    private static final String LAUNCHER_VARIABLE = "KINDLING_JAVA_OPTS";

    /**
     * Options that apply to a single payment, start, recovery or query. Rationale: a value left in the environment
     * would apply to the next one too.
     */
    private static final List<String> COMMAND_LINE_ONLY = List.of(
            "--to",
            "--reference",
            "--payment",
            "--request",
            "--owner",
            "--documents",
            "--few",
            "--removed",
            "--now",
            "--inscribe",
            "--notarize",
            "--invite",
            "--nonce",
            "--signer",
            "--needed",
            "--recovery",
            "--again",
            "--another",
            "--continue",
            "--give-up",
            "--id",
            "--ask-again",
            "--on",
            "--take-over",
            "--resend",
            "--force",
            "--even-if-running",
            "--dry-run",
            "--yes",
            "--skip",
            "--assign",
            "--same",
            "--new",
            "--ignore",
            "--imported",
            "--not-bank",
            "--not-here",
            "--incoming",
            "--outgoing",
            "--payment-kind",
            "--journal",
            "--bank-account",
            "--offset",
            "--round",
            "--column",
            "--operator",
            "--without",
            "--save",
            "--kind",
            "--category",
            "--everyone",
            "--due",
            "--every",
            "--first",
            "--last",
            "--replace",
            "--write-off",
            "--consent",
            "--stall",
            "--block-size",
            "--reversal-period",
            "--amount",
            "--private-debts",
            "--since",
            "--until",
            "--year",
            "--with-secret",
            "--remember",
            "--then-stop",
            "--server",
            "--search",
            "--forget",
            "--follow",
            "--lines",
            "--at",
            "--withdraw");

    private final Map<String, String> environment;
    private final Properties file;
    private final List<String> ignored;
    private final @Nullable Loan loan;

    /** See {@link BorrowedOptions}. */
    private record Loan(CommandSpec borrower, List<String> chosen) {
        boolean replaces(String option) {
            return chosen.contains(option)
                    || borrower.commandLine().getParseResult().hasMatchedOption(option);
        }
    }

    /**
     * The value of an option that is not on the command line.
     *
     * @param origin the variable or the line that sets it, in words
     */
    public record Setting(String value, Source source, String origin) {}

    /** The places in which an option can be set, in order of precedence. */
    public enum Source {
        ENVIRONMENT,
        SETTINGS_FILE,
        DATA_DIRECTORY
    }

    public Settings(Map<String, String> environment, Properties file) {
        this(environment, file, List.of(), null);
    }

    private Settings(Map<String, String> environment, Properties file, List<String> ignored, @Nullable Loan loan) {
        this.environment = environment;
        this.file = file;
        this.ignored = ignored;
        this.loan = loan;
    }

    Settings lentTo(CommandSpec borrower, List<String> chosen) {
        return new Settings(environment, file, ignored, new Loan(borrower, chosen));
    }

    /** The settings with which a command runs. */
    public static Settings of(CommandSpec command) {
        // For a mixin within a mixin, picocli gives the outer mixin in place of the command.
        CommandLine whole = command.commandLine();
        return (whole == null ? command : whole.getCommandSpec()).defaultValueProvider() instanceof Settings settings
                ? settings
                : new Settings(Map.of(), new Properties());
    }

    public static Settings ofThisProcess() {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.putIfAbsent("HOME", System.getProperty("user.home", ""));
        String configPath = System.getenv(FILE_VARIABLE);
        Path path = Path.of(configPath == null ? FILE : configPath);
        if (configPath != null && !Files.isReadable(path)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    FILE_VARIABLE + " names '" + configPath + "', which is not readable; correct or unset it");
        }
        if (Files.isRegularFile(path) && !Files.isReadable(path)) {
            String warning = "no permission to read " + path.toAbsolutePath() + ", so its settings are ignored";
            return new Settings(environment, new Properties(), List.of(warning), null);
        }
        return new Settings(environment, Files.isReadable(path) ? SettingsFile.read(path) : new Properties());
    }

    /** The data directory of a peer if none is named; empty for a user without a home directory. */
    public Optional<Path> defaultDirectory() {
        return DefaultDirectory.of(environment, System.getProperty("os.name", ""));
    }

    @Override
    public @Nullable String defaultValue(ArgSpec arg) {
        if (!(arg instanceof OptionSpec option)) {
            return null;
        }
        // picocli replaces ${NAME} in a default value, and $$ by $.
        return find(option)
                .map(Setting::value)
                .map(value -> option.typeInfo().isBoolean() ? normalizedSwitch(value) : value.replace("$", "$$"))
                .orElse(null);
    }

    /** The setting of an option of the command that runs. */
    public Optional<Setting> find(OptionSpec option) {
        return find(option, () -> directory(option.command())).filter(setting -> isMeant(option, setting.value()));
    }

    /** Where commands use one name for different things, the value tells which is meant. */
    private static boolean isMeant(OptionSpec option, String value) {
        String command = option.command().name();
        return switch (name(option)) {
            case "--only" -> !command.equals("show") || value.matches("(?i)server|pure|hybrid");
            case "--against" -> command.equals("tracker") == value.contains("://");
            default -> true;
        };
    }

    /** The setting of an option, for a peer with this data directory. */
    public Optional<Setting> find(OptionSpec option, Supplier<Optional<Path>> directory) {
        if (!isSettable(option) || (loan != null && loan.replaces(name(option)))) {
            return Optional.empty();
        }
        for (String key : keys(option)) {
            String value = environment.get(variable(key));
            if (value != null) {
                return Optional.of(new Setting(value, Source.ENVIRONMENT, variable(key)));
            }
        }
        Optional<Setting> setting = find(option, file, Source.SETTINGS_FILE, "the settings file");
        if (setting.isPresent() || !StoredOptions.isStorable(option)) {
            return setting;
        }
        return directory
                .get()
                .map(data -> StoredOptions.of(data, option.command()))
                .flatMap(stored -> find(option, stored.read(), Source.DATA_DIRECTORY, "'" + stored.file() + "'"));
    }

    /** Of several lines, the last one counts unless the option takes a list. */
    private static Optional<Setting> find(OptionSpec option, Properties lines, Source source, String place) {
        return keys(option).stream().filter(lines::containsKey).findFirst().map(key -> {
            String all = lines.getProperty(key);
            String value = option.isMultiValue() ? all.replace(NEXT, ",") : all.substring(all.lastIndexOf(NEXT) + 1);
            return new Setting(value, source, "'" + key + "' in " + place);
        });
    }

    /** The data directory of a command; known as soon as its command line has been read. */
    private Optional<Path> directory(CommandSpec command) {
        OptionSpec data = (loan == null ? command : loan.borrower()).findOption(DATA);
        return data.originalStringValues().stream()
                .findFirst()
                .or(() -> find(data).map(Setting::value))
                .map(Path::of)
                .or(this::defaultDirectory);
    }

    /** Whether the option can be set in the environment and in the settings file. */
    public static boolean isSettable(OptionSpec option) {
        // The setting "idle" is the rest of a network, which 'bench memory' must not take for its wait.
        boolean isHomonym =
                option.longestName().equals("--idle") && option.command().name().equals("memory");
        return !isHomonym
                && option.longestName().length() >= 4
                && Stream.of(option.names()).noneMatch(COMMAND_LINE_ONLY::contains);
    }

    /** Whether this value turns a switch on. */
    public static boolean isOn(@Nullable String value) {
        return value != null && Boolean.parseBoolean(normalizedSwitch(value));
    }

    private static String normalizedSwitch(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "1", "yes" -> "true";
            case "0", "no" -> "false";
            default -> text;
        };
    }

    /** The level in {@code KINDLING_LOG}; empty if it is not set or unknown. */
    public Optional<String> logLevel() {
        return Optional.ofNullable(environment.get(LOG_VARIABLE))
                .map(level -> level.toLowerCase(Locale.ROOT))
                .filter(LOG_LEVELS::contains);
    }

    /** One warning for each unknown setting. */
    public List<String> warnings(CommandLine root) {
        Set<String> named = new TreeSet<>();
        for (String name : environment.keySet()) {
            if (name.startsWith("KINDLING_")) {
                named.add(name);
            }
        }
        if (named.isEmpty() && file.isEmpty()) {
            return ignored;
        }
        Map<String, OptionSpec> keys = new TreeMap<>();
        Set<String> variables = new TreeSet<>(List.of(FILE_VARIABLE, LOG_VARIABLE, LAUNCHER_VARIABLE));
        collect(root, keys, variables);
        named.removeAll(variables);
        List<String> warnings = new ArrayList<>(ignored);
        named.forEach(name -> warnings.add("unknown setting " + name + " in the environment"));
        warnings.addAll(warnings(file, keys, "the settings file"));
        if (environment.containsKey(LOG_VARIABLE) && logLevel().isEmpty()) {
            warnings.add(LOG_VARIABLE + " is '" + environment.get(LOG_VARIABLE) + "', which is not one of "
                    + String.join(", ", LOG_LEVELS));
        }
        return warnings;
    }

    /** Warnings about the options that the data directory of a starting peer remembers. */
    public List<String> storedWarnings(CommandSpec command) {
        Map<String, OptionSpec> keys = new TreeMap<>();
        command.options().stream()
                .filter(StoredOptions::isStorable)
                .forEach(option -> keys(option).forEach(key -> keys.put(key, option)));
        return keys.isEmpty()
                ? List.of()
                : directory(command)
                        .map(data -> StoredOptions.of(data, command))
                        .map(stored -> warnings(stored.read(), keys, "'" + stored.file() + "'"))
                        .orElse(List.of());
    }

    private static List<String> warnings(Properties lines, Map<String, OptionSpec> keys, String place) {
        List<String> warnings = new ArrayList<>();
        for (String line : new TreeSet<>(lines.stringPropertyNames())) {
            OptionSpec option = keys.get(line);
            String value = lines.getProperty(line);
            if (option == null) {
                warnings.add("unknown setting '" + line + "' in " + place);
            } else if (value.contains(NEXT) && !option.isMultiValue()) {
                warnings.add("several lines of " + place + " set '" + line + "'; only the last one counts");
            } else if (value.matches(QUOTED)) {
                warnings.add("the quotation marks around '" + line + "' in " + place + " are part of its value");
            } else if (value.contains("${") && option.type() == Path.class && !new File(value).exists()) {
                warnings.add("'${…}' in '" + line + "' in " + place + " is not replaced; write the path in full");
            }
        }
        return warnings;
    }

    private static void collect(CommandLine command, Map<String, OptionSpec> keys, Set<String> variables) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (isSettable(option)) {
                for (String key : keys(option)) {
                    keys.put(key, option);
                    variables.add(variable(key));
                }
            }
        }
        command.getSubcommands().values().forEach(sub -> collect(sub, keys, variables));
    }

    /** The standard name of an option: its first long one. The others are aliases. */
    public static String name(OptionSpec option) {
        return "--" + key(option);
    }

    /** The names of an option in a settings file, the standard one first. */
    public static List<String> keys(OptionSpec option) {
        return Stream.of(option.names())
                .filter(name -> name.startsWith("--"))
                .map(name -> name.substring("--".length()))
                .toList();
    }

    /** The option's name in the settings file: {@code data} for {@code --data}. */
    public static String key(OptionSpec option) {
        return keys(option).get(0);
    }

    /** The option's name in the environment: {@code KINDLING_DATA} for {@code --data}. */
    public static String variable(OptionSpec option) {
        return variable(key(option));
    }

    private static String variable(String key) {
        return "KINDLING_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
