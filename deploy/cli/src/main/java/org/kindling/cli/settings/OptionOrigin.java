package org.kindling.cli.settings;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Adds to an error message where the value of an option comes from, if it was not typed.
 *
 * <p>Rationale: a variable may have been set long ago or by another user, and a message that names only the option
 * would point to a command line that does not contain it.
 */
public final class OptionOrigin {
    private static final String SWITCH_VALUES = "; a switch is true, yes or 1, or false, no or 0";

    private OptionOrigin() {}

    /** Origins of the options that the message of a failed command mentions. */
    public static String origins(String message, CommandLine command) {
        return describe(
                command.getCommandSpec().options().stream().filter(option -> mentions(message, option)),
                command,
                option -> !command.getParseResult().hasMatchedOption(option));
    }

    /** Origin and valid values of the option that could not be parsed. */
    public static String origins(ParameterException mistake, List<String> arguments) {
        ArgSpec argument = mistake.getArgSpec();
        if (!(argument instanceof OptionSpec option)) {
            return "";
        }
        boolean isTyped =
                arguments.stream().anyMatch(word -> List.of(option.names()).contains(word.split("=", 2)[0]));
        String origin = describe(Stream.of(option), mistake.getCommandLine(), any -> !isTyped);
        return (option.typeInfo().isBoolean() ? SWITCH_VALUES : "") + origin;
    }

    private static boolean mentions(String message, OptionSpec option) {
        return Settings.keys(option).stream()
                .anyMatch(key -> message.matches("(?s).*(?<![a-z-])--" + key + "(?![a-z-]).*"));
    }

    private static String describe(Stream<OptionSpec> options, CommandLine command, Predicate<OptionSpec> isUntyped) {
        Settings settings = (Settings) command.getDefaultValueProvider();
        List<String> origins = options.filter(isUntyped)
                .flatMap(option ->
                        settings.find(option).map(set -> Settings.name(option) + " from " + set.origin()).stream())
                .toList();
        return origins.isEmpty() ? "" : " (" + String.join(", ", origins) + ")";
    }
}
