package org.kindling.cli.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.option.OverwriteOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.Draft;
import org.kindling.files.FileFailure;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kindling man-pages}: writes a manual page for every command. */
@Command(
        name = "man-pages",
        hidden = true,
        description = "Write a manual page for every command to a directory.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = "  kindling man-pages share/man/man1")
public final class ManPagesCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "Directory for the pages.")
    private Path directory;

    @Mixin
    private OverwriteOption overwrite;

    @Override
    public void run() {
        CommandLine root = spec.root().commandLine();
        try (Draft draft = Draft.in(directory)) {
            write(root, String.join(" ", root.getCommandSpec().version()), draft);
            overwrite.publish(draft);
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILED, "cannot write to '" + directory + "': " + FileFailure.reason(e), e);
        }
    }

    private void write(CommandLine command, String version, Draft draft) throws IOException {
        Path page = directory.resolve(ManPage.name(command.getCommandSpec()) + ".1");
        overwrite.requireWritable(page);
        Files.writeString(draft.of(page), ManPage.of(command, version));
        for (CommandLine subcommand : command.getSubcommands().values()) {
            if (!subcommand.getCommandSpec().usageMessage().hidden()) {
                write(subcommand, version, draft);
            }
        }
    }
}
