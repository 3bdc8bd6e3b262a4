package org.kindling.client.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.file.FileHasher;

final class FileHashingTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16_385, 262_144, 262_145, 524_288, 524_289, 2_097_153, 3_145_728, 5_000_000})
    void oneReadingGivesTheHashesOfTheProtocol(int size, @TempDir Path directory) throws IOException {
        byte[] bytes = Bytes.random(new Random(size), size).unwrap();
        AtomicLong read = new AtomicLong();
        StageCounter counter =
                new StageCounter((stage, done, total) -> read.set(done), FileProgress.Stage.HASHING, size);

        assertThat(FileHashing.of(Files.write(directory.resolve("a"), bytes), "a", counter))
                .isEqualTo(new FileHasher().add(bytes, 0, size).finish("a"));
        assertThat(read).hasValue(size);
    }
}
