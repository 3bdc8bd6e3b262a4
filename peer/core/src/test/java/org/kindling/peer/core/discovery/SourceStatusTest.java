package org.kindling.peer.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.PeerView.Standing;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.core.discovery.dial.StaleTip;

/** The machine-readable status of each source. */
class SourceStatusTest {
    private static final Seed DNS = Seed.dns("seed.example:7000");

    private static Standing standing(DiscoveryFixture fixture, String kind) {
        return fixture.discovery.neighbourhood().sources().stream()
                .filter(source -> source.kind().equals(kind))
                .map(PeerView.Source::standing)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void trackerIsWaitingThenWorksThenFails() {
        DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(TRACKER), List.of());
        DiscoveryFixture.SilentTracker silence = new DiscoveryFixture.SilentTracker(fixture, TRACKER);

        Standing before = standing(fixture, "tracker");
        silence.end();
        Standing answered = standing(fixture, "tracker");
        silence.begin();

        assertThat(List.of(before, answered, standing(fixture, "tracker")))
                .containsExactly(Standing.WAITING, Standing.WORKS, Standing.FAILS);
    }

    @Test
    void seedIsWaitingThenFailsThenWorks() {
        DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(), List.of(DNS), List.of());
        fixture.advanceTo(fixture.now + 5_000);
        Standing asked = standing(fixture, "dns-seed");

        fixture.wake();
        fixture.now += 5_000;
        fixture.wake();
        fixture.failSeed(DNS);
        Standing silent = standing(fixture, "dns-seed");
        fixture.now += 60_000;
        fixture.wake();
        fixture.seedAnswers(DNS, List.of(peer(1).endpoint()));

        assertThat(List.of(asked, silent, standing(fixture, "dns-seed")))
                .containsExactly(Standing.WAITING, Standing.FAILS, Standing.WORKS);
    }

    @Test
    void rememberedPeersWorkUntilAllHaveFailedSeveralTimes() {
        DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(), remembered(peers(2)));

        Standing first = standing(fixture, "address-book");
        for (int i = 0; i < 3; i++) {
            dials(fixture.wake()).forEach(fixture::refuse);
            fixture.now += 60_000;
        }

        assertThat(first).isEqualTo(Standing.WORKS);
        assertThat(standing(fixture, "address-book")).isEqualTo(Standing.FAILS);
        assertThat(fixture.discovery.neighbourhood().worthACall()).isZero();
    }

    @Test
    void manualPeersAreOffIfThereAreNone() {
        DiscoveryFixture withoutManualPeers = new DiscoveryFixture(1, List.of(), List.of());
        DiscoveryFixture named = new DiscoveryFixture(1, List.of(), List.of(), peer(1).door());

        assertThat(standing(withoutManualPeers, "manual")).isEqualTo(Standing.OFF);
        assertThat(standing(named, "manual")).isEqualTo(Standing.WORKS);
        assertThat(standing(withoutManualPeers, "peer-exchange")).isEqualTo(Standing.WAITING);
    }

    @Test
    void staleTipIsWaitingBeforeItFails() {
        DiscoveryFixture fixture = new DiscoveryFixture(1, List.of(), List.of());
        fixture.connectInbound(peer(1));
        fixture.wake();
        fixture.tipStuckAt = fixture.now;

        fixture.now += StaleTip.INTERVALS_DOUBTFUL * StaleTip.INTERVAL_MILLIS_MIN + 1_000;
        fixture.wake();
        Standing doubtful = standing(fixture, "stale-tip");
        fixture.now += StaleTip.INTERVALS_STALE * StaleTip.INTERVAL_MILLIS_MIN;
        fixture.wake();

        assertThat(doubtful).isEqualTo(Standing.WAITING);
        assertThat(standing(fixture, "stale-tip")).isEqualTo(Standing.FAILS);
    }
}
