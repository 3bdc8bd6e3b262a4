package org.kindling.peer.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.saved;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.storage.SavedPeer;

class BookSaverTest {
    private final DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(), List.of());

    @Test
    void firstLinkIsSavedWithinASecondOfAnEarlierSave() {
        learnOf(1);
        fixture.now += Limits.standard().discovery().bookSaveMillis();
        assertThat(saved(fixture.wake())).hasSize(1);
        learnOf(2);

        Action.Dial dial = fixture.nextDials(60_000).get(0);
        while (!dial.expected().equals(Optional.of(peer(2).node()))) {
            fixture.refuse(dial);
            dial = fixture.nextDials(60_000).get(0);
        }
        fixture.answer(dial, peer(2));
        fixture.wake();
        fixture.now += 1_000;

        assertThat(saved(fixture.wake()))
                .filteredOn(peer -> peer.lastMetMillis() > 0)
                .extracting(SavedPeer::node)
                .containsExactly(peer(2).node());
    }

    @Test
    void inboundPeersWithNewIdentitiesDoNotCauseEndlessWrites() {
        int written = 0;
        for (int number = 1; number <= 60; number++) {
            written += saved(learnOf(number)).isEmpty() ? 0 : 1;
            fixture.connectInbound(peer(number));
            written += saved(fixture.wake()).isEmpty() ? 0 : 1;
            fixture.now += 1_000;
        }

        assertThat(written).as("after 1, 2, 4, 8, 16 and 30 seconds more").isBetween(5, 7);
    }

    @Test
    void newContactsAloneAreSavedAtTheNormalInterval() {
        learnOf(1);
        fixture.now += 1_000;

        assertThat(saved(fixture.wake())).isEmpty();
    }

    private List<Action> learnOf(int number) {
        fixture.discovery.learned(List.of(peer(number).record()), "source", fixture.now);
        return fixture.wake();
    }
}
