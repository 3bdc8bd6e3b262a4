package org.kindling.peer.core.discovery.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.NETWORK;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.discovery.task.ConnectedPeers;
import org.kindling.peer.core.discovery.task.RandomChoices;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.protocol.identity.Door;
import org.kindling.protocol.identity.Endpoint;

class TrackerProbesTest {
    private static final String VICTIM = "198.51.100.7";
    private static final TrackerProbes.Claim CLAIM =
            new TrackerProbes.Claim("http://tracker", TrackerProbes.Freshness.JUST_NOW);

    private final TrackerProbes probes = new TrackerProbes(
            new DiscoveryFixture(1, List.of(), List.of()).discovery.book(),
            new ConnectedPeers(1),
            new RandomChoices(new SplittableRandom(1)),
            5_000,
            (tracker, reason) -> {});
    private final Outbox out = new Outbox();
    private int peers;

    private void plan(String host, int port, long nowMillis) {
        Endpoint endpoint = new Endpoint(host, port);
        Door door = new Door(RemotePeer.of(NETWORK, ++peers, endpoint).node(), endpoint);
        probes.plan(new TrackerProbes.Probe(CLAIM, door), nowMillis);
    }

    private List<Action.Dial> wake(Predicate<Door> isExcluded) {
        probes.wake(0, isExcluded, out);
        List<Action.Dial> dials = dials(out.drain());
        dials.forEach(dial -> probes.failed(dial.link()));
        return dials;
    }

    private List<Action.Dial> wake() {
        return wake(door -> false);
    }

    @Test
    void hostIsProbedOnceInTenMinutesWhateverNodeIdsAreClaimed() {
        IntStream.range(0, 8).forEach(i -> plan(VICTIM, 9_000 + i, 0));
        List<Action.Dial> atOnce = wake();
        plan(VICTIM, 9_000, TrackerProbes.HOST_MILLIS - 1);
        List<Action.Dial> soon = wake();
        plan(VICTIM, 9_000, TrackerProbes.HOST_MILLIS);
        List<Action.Dial> later = wake();

        assertThat(atOnce).hasSize(1);
        assertThat(soon).isEmpty();
        assertThat(later).hasSize(1);
    }

    @Test
    void eachLocalPortCountsAsAHost() {
        plan("127.0.0.1", 9_000, 0);
        plan("127.0.0.1", 9_001, 0);
        plan("127.0.0.1", 9_000, 0);

        assertThat(wake()).hasSize(2);
    }

    @Test
    void bannedPeerIsNotProbed() {
        plan(VICTIM, 9_000, 0);
        plan("198.51.100.8", 9_000, 0);

        List<Action.Dial> dials = wake(door -> door.endpoint().host().equals(VICTIM));

        assertThat(dials).extracting(dial -> dial.endpoint().host()).containsExactly("198.51.100.8");
    }

    @Test
    void numberOfProbedHostsInTenMinutesIsBounded() {
        int probed = 0;
        for (int i = 0; i < 2 * TrackerProbes.HOSTS_MAX; i++) {
            plan("11." + i / 256 + "." + i % 256 + ".1", 9_000, i);
            probed += wake().size();
        }

        assertThat(probed).isEqualTo(TrackerProbes.HOSTS_MAX);
    }
}
