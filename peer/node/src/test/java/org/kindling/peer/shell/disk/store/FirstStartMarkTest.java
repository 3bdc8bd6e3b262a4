package org.kindling.peer.shell.disk.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FirstStartMarkTest {
    @TempDir
    private Path directory;

    private Path mark;

    @BeforeEach
    void create() throws IOException {
        mark = directory.resolve("validator-1.wallet.peer");
        FirstStartMark.write(mark);
    }

    private static boolean isValid(Path file) throws IOException {
        return FirstStartMark.isValid(file, System.currentTimeMillis());
    }

    @Test
    void onlyTheOriginalCountsAndOnlyForAWeek() throws IOException {
        Path copy = Files.copy(
                mark,
                Files.createDirectory(directory.resolve("safe")).resolve(mark.getFileName()),
                StandardCopyOption.COPY_ATTRIBUTES);

        assertThat(isValid(mark)).isTrue();
        assertThat(isValid(copy)).isFalse();
        assertThat(FirstStartMark.isValid(
                        mark, Instant.now().plus(Duration.ofDays(8)).toEpochMilli()))
                .isFalse();
    }

    @Test
    void aCopyThatIsPutBackLaterDoesNotCount() throws IOException {
        SignerFile written = SignerFile.read(mark).orElseThrow();

        Files.writeString(mark, "0 " + written.node() + " " + (Long.parseLong(written.directory()) - 3_600_000));

        assertThat(isValid(mark)).isFalse();
    }

    @Test
    void theFirstStartReplacesIt() throws IOException {
        new SignerFile("ab", "cd", "me", Optional.empty()).write(mark);

        assertThat(isValid(mark)).isFalse();
    }
}
