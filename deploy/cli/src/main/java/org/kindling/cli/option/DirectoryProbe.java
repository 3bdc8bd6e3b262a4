package org.kindling.cli.option;

import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.FileFailure;
import org.kindling.files.NodeKeyFile;

/** Checks of a data directory that neither lock nor change it. */
public final class DirectoryProbe {
    private DirectoryProbe() {}

    /** Rejects a path that is a file. */
    public static void rejectFile(Path directory) {
        if (Files.isRegularFile(directory)) {
            throw new CommandFailed(ExitCode.USAGE, "--data is '" + directory + "', which is not a directory");
        }
    }

    /** Rejects a directory that this user may not read and write. */
    public static void rejectForbidden(Path directory) {
        FileFailure.hidden(directory).ifPresent(reason -> {
            throw new CommandFailed(ExitCode.FAILED, "'" + directory + "' cannot be used: " + reason);
        });
        boolean isUsable = Files.isReadable(directory) && Files.isWritable(directory) && Files.isExecutable(directory);
        if (Files.isDirectory(directory) && !isUsable) {
            throw new CommandFailed(ExitCode.FAILED, FileFailure.forbidden(directory));
        }
    }

    /** Whether a peer has run in this directory. Rationale: deriving its node id would load the cryptography. */
    public static boolean hasPeer(Path directory) {
        return Files.isRegularFile(NodeKeyFile.in(directory).path());
    }
}
