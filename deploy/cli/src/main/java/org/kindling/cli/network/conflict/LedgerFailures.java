package org.kindling.cli.network.conflict;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.Redaction;
import org.kindling.files.FileFailure;
import org.kindling.files.NewerFormat;
import org.kindling.files.NodeKeyFile;
import org.kindling.peer.shell.transfer.LedgerComparison;
import org.kindling.peer.shell.transfer.NetworkFile;

/** Why two ledgers cannot be compared, as messages and exit codes. */
final class LedgerFailures {
    private LedgerFailures() {}

    static void requirePeer(Path data) {
        if (!Files.exists(NodeKeyFile.in(data).path())) {
            throw new CommandFailed(
                    ExitCode.USAGE, "'" + data + "' is no data directory of a peer; name one with --data DIR");
        }
    }

    static void requireOther(Path other) {
        if (!Files.exists(other)) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the other side must be an existing data directory, or a file that 'kindling network export FILE' wrote there; '"
                            + Redaction.of(other.toString()) + "' does not exist");
        }
    }

    static CommandFailed of(IOException error) {
        if (error instanceof NetworkFile.Invalid) {
            return new CommandFailed(ExitCode.VERIFICATION_FAILED, String.valueOf(error.getMessage()), error);
        }
        return error instanceof LedgerComparison.Mismatch || error instanceof NewerFormat
                ? new CommandFailed(ExitCode.REFUSED, String.valueOf(error.getMessage()), error)
                : new CommandFailed(ExitCode.FAILED, FileFailure.reason(error), error);
    }
}
