package org.kindling.cli.tracker;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.kindling.cli.support.CommandFailed;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.NewFile;
import org.kindling.cli.support.SecretFile;
import org.kindling.files.FileFailure;
import org.kindling.files.TextFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;

/** The key of a tracker in its data directory: 64 hexadecimal digits in a file that only its owner may read. */
final class TrackerKey {
    private static final String NAME = "tracker.key";

    private TrackerKey() {}

    /** Reads the stored key; without one, stores {@code fresh} and returns it. */
    static KeyPair in(Path directory, KeyPair fresh) {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            NewFile.write(file, (fresh.seed().hex() + "\n").getBytes(US_ASCII), NewFile.PRIVATE);
            return fresh;
        }
        try {
            SecretFile.requirePrivate(file);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.REFUSED, FileFailure.reason(e), e);
        }
        try {
            return KeyPair.fromSeed(Bytes.fromHex(TextFile.value(file)));
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.FAILED,
                    "'" + file
                            + "' is not the key of a tracker; restore it from a backup, or move it away to create a new key",
                    e);
        }
    }
}
