package org.kindling.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.kindling.cli.support.Printer;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code kindling completion}: prints the completion script for bash and zsh. */
@Command(
        name = "completion",
        description = "Print a shell script that completes commands and options in bash and zsh.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  source <(kindling completion)",
            "  kindling completion > ~/.local/share/bash-completion/completions/kindling"
        })
final class CompletionCommand implements Runnable {
    /** The output of this command, which the build stores. Rationale: writing it needs all commands. */
    private static final String STORED = "completion.bash";

    @Spec
    private CommandSpec spec;

    @ParentCommand
    private Commands commands;

    @Override
    public void run() {
        String script = stored().orElseGet(() -> AutoComplete.bash(spec.root().name(), commands.all()));
        new Printer(spec).line(script.stripTrailing());
    }

    /** Empty during the build, and if the installation lacks a command that the build had. */
    private Optional<String> stored() {
        try (InputStream script = CompletionCommand.class.getResourceAsStream(STORED)) {
            return script == null || !commands.areAllInstalled()
                    ? Optional.empty()
                    : Optional.of(new String(script.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
