package org.kindling.cli;

import org.kindling.cli.support.Printer;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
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
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        String script = AutoComplete.bash(spec.root().name(), spec.root().commandLine());
        new Printer(spec).line(script.stripTrailing());
    }
}
