package org.kindling.cli.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.files.Draft;
import picocli.CommandLine.Option;

/** {@code --overwrite}, for commands whose output is made again from time to time. */
public final class OverwriteOption {
    @Option(names = "--overwrite", description = "Replace output files that exist.")
    private boolean isAllowed;

    /** Fails if the file exists and may not be replaced. */
    public void requireWritable(Path file) {
        if (!isAllowed && Draft.isTaken(file)) {
            throw new CommandFailed(
                    ExitCode.REFUSED,
                    "'" + file
                            + "' already exists and was not changed; choose another name or directory, or add --overwrite");
        }
    }

    /** Moves finished files to their destination. */
    public void publish(Draft draft) throws IOException {
        if (isAllowed) {
            draft.overwrite();
        } else {
            draft.publish();
        }
    }

    /** Deletes a file of an earlier run that this one does not make, if files may be replaced. */
    public void deleteOutdated(Path file) throws IOException {
        if (isAllowed) {
            Files.deleteIfExists(file);
        }
    }
}
