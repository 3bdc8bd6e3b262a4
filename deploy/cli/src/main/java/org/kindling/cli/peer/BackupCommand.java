package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Path;
import org.kindling.api.file.FileSizes;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.peer.club.files.FileService;
import org.kindling.peer.shell.Services;
import org.kindling.peer.shell.disk.store.PeerBackup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kindling backup}: copies the data directory of a peer. */
@Command(
        name = "backup",
        description = {
            "Copy the data directory of a peer with the files that it stores, also while it runs.",
            "To restore it, stop the peer, put the copy in place of the data directory, and start the peer as usual."
                    + " Wallets, such as the key of a validator, are files of their own: copy them too."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  kindling backup --data me backup/me")
public final class BackupCommand implements Runnable {
    private static final int STEP_PERCENT = 10;

    @Mixin
    private Printer printer;

    @Mixin
    private DirectoryOption directory;

    @Parameters(paramLabel = "COPY", description = "New directory for the copy.")
    private Path copy;

    @Option(names = "--no-files", description = "Leave out the contents of files; other peers may have them.")
    private boolean isWithoutFiles;

    private int reported;

    private record Result(Path copy, long bytes, boolean includesFiles, long fileBytes) {}

    @Override
    public void run() {
        Path data = directory.directory();
        try {
            PeerBackup.Size size =
                    new PeerBackup(data).copyTo(copy, Services.installed(), !isWithoutFiles, this::report);
            printer.result(
                    new Result(copy, size.bytes(), !isWithoutFiles, size.fileBytes()),
                    "copied " + (size.bytes() >> 10) + " KiB to " + copy);
            if (FileService.hasContents(data)) {
                printer.message(
                        isWithoutFiles
                                ? "the copy has no contents of files; a restored peer fetches them from other peers,"
                                        + " as far as those have them"
                                : "the copy includes the files that this peer stores ("
                                        + FileSizes.words(size.fileBytes())
                                        + "); it keeps them also after they are erased");
            }
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILED, "no backup was made: " + FileFailure.reason(e), e);
        }
    }

    private void report(int percent) {
        if (percent >= reported + STEP_PERCENT) {
            reported = percent / STEP_PERCENT * STEP_PERCENT;
            printer.message(reported + " % copied");
        }
    }
}
