package org.kindling.cli.support;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * An option that has no effect in this run of its command.
 *
 * @param name such as {@code --wait}
 * @param why follows "because"
 */
public record IgnoredOption(String name, String why) {
    /** A command, or a group of its options, that knows after the run whether one was left unused. */
    public interface Source {
        Optional<IgnoredOption> ignored();
    }

    /** Warns if the option was typed. A setting is meant for many commands, so it gets no warning. */
    public static void warn(CommandSpec command, String name, String why) {
        if (command.commandLine().getParseResult().hasMatchedOption(name)) {
            new Printer(command).message("warning: " + name + " has no effect, because " + why);
        }
    }

    /** Warns about the options of a command that its subcommand, which runs instead, does not have. */
    public static void warnOfParents(CommandSpec command) {
        for (CommandSpec parent = command.parent(); parent != null; parent = parent.parent()) {
            for (OptionSpec option : parent.commandLine().getParseResult().matchedOptionsSet()) {
                if (command.findOption(option.longestName()) == null) {
                    new Printer(command)
                            .message("warning: " + option.longestName() + " has no effect, because it is no option of '"
                                    + command.qualifiedName() + "'");
                }
            }
        }
    }

    /** Asks a command that has ended well, and all its groups of options. */
    public static void warnAfter(CommandSpec command) {
        warnAfter(command, command);
    }

    private static void warnAfter(CommandSpec command, CommandSpec part) {
        if (part.userObject() instanceof Source source) {
            source.ignored().ifPresent(option -> warn(command, option.name(), option.why()));
        }
        part.mixins().values().forEach(mixin -> warnAfter(command, mixin));
    }
}
