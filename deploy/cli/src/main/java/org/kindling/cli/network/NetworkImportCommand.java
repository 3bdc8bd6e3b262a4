package org.kindling.cli.network;

import java.io.IOException;
import java.nio.file.Path;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.cli.support.ShellWord;
import org.kindling.files.FileFailure;
import org.kindling.files.NewerFormat;
import org.kindling.peer.shell.transfer.NetworkFile;
import org.kindling.peer.shell.transfer.NetworkImport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling network import}: creates the data directory of a new peer from an exported network. */
@Command(
        name = "import",
        description = {
            "Create the data directory of a new peer from a file of 'network export'.",
            "Every block is checked. The peer has an identity of its own, and starts without any connection."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  kindling network import village.kindling --data me",
            "  kindling peer --data me --join kindling:…            continue with other peers"
        })
final class NetworkImportCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption directory;

    @Parameters(paramLabel = "FILE", description = "File that 'network export' wrote.")
    private Path file;

    @Override
    public void run() {
        Path data = directory.directory();
        try {
            NetworkFile.Summary network = new NetworkImport(file, data).run(new Transfer(printer, "imported"));
            Transfer.print(network, "imported", data, printer);
            String invitation = network.spec().membership().isPrivate()
                    ? " --join INVITATION, because a private network admits the new peer only with one"
                    : "";
            printer.message("start the peer: kindling peer --data " + ShellWord.of(data) + invitation);
        } catch (NetworkFile.Invalid e) {
            throw new CommandFailed(ExitCode.VERIFICATION_FAILED, String.valueOf(e.getMessage()), e);
        } catch (NewerFormat e) {
            throw new CommandFailed(ExitCode.REFUSED, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "nothing was imported: " + FileFailure.reason(e), e);
        }
    }
}
