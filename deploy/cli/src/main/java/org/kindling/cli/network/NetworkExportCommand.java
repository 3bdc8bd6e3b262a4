package org.kindling.cli.network;

import java.io.IOException;
import java.nio.file.Path;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.peer.club.files.FileService;
import org.kindling.peer.shell.transfer.NetworkExport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling network export}: writes the rules and the chain of a network to one file. */
@Command(
        name = "export",
        description = {
            "Write the rules and the chain of a network to one file, also while the peer runs.",
            "The file contains no keys of peers, no addresses and no contents of files. Only its owner can read it, because it contains the secret"
                    + " of a private network."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling network export --data me village.kindling")
final class NetworkExportCommand implements Runnable {
    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption directory;

    @Parameters(paramLabel = "FILE", description = "New file.")
    private Path file;

    @Override
    public void run() {
        Path data = directory.directory();
        try {
            Transfer.print(
                    new NetworkExport(data, file).run(new Transfer(printer, "exported")), "exported", file, printer);
            if (FileService.hasContents(data)) {
                printer.message("the export lists the files, but lacks their contents; for those, use 'kindling backup'"
                        + " or 'kindling file get --all'");
            }
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "nothing was exported: " + FileFailure.reason(e), e);
        }
    }
}
