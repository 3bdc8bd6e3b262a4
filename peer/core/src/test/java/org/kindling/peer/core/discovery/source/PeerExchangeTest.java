package org.kindling.peer.core.discovery.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peerRequests;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.session.Session;

class PeerExchangeTest {
    private static final long FOUR_MINUTES = 240_000;

    private final DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(), List.of());

    @Test
    void newOutboundLinkIsAskedAtOnce() {
        fixture.discovery.learned(List.of(peer(1).record()), "source", fixture.now);
        Action.Dial dial = fixture.nextDials(1_000).get(0);

        fixture.answer(dial, peer(1));

        assertThat(peerRequests(fixture.wake())).isOne();
    }

    @Test
    void pausesBetweenRequestsDoubleUpToAMinute() {
        fixture.connectInbound(peer(1));

        List<Long> pauses = pausesBetweenQuestions(FOUR_MINUTES);

        assertThat(pauses.subList(0, 5))
                .satisfiesExactly(about(2_000), about(4_000), about(8_000), about(16_000), about(32_000));
        assertThat(pauses.subList(5, pauses.size())).isNotEmpty().allSatisfy(about(60_000));
    }

    @Test
    void scheduleRestartsAfterTheLastLinkWasLost() {
        Session session = fixture.connectInbound(peer(1));
        pausesBetweenQuestions(FOUR_MINUTES);
        fixture.sessions.closed(session.link());
        fixture.discovery.lost(session, fixture.now);
        fixture.wake();

        fixture.connectInbound(peer(2));

        assertThat(pausesBetweenQuestions(FOUR_MINUTES).get(0)).isCloseTo(2_000, Percentage.withPercentage(11));
    }

    @Test
    void changesOfValidatorsAskEveryLinkAtOnceAndThenAfterAPause() {
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));
        pausesBetweenQuestions(FOUR_MINUTES);

        fixture.discovery.validatorsChange(fixture.now);
        assertThat(peerRequests(fixture.wake())).isEqualTo(2);
        fixture.discovery.validatorsChange(fixture.now);

        assertThat(peerRequests(fixture.wake())).isZero();
        assertThat(pausesBetweenQuestions(3_000)).containsExactly(2_000L);
    }

    private static Consumer<Long> about(long millis) {
        return pause -> assertThat(pause).isCloseTo(millis, within(millis / 9));
    }

    private List<Long> pausesBetweenQuestions(long duringMillis) {
        List<Long> pauses = new ArrayList<>();
        long end = fixture.now + duringMillis;
        long last = fixture.now;
        while (fixture.now < end) {
            if (peerRequests(fixture.advanceTo(end)) > 0) {
                pauses.add(fixture.now - last);
                last = fixture.now;
            }
        }
        return pauses;
    }
}
