package org.kindling.cli.option;

import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.FileFailure;
import org.kindling.files.NodeKeyFile;

/** Checks of a data directory that neither lock nor change it. */
public final class PeerFolderProbe {
    private PeerFolderProbe() {}

    /** Rejects a path that is a file. */
    public static void rejectFile(Path folder) {
        if (Files.isRegularFile(folder)) {
            throw new CommandFailed(ExitCode.USAGE, "--data is '" + folder + "', which is not a directory");
        }
    }

    /** Rejects a directory that this user may not read and write. */
    public static void rejectForbidden(Path folder) {
        FileFailure.hidden(folder).ifPresent(reason -> {
            throw new CommandFailed(ExitCode.FAILED, "'" + folder + "' cannot be used: " + reason);
        });
        boolean isUsable = Files.isReadable(folder) && Files.isWritable(folder) && Files.isExecutable(folder);
        if (Files.isDirectory(folder) && !isUsable) {
            throw new CommandFailed(ExitCode.FAILED, FileFailure.forbidden(folder));
        }
    }

    /** Whether a peer has run in this directory. Rationale: deriving its node id would load the cryptography. */
    public static boolean hasPeer(Path folder) {
        return Files.isRegularFile(NodeKeyFile.in(folder).path());
    }
}
