package org.kindling.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.PledgeSamples;

class VectorsTest {
    static List<EncodedValue> values() {
        return SampleValues.all();
    }

    @ParameterizedTest
    @MethodSource("values")
    void everySampleIsEncodedAsItsVector(EncodedValue value) throws Exception {
        assertThat(value.text()).isEqualTo(Files.readString(directory().resolve(value.name() + ".txt")));
    }

    @ParameterizedTest
    @MethodSource("values")
    void everyVectorSurvivesARoundTrip(EncodedValue value) throws Exception {
        byte[] bytes = bytesIn(Files.readString(directory().resolve(value.name() + ".txt")));

        assertThat(value.reader().again(bytes)).isEqualTo(bytes);
    }

    @Test
    void everyVectorFileBelongsToASample() throws Exception {
        try (Stream<Path> files = Files.list(directory())) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(values().stream()
                            .map(value -> value.name() + ".txt")
                            .toList());
        }
    }

    @Test
    void everyPayloadHasAVector() throws MalformedException {
        Set<PayloadKind> kinds = new LinkedHashSet<>();
        for (EncodedValue value : values()) {
            if (value.name().startsWith("transaction-")) {
                kinds.add(PayloadKind.of(LedgerReader.transaction(bytesIn(value.text()))));
            }
        }

        assertThat(kinds).containsExactlyInAnyOrder(PayloadKind.values());
        assertThat(kinds)
                .as("one kind for each record")
                .hasSize(Payload.class.getPermittedSubclasses().length
                        - 1
                        + PayloadV2.class.getPermittedSubclasses().length);
    }

    @Test
    void everyActOfAPledgeHasAVector() {
        assertThat(PledgeSamples.acts().values().stream()
                        .map(each ->
                                ((Payload.Pledging) each.body().payload()).act().getClass())
                        .distinct())
                .hasSameSizeAs(PledgeAct.Cases.class.getMethods());
    }

    private static byte[] bytesIn(String file) {
        StringBuilder hex = new StringBuilder();
        file.lines().filter(line -> line.startsWith("  ")).forEach(line -> hex.append(line.strip()));
        return Bytes.fromHex(hex.toString()).toArray();
    }

    private static Path directory() throws URISyntaxException, IOException {
        return Path.of(Objects.requireNonNull(VectorsTest.class.getResource("/vectors/wire"))
                .toURI());
    }
}
