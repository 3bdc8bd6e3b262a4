package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;

final class RecentResultsTest {
    private final List<Bytes> computed = new ArrayList<>();
    private final RecentResults<String> results = new RecentResults<>(bytes -> {
        computed.add(bytes);
        return bytes.hex();
    });

    @Test
    void aRepeatedArgumentIsComputedOnce() {
        for (String hex : List.of("ffffffff", "00000001", "ffffffff", "00000001")) {
            assertThat(results.of(Bytes.fromHex(hex))).isEqualTo(hex);
        }

        assertThat(computed).hasSize(2);
    }

    @Test
    void argumentsWithTheSamePlaceGetTheirOwnResults() {
        for (String hex : List.of("aa00000001", "bb00000001", "aa00000001")) {
            assertThat(results.of(Bytes.fromHex(hex))).isEqualTo(hex);
        }
    }
}
