package org.kindling.cli.option;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.kindling.cli.CommandFailed;
import org.kindling.cli.ExitCode;
import org.kindling.cli.node.Await;
import org.kindling.peer.shell.disk.TextFile;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Default values of options. An option that is not on the command line takes its value from the environment ({@code
 * KINDLING_DATA} for {@code --data}), then from the settings file ({@code data=…}), then its own default.
 *
 * <p>The settings file is the one that {@code KINDLING_CONFIG} names, or {@code kindling.properties} in the working
 * directory.
 */
public final class Settings implements IDefaultValueProvider {
    private static final String FILE = "kindling.properties";
    private static final String FILE_VARIABLE = "KINDLING_CONFIG";

    /** Separates the values of an option that takes several. */
    public static final String LIST = "\\s*,\\s*";

    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\u(?![0-9a-fA-F]{4})");

    private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");

    private static final String LOG_VARIABLE = "KINDLING_LOG";
    private static final String NEXT = "\0";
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
            "--record",
            "--notarise",
            "--invite",
            "--nonce",
            "--again",
            "--on",
            "--take-over",
            "--force",
            "--dry-run",
            "--operator",
            "--without",
            "--save",
            "--kind",
            "--since",
            "--until");

    private final Map<String, String> environment;
    private final Properties file;
    private final List<String> ignored;

    public Settings(Map<String, String> environment, Properties file) {
        this(environment, file, List.of());
    }

    private Settings(Map<String, String> environment, Properties file, List<String> ignored) {
        this.environment = environment;
        this.file = file;
        this.ignored = ignored;
    }

    public static Settings ofThisProcess() {
        String configPath = System.getenv(FILE_VARIABLE);
        Path path = Path.of(configPath == null ? FILE : configPath);
        if (configPath != null && !Files.isReadable(path)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    FILE_VARIABLE + " names '" + configPath + "', which is not readable; correct or unset it");
        }
        if (Files.isRegularFile(path) && !Files.isReadable(path)) {
            String warning = "no permission to read " + path.toAbsolutePath() + ", so its settings are ignored";
            return new Settings(System.getenv(), new Properties(), List.of(warning));
        }
        return new Settings(System.getenv(), Files.isReadable(path) ? read(path) : new Properties());
    }

    static Properties read(Path path) {
        Properties file = new Repeating();
        try {
            String text = TextFile.read(path);
            Matcher escape = UNICODE_ESCAPE.matcher(text);
            if (escape.find()) {
                throw new IOException(
                        "line " + text.substring(0, escape.start() + 1).lines().count()
                                + " has '\\u' without four hexadecimal digits; write a backslash as '\\\\'");
            }
            file.load(new StringReader(text));
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.USAGE, "the settings file '" + path + "' cannot be read: " + Await.reason(e), e);
        }
        return file;
    }

    /** Keeps all values of a key that is set by several lines, separated by {@link #NEXT}. */
    private static final class Repeating extends Properties {
        private static final long serialVersionUID = 1;

        @Override
        public synchronized Object put(Object key, Object value) {
            Object before = get(key);
            return super.put(key, before == null ? value : before + NEXT + value);
        }
    }

    /** The value of an option in the settings file; of several lines, the last one unless the option takes a list. */
    private @Nullable String inFile(OptionSpec option) {
        String value = file.getProperty(key(option));
        if (value == null) {
            return null;
        }
        return option.isMultiValue() ? value.replace(NEXT, ",") : value.substring(value.lastIndexOf(NEXT) + 1);
    }

    @Override
    public @Nullable String defaultValue(ArgSpec arg) {
        if (!(arg instanceof OptionSpec option) || !isSettable(option)) {
            return null;
        }
        String fromEnvironment = environment.get(variable(option));
        String value = fromEnvironment != null ? fromEnvironment : inFile(option);
        return value != null && option.typeInfo().isBoolean() ? normalizedSwitch(value) : value;
    }

    /** The variable or the line of the settings file that sets an option; empty if neither does. */
    Optional<String> origin(OptionSpec option) {
        if (!isSettable(option)) {
            return Optional.empty();
        }
        if (environment.containsKey(variable(option))) {
            return Optional.of(variable(option));
        }
        return Optional.ofNullable(file.getProperty(key(option)))
                .map(value -> "'" + key(option) + "' in the settings file");
    }

    /** Whether the option can be set in the environment and in the settings file. */
    public static boolean isSettable(OptionSpec option) {
        return option.longestName().length() >= 4 && !COMMAND_LINE_ONLY.contains(option.longestName());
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
        Map<String, OptionSpec> keys = new TreeMap<>();
        Set<String> variables = new TreeSet<>(List.of(FILE_VARIABLE, LOG_VARIABLE, LAUNCHER_VARIABLE));
        collect(root, keys, variables);
        List<String> warnings = new ArrayList<>(ignored);
        for (String name : new TreeSet<>(environment.keySet())) {
            if (name.startsWith("KINDLING_") && !variables.contains(name)) {
                warnings.add("unknown setting " + name + " in the environment");
            }
        }
        for (String line : file.stringPropertyNames().stream().sorted().toList()) {
            OptionSpec option = keys.get(line);
            String value = file.getProperty(line);
            if (option == null) {
                warnings.add("unknown setting '" + line + "' in the settings file");
            } else if (value.contains(NEXT) && !option.isMultiValue()) {
                warnings.add("several lines of the settings file set '" + line + "'; only the last one counts");
            } else if (QUOTED.matcher(value).matches()) {
                warnings.add("the quotation marks around '" + line + "' in the settings file are part of its value");
            }
        }
        if (environment.containsKey(LOG_VARIABLE) && logLevel().isEmpty()) {
            warnings.add(LOG_VARIABLE + " is '" + environment.get(LOG_VARIABLE) + "', which is not one of "
                    + String.join(", ", LOG_LEVELS));
        }
        return warnings;
    }

    private static void collect(CommandLine command, Map<String, OptionSpec> keys, Set<String> variables) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (isSettable(option)) {
                keys.put(key(option), option);
                variables.add(variable(option));
            }
        }
        command.getSubcommands().values().forEach(sub -> collect(sub, keys, variables));
    }

    /** The option's name in the settings file: {@code data} for {@code --data}. */
    public static String key(OptionSpec option) {
        return option.longestName().substring("--".length());
    }

    /** The option's name in the environment: {@code KINDLING_DATA} for {@code --data}. */
    public static String variable(OptionSpec option) {
        return "KINDLING_" + key(option).toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
