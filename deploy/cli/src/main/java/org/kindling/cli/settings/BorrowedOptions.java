package org.kindling.cli.settings;

import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The options of one command, for another one that does the same work. They have the values of the settings and their
 * defaults, until the borrower sets some.
 *
 * @param owner the command whose options these are, such as {@code kindling peer}
 * @param chosen options whose settings do not count, like those of the options that were typed for the borrower
 */
public record BorrowedOptions(String owner, CommandSpec borrower, List<String> chosen) {
    /**
     * Fills a group of options, and then does the work. A failure names the settings of these options that it mentions.
     *
     * @param work receives the description of the options
     */
    public void use(Object options, Consumer<CommandSpec> work) {
        CommandLine typed = borrower.commandLine();
        CommandLine own = new CommandLine(options)
                .setCommandName(owner)
                .setDefaultValueProvider(Settings.of(borrower).lentTo(borrower, chosen))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler(typed.getParameterExceptionHandler())
                .setExecutionExceptionHandler(typed.getExecutionExceptionHandler())
                .setOut(typed.getOut())
                .setErr(typed.getErr());
        own.parseArgs();
        try {
            work.accept(own.getCommandSpec());
        } catch (RuntimeException e) {
            throw new CommandLine.ExecutionException(own, owner + " has failed", e);
        }
    }
}
