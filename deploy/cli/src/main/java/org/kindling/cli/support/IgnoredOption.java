package org.kindling.cli.support;

import picocli.CommandLine.Model.CommandSpec;

/** Says that an option has no effect. Rationale: a refusal would break scripts whose result is right. */
public final class IgnoredOption {
    private IgnoredOption() {}

    /** Warns only if the option was typed: a setting may be meant for another command. */
    public static void warn(CommandSpec command, String option, String why) {
        if (command.commandLine().getParseResult().hasMatchedOption(option)) {
            new Printer(command).message("warning: " + option + " has no effect: " + why);
        }
    }
}
