package org.kindling.peer.shell.disk.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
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

    @Test
    void slotsBeyondTheLargestAreUnknown() {
        assertThat(SignerFile.decode("ab cd my data\n7 9007199254740992\n".getBytes(UTF_8)))
                .contains(new SignerFile("ab", "cd", "my data", Optional.empty()));
    }

    @Test
    void changedContentIsNoRecordOrAnotherOne() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            long source = random.nextLong() >>> random.nextInt(1, Long.SIZE);
            byte[] content = ("ab cd my data\n" + source + " 9\n").getBytes(UTF_8);
            content[random.nextInt(content.length)] = (byte) random.nextInt(256);

            assertNoRecordOrStable(content);
        }
    }

    static void assertNoRecordOrStable(byte[] content) {
        SignerFile.decode(content)
                .ifPresent(
                        record -> assertThat(SignerFile.decode(record.encode())).contains(record));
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
