package org.kindling.peer.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView.KnownPeer;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;

/** The list of known peers that an operator sees. */
class KnownPeerListTest {
    private static KnownPeer find(DiscoveryFixture fixture, RemotePeer peer) {
        return fixture.discovery.knownPeers(10).stream()
                .filter(known -> known.endpoint().equals(peer.endpoint()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKnownPeerHasTheTimeAndReasonOfItsLatestFailureUntilItAnswers() {
        DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(), remembered(peers(1)));
        Action.Dial first = dials(fixture.wake()).get(0);
        long failedAt = fixture.now;
        fixture.refuse(first);

        KnownPeer refused = find(fixture, peer(1));
        Action.Dial second = fixture.nextDials(60_000).get(0);
        fixture.answer(second, peer(1));

        assertThat(refused.refusal().orElseThrow().reason()).contains("connection refused");
        assertThat(refused.lastTriedMillis()).isEqualTo(failedAt);
        assertThat(refused.isLinked()).isFalse();
        KnownPeer linked = find(fixture, peer(1));
        assertThat(linked.refusal()).isEmpty();
        assertThat(linked.isLinked()).isTrue();
        assertThat(linked.lastTriedMillis()).isEqualTo(fixture.now);
    }

    @Test
    void aFailureIsOverWhenThePeerConnectsItself() {
        DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(), remembered(peers(1)));
        fixture.refuse(dials(fixture.wake()).get(0));
        fixture.now += 1_000;

        Session link = fixture.connectInbound(peer(1));
        KnownPeer linked = find(fixture, peer(1));
        fixture.lose(link);

        assertThat(linked.refusal()).isEmpty();
        assertThat(linked.isLinked()).isTrue();
        assertThat(find(fixture, peer(1)).refusal()).isEmpty();
        assertThat(find(fixture, peer(1)).isLinked()).isFalse();
    }

    @Test
    void manualPeersComeFirstThenThoseTriedLast() {
        DiscoveryFixture fixture = new DiscoveryFixture(
                1,
                List.of(),
                List.of(remembered(peer(1), 7_000, false), remembered(peer(2), 9_000, false)),
                peer(3).door());

        List<KnownPeer> all = fixture.discovery.knownPeers(10);

        assertThat(all)
                .extracting(KnownPeer::endpoint)
                .containsExactly(peer(3).endpoint(), peer(2).endpoint(), peer(1).endpoint());
        assertThat(all).extracting(KnownPeer::isManual).containsExactly(true, false, false);
        assertThat(fixture.discovery.knownPeers(1)).isEqualTo(all.subList(0, 1));
    }
}
