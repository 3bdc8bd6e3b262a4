package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.protocol.ledger.Slot;

final class SignerFileTest {
    @Test
    void aRecordReplacesLongerShorterAndEquallyLongOnes(@TempDir Path directory) throws IOException {
        assertEachIsReadBack(directory.resolve("validator-1.wallet.peer"));
    }

    /** Covers the read-only case only in a process without root privileges. */
    @Test
    void aReadOnlyDirectoryDoesNotFreezeTheRecord(@TempDir Path directory) throws IOException {
        Path file = Files.createFile(directory.resolve("validator-1.wallet.peer"));
        directory.toFile().setWritable(false);

        assertEachIsReadBack(file);
    }

    private static void assertEachIsReadBack(Path file) throws IOException {
        for (long source : new long[] {7, 8, 9, 10, 11, 1_000, 12}) {
            LastSigned signed = new LastSigned(Slot.of(source), Slot.of(source + 1), false);
            SignerFile record = new SignerFile("ab", "cd", "my data", Optional.of(signed));

            record.write(file);

            assertThat(SignerFile.read(file)).contains(record);
        }
    }
}
