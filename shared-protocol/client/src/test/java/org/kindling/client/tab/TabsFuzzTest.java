package org.kindling.client.tab;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;

/** Any store and any tab proof is read or refused, and never crashes its reader. */
class TabsFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void store(byte[] bytes) throws IOException {
        Path directory = Files.createTempDirectory("till");
        Path file = directory.resolve("till");
        try {
            Till till = Till.open(file, Counter.BAR.address());
            till.journal.apply(() -> {
                till.journal.put(Bytes.of((byte) 't'), Bytes.of(bytes));
                till.journal.put(Bytes.of((byte) 'v'), Bytes.of(bytes));
                return till;
            });
            Files.write(file, bytes, StandardOpenOption.APPEND);
            readOrRefuse(() -> Till.open(file).tabs());
            readOrRefuse(() -> Till.open(file).charter());
        } finally {
            Files.deleteIfExists(file);
            Files.deleteIfExists(directory.resolve("till.lock"));
            Files.delete(directory);
        }
    }

    private static void readOrRefuse(Journal.Change<?> reading) {
        try {
            reading.run();
        } catch (IOException refused) {
            assertThat(refused).hasMessageContaining("till");
        }
    }

    @FuzzTest(maxDuration = "60s")
    void proof(byte[] bytes) {
        String text = TabProof.PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        try {
            assertThat(TabProof.parse(text).text()).isEqualTo(text);
        } catch (MalformedException refused) {
            assertThat(refused).hasMessageContaining("no tab proof");
        }
    }
}
