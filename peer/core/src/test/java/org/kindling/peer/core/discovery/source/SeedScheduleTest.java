package org.kindling.peer.core.discovery.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.facts;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.Seed;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.discovery.addressbook.UnidentifiedAddresses;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;

class SeedScheduleTest {
    private static final Seed DNS = Seed.dns("Seed.Example:7000");
    private static final int MINUTE = 60_000;
    private static final long TRACKERS_PATIENCE_AND_TEN_SECONDS = 15_000;

    private final List<Action> seen = new ArrayList<>();

    private static DiscoveryFixture fixture(List<SavedPeer> remembered, Seed... seeds) {
        return new DiscoveryFixture(5, List.of(), List.of(seeds), remembered);
    }

    private static List<Seed> queried(List<Action> actions) {
        return DiscoveryFixture.only(Action.AskSeed.class, actions).stream()
                .map(Action.AskSeed::seed)
                .toList();
    }

    /** Advances the time while no dialled peer answers and seeds know no addresses. @return when seeds were queried */
    private List<Long> runUnanswered(DiscoveryFixture fixture, long millis) {
        List<Long> askedAt = new ArrayList<>();
        long end = fixture.now + millis;
        while (fixture.now < end) {
            List<Action> actions = fixture.advanceTo(end);
            dials(actions).forEach(fixture::refuse);
            for (Seed seed : queried(actions)) {
                askedAt.add(fixture.now);
                fixture.failSeed(seed);
            }
            seen.addAll(actions);
            seen.addAll(fixture.drain());
        }
        return askedAt;
    }

    private static String state(DiscoveryFixture fixture, String kind) {
        return fixture.discovery.neighbourhood().sources().stream()
                .filter(source -> source.kind().equals(kind))
                .map(PeerView.Source::state)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void localNetworkIsQueriedAtOnceEvenWithAFullBook() {
        DiscoveryFixture fixture = fixture(remembered(peers(20)), DNS, Seed.LAN);

        assertThat(queried(fixture.wake())).containsExactly(Seed.LAN);
    }

    @Test
    void emptyBookQueriesDnsAtOnce() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        long born = fixture.now;

        List<Long> askedAt = runUnanswered(fixture, 5_000);

        assertThat(askedAt.get(0) - born).isBetween(0L, 1_000L);
    }

    @Test
    void filledBookQueriesDnsLast() {
        DiscoveryFixture fixture = fixture(remembered(peers(20)), DNS);
        long born = fixture.now;

        List<Long> askedAt = runUnanswered(fixture, MINUTE);

        assertThat(askedAt.get(0) - born).isBetween(TRACKERS_PATIENCE_AND_TEN_SECONDS, 16_000L);
    }

    @Test
    void connectedPeerQueriesNoSeed() {
        DiscoveryFixture fixture = fixture(remembered(peers(20)), DNS, Seed.LAN);
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));

        assertThat(runUnanswered(fixture, 10 * MINUTE)).isEmpty();
    }

    @Test
    void peerThatBecomesIsolatedQueriesTheLocalNetworkAtOnceAndDnsLater() {
        DiscoveryFixture fixture = fixture(List.of(), DNS, Seed.LAN);
        List<Session> links = List.of(fixture.connectInbound(peer(1)), fixture.connectInbound(peer(2)));
        assertThat(runUnanswered(fixture, MINUTE)).isEmpty();
        long isolatedSince = fixture.now;

        links.forEach(fixture::lose);

        assertThat(queried(fixture.wake())).containsExactly(Seed.LAN);
        fixture.failSeed(Seed.LAN);
        seen.clear();
        runUnanswered(fixture, 14_000);
        assertThat(queried(seen)).doesNotContain(DNS);
        runUnanswered(fixture, isolatedSince + 17_000 - fixture.now);
        assertThat(queried(seen)).contains(DNS);
    }

    @Test
    void isolatedPeerRetriesASilentSeedWithGrowingPausesAndReportsItOnce() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);

        List<Long> askedAt = runUnanswered(fixture, 60L * MINUTE);

        List<Long> pauses = new ArrayList<>();
        for (int i = 1; i < askedAt.size(); i++) {
            pauses.add(askedAt.get(i) - askedAt.get(i - 1));
        }
        assertThat(pauses.get(0)).isBetween(1_000L, 2_000L);
        assertThat(pauses)
                .hasSizeGreaterThan(60)
                .allSatisfy(pause -> assertThat(pause).isBetween(1_000L, 60_000L));
        assertThat(pauses.subList(8, pauses.size()))
                .allSatisfy(pause -> assertThat(pause).isGreaterThan(29_999L));
        assertThat(facts(Fact.SeedLost.class, seen)).hasSize(1);
        assertThat(state(fixture, "dns-seed")).isEqualTo("silent: unknown domain name");
    }

    @Test
    void seedWithoutAnAnswerIsQueriedAgain() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        List<Long> askedAt = new ArrayList<>();
        long end = fixture.now + 5 * MINUTE;

        while (fixture.now < end) {
            queried(fixture.advanceTo(end)).forEach(seed -> askedAt.add(fixture.now));
        }

        assertThat(askedAt).hasSizeBetween(3, 6);
    }

    @Test
    void hintIsDialledAndRememberedOnceIdentified() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        runUntilQueried(fixture);
        RemotePeer hinted = peer(1);

        fixture.seedAnswers(DNS, List.of(hinted.endpoint()));
        List<Action.Dial> dials = dials(fixture.wake());
        int knownBefore = fixture.discovery.book().known();
        fixture.answer(dials.get(0), hinted);

        assertThat(dials).singleElement().satisfies(dial -> {
            assertThat(dial.endpoint()).isEqualTo(hinted.endpoint());
            assertThat(dial.expected()).isEmpty();
        });
        assertThat(knownBefore).isZero();
        assertThat(fixture.discovery.book().known()).isOne();
        assertThat(fixture.discovery.book().tried()).isOne();
        assertThat(fixture.discovery.book().manual()).isZero();
        assertThat(state(fixture, "dns-seed")).isEqualTo("answered: 1 address");
    }

    private void runUntilQueried(DiscoveryFixture fixture) {
        List<Action> actions = fixture.wake();
        while (queried(actions).isEmpty()) {
            actions = fixture.advanceTo(fixture.now + MINUTE);
        }
    }

    @Test
    void hintThatLeadsToThisPeerIsNotAddedAgain() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        runUntilQueried(fixture);
        fixture.seedAnswers(DNS, List.of(fixture.self.endpoint()));
        Action.Dial dial = dials(fixture.wake()).get(0);
        fixture.discovery.connected(dial.link(), fixture.self.node(), fixture.now);

        fixture.seedAnswers(DNS, List.of(fixture.self.endpoint()));

        assertThat(dials(fixture.wake())).isEmpty();
        assertThat(fixture.discovery.book().hasResponsive()).isFalse();
    }

    @Test
    void threeFailedDialsRemoveAHint() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        runUntilQueried(fixture);
        fixture.seedAnswers(DNS, List.of(peer(1).endpoint()));
        int dialled = 0;
        long end = fixture.now + 10 * MINUTE;

        while (fixture.now < end) {
            List<Action> actions = fixture.advanceTo(end);
            dialled += dials(actions).size();
            dials(actions).forEach(fixture::refuse);
            queried(actions).forEach(fixture::failSeed);
        }

        assertThat(dialled).isEqualTo(3);
        assertThat(fixture.discovery.book().isEmpty()).isTrue();
    }

    @Test
    void hintsAreBoundedAndOneSourceGetsAQuarterOfTheRoom() {
        DiscoveryFixture fixture = fixture(List.of(), DNS, Seed.LAN);
        int room = Limits.standard().discovery().hintsMax();
        List<Endpoint> near = new ArrayList<>();
        List<Endpoint> far = new ArrayList<>();
        for (int i = 1; i <= Event.SeedAnswered.ANSWERS_MAX; i++) {
            near.add(new Endpoint("10.0.0." + i, 7_000));
            far.add(new Endpoint("10.1.0." + i, 7_000));
        }
        fixture.wake();
        int dialled = 0;

        fixture.seedAnswers(Seed.LAN, near);
        fixture.seedAnswers(DNS, far);
        List<Action.Dial> dials = dials(fixture.wake());
        while (!dials.isEmpty()) {
            dialled += dials.size();
            dials.forEach(fixture::refuse);
            dials = dials(fixture.wake());
        }

        assertThat(dialled).isEqualTo(2 * room / UnidentifiedAddresses.SOURCES_WITH_ROOM);
    }

    @Test
    void recordsOfASeedAreCheckedBeforeTheyAreAdded() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        runUntilQueried(fixture);

        assertThat(fixture.seedAnswers(DNS, List.of(), peer(1).record(), fixture.self.record()))
                .containsExactly(peer(1).record());

        assertThat(fixture.discovery.book().known()).isZero();
        fixture.discovery.learned(List.of(peer(1).record()), DNS.toString(), fixture.now);
        assertThat(fixture.discovery.book().known()).isOne();
    }

    @Test
    void foreignAndForgedRecordsAreReportedAndIgnored() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        runUntilQueried(fixture);
        NetworkId elsewhere = new NetworkId(new Hash(Bytes.wrap(new byte[Hash.SIZE])));
        RemotePeer foreigner = RemotePeer.of(elsewhere, 9, new Endpoint("10.0.0.9", 7_000));

        List<?> worth = fixture.seedAnswers(DNS, List.of(), foreigner.record(), peer(1).record());
        fixture.discovery.peerSources().refused(DNS.toString(), 1);

        assertThat(worth).hasSize(1);
        assertThat(dials(fixture.wake())).isEmpty();
        assertThat(state(fixture, "dns-seed"))
                .isEqualTo(
                        "answered: 1 address; 1 record is of another network; 1 of them not signed by whom they name");
    }

    @Test
    void expiredRecordStillYieldsAHint() {
        DiscoveryFixture fixture = fixture(List.of(), DNS);
        RemotePeer old = peer(1);
        fixture.now = old.record().expiryMillis() + 1;
        runUntilQueried(fixture);

        assertThat(fixture.seedAnswers(DNS, List.of(), old.record())).isEmpty();

        assertThat(dials(fixture.wake()))
                .singleElement()
                .satisfies(dial -> assertThat(dial.endpoint()).isEqualTo(old.endpoint()));
        assertThat(state(fixture, "dns-seed")).endsWith("; 1 record is expired and only a hint");
    }

    @Test
    void nameOfADnsSeedIsValidated() {
        assertThat(Seed.dns("Seed.Example:7000").toString()).isEqualTo("dns:seed.example:7000");
        assertThatThrownBy(() -> Seed.dns("seed example"))
                .hasMessageContaining("'seed example' is not the name of a DNS seed");
    }
}
