package org.kindling.tracker.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;

final class PemFuzzTest {
    @FuzzTest(maxDuration = "60s")
    void whatWasPickedIsPickedAgain(byte[] file) {
        String keys = Pem.keys(Bytes.wrap(file));

        assertThat(Pem.keys(Bytes.wrap(keys.getBytes(US_ASCII)))).isEqualTo(keys);
    }

    @Test
    void blocksAreSortedByKindWhateverStandsBetweenThem() {
        List<String> labels = List.of("CERTIFICATE", "PRIVATE KEY", "EC PRIVATE KEY", "EC PARAMETERS");
        List<String> between = List.of("", "\n", "Bag Attributes: Schlüssel\n", "-----\n");
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 200; round++) {
            StringBuilder file = new StringBuilder();
            StringBuilder certificates = new StringBuilder();
            StringBuilder keys = new StringBuilder();
            for (int left = random.nextInt(6); left > 0; left--) {
                String label = labels.get(random.nextInt(labels.size()));
                String block =
                        "-----BEGIN " + label + "-----\n" + random.nextInt(1_000) + "\n-----END " + label + "-----\n";
                file.append(between.get(random.nextInt(between.size()))).append(block);
                certificates.append(label.equals("CERTIFICATE") ? block : "");
                keys.append(label.contains("KEY") ? block : "");
            }
            String text = file.toString().replace("\n", random.nextBoolean() ? "\n" : " \r\n");
            Bytes saved = Bytes.wrap(text.getBytes(random.nextBoolean() ? UTF_8 : UTF_16));

            assertThat(Pem.certificates(saved)).isEqualTo(certificates.toString());
            assertThat(Pem.keys(saved)).isEqualTo(keys.toString());
        }
    }
}
