package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.protocol.Bytes;

final class JournalTest {
    private static final Bytes KEY = Bytes.of((byte) 1);

    @TempDir
    private Path directory;

    private static void put(Journal journal, Bytes value) throws IOException {
        journal.apply(() -> {
            journal.put(KEY, value);
            return value;
        });
    }

    private static Optional<Bytes> value(Journal journal) throws IOException {
        return journal.apply(() -> journal.value(KEY));
    }

    private static Bytes bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    @Test
    void aTornTailLosesOnlyTheChangeThatWasNotConfirmed() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Path file = directory.resolve("seed-" + seed);
            Bytes confirmed = bytes(random, 1 + random.nextInt(300));
            put(new Journal(file), confirmed);
            int whole = (int) Files.size(file);
            put(new Journal(file), bytes(random, 1 + random.nextInt(300)));
            byte[] all = Files.readAllBytes(file);
            int cut = whole + random.nextInt(all.length - whole);
            Arrays.fill(all, cut, all.length, (byte) 0);
            Files.write(file, random.nextBoolean() ? all : Arrays.copyOf(all, cut));

            assertThat(value(new Journal(file))).as("seed %s", seed).contains(confirmed);
            put(new Journal(file), KEY);
            assertThat(value(new Journal(file))).as("seed %s", seed).contains(KEY);
        }
    }

    @Test
    void damageBeforeTheLastChangeIsReportedAndLeftAsItIs() throws IOException {
        Path file = directory.resolve("journal");
        put(new Journal(file), KEY);
        int beforeLast = (int) Files.size(file);
        put(new Journal(file), KEY.concat(KEY));
        byte[] whole = Files.readAllBytes(file);

        // The first line and the generation have 24 bytes.
        for (int at = 24; at < beforeLast; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(file, damaged);

            assertThatThrownBy(() -> value(new Journal(file))).as("byte %s", at).hasMessageContaining("is damaged");
            assertThat(file).hasBinaryContent(damaged);
        }
    }

    @Test
    void theFileStaysSmallAndOtherReadersFollowIt() throws IOException {
        Path file = directory.resolve("journal");
        Journal writer = new Journal(file);
        Journal reader = new Journal(file);
        Random random = new Random(1);

        for (int change = 0; change < 200; change++) {
            Bytes value = bytes(random, 8_000);
            put(writer, value);

            assertThat(value(reader)).contains(value);
            assertThat(Files.size(file)).isLessThanOrEqualTo(Journal.COMPACTION_BYTES_MIN);
        }
    }
}
