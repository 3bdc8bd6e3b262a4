package org.kindling.localnet.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Peers on one machine start in batches, and the start fails when no further peer gets a link. */
final class PeerWavesTest {
    private static final int PEERS = 100;

    private final Set<Integer> linked = new LinkedHashSet<>();
    private final List<String> messages = new ArrayList<>();
    private long nanos;
    private int linksEachSecond;

    private final PeerWaves<Integer> waves =
            new PeerWaves<>(PEERS, linked::contains, messages::add, this::passOneSecond, () -> nanos);

    private boolean passOneSecond() {
        nanos += Duration.ofSeconds(1).toNanos();
        for (int i = 0; i < linksEachSecond; i++) {
            linked.add(linked.size());
        }
        return false;
    }

    @Test
    void nextBatchStartsWhenThePreviousOneIsLinked() {
        linksEachSecond = 1;

        for (int peer = 0; peer < PEERS; peer++) {
            waves.started(peer);
        }

        assertThat(linked).hasSize(PEERS);
        assertThat(messages).contains("23 of 100 peers linked").endsWith("100 of 100 peers linked");
    }

    @Test
    void stallOfOneMinuteFailsWithAdvice() {
        assertThatThrownBy(() -> {
                    for (int peer = 0; peer < PEERS; peer++) {
                        waves.started(peer);
                    }
                })
                .isInstanceOf(StartFailed.class)
                .hasMessageContainingAll("0 of 100 peers have links", "60 s", "--peers 50", "--slot");
    }
}
