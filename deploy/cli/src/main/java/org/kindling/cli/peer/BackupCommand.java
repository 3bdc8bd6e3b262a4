package org.kindling.cli.peer;

import java.io.IOException;
import java.nio.file.Path;
import org.kindling.cli.option.DirectoryOption;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Printer;
import org.kindling.files.FileFailure;
import org.kindling.peer.shell.disk.store.PeerBackup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kindling backup}: copies the data directory of a peer. */
@Command(
        name = "backup",
        description = {
            "Copy the data directory of a peer, also while it runs.",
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

    private int reported;

    private record Result(Path copy, long bytes) {}

    @Override
    public void run() {
        Path data = directory.directory();
        try {
            long bytes = new PeerBackup(data).copyTo(copy, this::report);
            printer.result(new Result(copy, bytes), "copied " + (bytes >> 10) + " KiB to " + copy);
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
