package org.kindling.peer.core.discovery.resilience;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.protocol.message.Message;

class PeerReachTest {
    private static final long HOUR_MILLIS = 3_600_000;

    private final PeerReach peerReach = new PeerReach();

    @Test
    void linkCountsOnceAtEachEnd() {
        peerReach.received(DiscoveryFixture.peer(1).node(), new Message.Reach(8, 8), 0);

        assertThat(peerReach.contacts(new Message.Reach(4, 4), 100)).containsExactly(4, 8);
    }

    @Test
    void inboundContactsEqualOutboundContactsOnAverage() {
        assertThat(peerReach.contacts(new Message.Reach(0, 20), 101)).containsExactly(36);
    }

    @Test
    void contactsAreBoundedByTheNumberOfOtherPeers() {
        peerReach.received(DiscoveryFixture.peer(1).node(), new Message.Reach(5, 60_000), 0);

        assertThat(peerReach.contacts(new Message.Reach(4, 4), 10)).containsExactly(9, 9);
    }

    @Test
    void onlyTheLatestReportOfEachPeerCountsUntilItExpires() {
        peerReach.received(DiscoveryFixture.peer(1).node(), new Message.Reach(2, 2), 0);
        peerReach.received(DiscoveryFixture.peer(1).node(), new Message.Reach(3, 3), 1);
        peerReach.received(DiscoveryFixture.peer(2).node(), new Message.Reach(5, 5), HOUR_MILLIS + 1);
        assertThat(peerReach.contacts(new Message.Reach(1, 1), 100)).containsExactly(1, 3, 5);

        peerReach.dropExpired(HOUR_MILLIS + 2);

        assertThat(peerReach.contacts(new Message.Reach(1, 1), 100)).containsExactly(1, 5);
    }

    @Test
    void sampleIsBounded() {
        for (int number = 1; number <= 1_000; number++) {
            peerReach.received(DiscoveryFixture.peer(number).node(), new Message.Reach(5, 5), 0);
        }

        List<Integer> contacts = peerReach.contacts(new Message.Reach(5, 5), 100);

        assertThat(contacts).hasSize(65);
    }
}
