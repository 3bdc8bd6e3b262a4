package org.kindling.localnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FigureTableTest {
    private record Result(int peers, @Nullable Long height, Map<String, Map<String, Double>> trackers) {}

    @Test
    void eachFigureIsARowUnderItsPathInJson() {
        Result result = new Result(4, null, Map.of("udp://host/announce", Map.of("median", 0.25)));

        assertThat(FigureTable.rows(result))
                .containsExactly(
                        List.of("peers", "4"),
                        List.of("height", "none"),
                        List.of("trackers.udp://host/announce.median", "0.25"));
    }
}
