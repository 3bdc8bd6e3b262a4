package org.kindling.peer.lab.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts bytes in virtual time, so the figures are the same on every machine. */
class TrafficRunTest {
    @Test
    @Tag("processes")
    void aMemberReceivesVotesAndPaymentsAboutOnce() {
        TrafficRun.Result result = new TrafficRun(20, 4, 1).run(Duration.ofSeconds(40), message -> {});

        assertThat(result.minimumBytes()).isBetween(2_900L, 3_400L);
        assertThat(result.bytesByKind().get("votes") + result.bytesByKind().get("transactions"))
                .isLessThan(result.minimumBytes() * 14 / 10);
        assertThat(result.bytes()).isLessThan(result.minimumBytes() * 33 / 10);
    }

    @Test
    void aLinkOfARestingNetworkTakesLittleInAMonth() {
        TrafficRun.Result result = new TrafficRun(4, 0, 1).run(Duration.ofMinutes(20), message -> {});

        assertThat(result.linkMegabytesAMonth()).isBetween(1L, 150L);
    }
}
