package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.tracker.directory.service.DirectoryFixture.OTHER_NETWORK;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;
import static org.kindling.tracker.directory.service.DirectoryFixture.refused;
import static org.kindling.tracker.directory.service.DirectoryFixture.welcomed;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.lease.AnnounceRejection;

final class SampleTest {
    private final DirectoryFixture fixture = DirectoryFixture.standard();
    private final AnnouncingPeer asker = AnnouncingPeer.at(9_999, host(200, 1, 1, 1));

    @Test
    void returnsTheRequestedNumberWithoutDuplicates() {
        DirectoryFixture.peers(100).forEach(peer -> fixture.announce(peer, Occasion.STARTED));

        List<PeerRecord> few = ask(8);
        List<PeerRecord> none = ask(0);
        List<PeerRecord> many = ask(50);

        assertThat(few).hasSize(8).doesNotHaveDuplicates();
        assertThat(none).isEmpty();
        assertThat(many).hasSize(50).doesNotHaveDuplicates();
    }

    @Test
    void peersAreReturnedEquallyOften() {
        List<AnnouncingPeer> peers = DirectoryFixture.peers(50);
        peers.forEach(peer -> fixture.announce(peer, Occasion.STARTED));
        Map<NodeId, Integer> named = new LinkedHashMap<>();

        for (int i = 0; i < 500; i++) {
            ask(10).forEach(record -> named.merge(record.nodeId(), 1, Integer::sum));
        }

        assertThat(named).hasSize(50);
        assertThat(named.values()).allSatisfy(times -> assertThat(times).isBetween(60, 140));
    }

    @Test
    void reachedPeersComeFirst() {
        List<AnnouncingPeer> peers = DirectoryFixture.peers(60);
        peers.forEach(peer -> fixture.announce(peer, Occasion.STARTED));
        List<AnnouncingPeer> reached = peers.subList(0, 12);
        reached.forEach(fixture::reach);

        List<PeerRecord> ten = ask(10);
        List<PeerRecord> twenty = ask(20);

        assertThat(reached).extracting(AnnouncingPeer::record).containsAll(ten);
        assertThat(twenty)
                .hasSize(20)
                .containsAll(reached.stream().map(AnnouncingPeer::record).toList());
    }

    @Test
    void aMoveOrAFailedDialBackEndsVetting() {
        AnnouncingPeer steady = AnnouncingPeer.at(1, host(80, 1, 1, 1));
        AnnouncingPeer moving = AnnouncingPeer.at(2, host(81, 1, 1, 1));
        AnnouncingPeer gone = AnnouncingPeer.at(3, host(82, 1, 1, 1));
        List.of(steady, moving, gone).forEach(peer -> fixture.announce(peer, Occasion.STARTED));
        List.of(steady, moving, gone).forEach(fixture::reach);

        fixture.announce(steady, Occasion.STARTED);
        fixture.announce(moving.withSequence(2).seenFrom(host(83, 1, 1, 1)), Occasion.STARTED);
        fixture.directory().missed(DirectoryFixture.NETWORK, gone.node(), gone.endpoint());

        assertThat(fixture.directory().directoryCounts(1, fixture.nowMillis()).vettedPeers())
                .isEqualTo(1);
    }

    @Test
    void aReachableAddressDoesNotVouchForOthersInTheRecord() {
        AnnouncingPeer honest = AnnouncingPeer.at(1, host(80, 1, 1, 1));
        AnnouncingPeer attacker = AnnouncingPeer.at(2, host(81, 1, 1, 1));
        PeerRecord forged = attacker.recordAt(new Endpoint("8.8.8.8", 7000), attacker.endpoint());
        fixture.announce(honest, Occasion.STARTED);
        fixture.announce(new Announce(DirectoryFixture.NETWORK, forged, Occasion.STARTED, 0), attacker.seen());

        List.of(honest, attacker).forEach(fixture::reach);

        assertThat(fixture.directory().directoryCounts(1, fixture.nowMillis()).vettedPeers())
                .isEqualTo(1);
        assertThat(ask(1)).containsExactly(honest.record());
        assertThat(ask(2)).containsExactlyInAnyOrder(honest.record(), forged);
    }

    @Test
    void oneAddressGroupCannotFillTheDiverseHalf() {
        DirectoryFixture crowded = perHost(300, 300);
        for (int i = 0; i < 240; i++) {
            crowded.announce(AnnouncingPeer.at(i, host(66, 6, 6, 6)), Occasion.STARTED);
        }
        List<AnnouncingPeer> honest = IntStream.range(0, 20)
                .mapToObj(i -> AnnouncingPeer.at(1_000 + i, host(70 + i, 1, 1, 1)))
                .toList();
        honest.forEach(peer -> crowded.announce(peer, Occasion.STARTED));

        List<PeerRecord> named =
                new ArrayList<>(welcomed(crowded.announce(asker.announce(Occasion.STARTED, 32), asker.seen()))
                        .records());
        named.retainAll(honest.stream().map(AnnouncingPeer::record).toList());

        assertThat(named).hasSizeGreaterThanOrEqualTo(14);
    }

    @Test
    void sixtyPeersBehindOneAddressAreListedAndThirtyTwoOfThemNamed() {
        List<AnnouncingPeer> school = IntStream.range(0, 60)
                .mapToObj(number -> AnnouncingPeer.at(number, host(80, 1, 1, 1)))
                .toList();

        assertThat(school)
                .allMatch(peer -> welcomed(fixture.announce(peer, Occasion.STARTED))
                        .head()
                        .isListed());

        List<PeerRecord> first =
                school.subList(0, 32).stream().map(AnnouncingPeer::record).toList();
        assertThat(ask(50)).containsExactlyInAnyOrderElementsOf(first);
    }

    @Test
    void peerBeyondTheLimitOfItsAddressTakesThePlaceOfOneThatLeaves() {
        DirectoryFixture strict = perHost(1, 3);
        AnnouncingPeer first = AnnouncingPeer.at(1, host(80, 1, 1, 1));
        AnnouncingPeer second = AnnouncingPeer.at(2, host(80, 1, 1, 1));
        strict.announce(first, Occasion.STARTED);
        strict.announce(second, Occasion.STARTED);
        boolean wasNamed = strict.isListed(second);

        strict.announce(first, Occasion.STOPPED);
        strict.passMillis(60_000);
        strict.announce(second, Occasion.REGULAR);

        assertThat(wasNamed).isFalse();
        assertThat(strict.isListed(second)).isTrue();
    }

    @Test
    void peersBeyondTheLimitsMakeRoomFirst() {
        DirectoryFixture small = new DirectoryFixture(DirectoryFixture.limits(to -> {
            to.leasesMax = 10;
            to.leasesPerHostMax = 2;
        }));
        IntStream.range(0, 30)
                .mapToObj(number -> AnnouncingPeer.at(number, host(80, 1, 1, 1)))
                .forEach(peer -> small.announce(peer, Occasion.STARTED));
        List<AnnouncingPeer> others = IntStream.range(100, 108)
                .mapToObj(number -> AnnouncingPeer.at(number, host(number, 1, 1, 1)))
                .toList();

        others.forEach(peer -> welcomed(small.announce(peer, Occasion.STARTED)));

        assertThat(small.isListed(AnnouncingPeer.at(0, host(80, 1, 1, 1)))).isTrue();
        assertThat(others).allMatch(small::isListed);
        assertThat(small.peersListed()).isEqualTo(10);
    }

    @Test
    void oneAddressHasSixteenPeersListedForEachOneNamed() {
        DirectoryFixture strict = perHost(2, 3);
        for (int number = 0; number < 34; number++) {
            welcomed(strict.announce(AnnouncingPeer.at(number, host(80, 1, 1, 1)), Occasion.STARTED));
        }

        AnnounceOutcome oneMore = strict.announce(AnnouncingPeer.at(34, host(80, 1, 1, 1)), Occasion.STARTED);
        AnnounceOutcome alone =
                strict.announce(AnnouncingPeer.at(35, host(80, 1, 1, 1)).in(OTHER_NETWORK), Occasion.STARTED);

        assertThat(refused(oneMore).reason()).isEqualTo(AnnounceRejection.TOO_MANY_OF_ONE_HOST);
        assertThat(refused(alone).reason()).isEqualTo(AnnounceRejection.TOO_MANY_OF_ONE_HOST);
    }

    /**
     * 10,000 signed records claim a victim's address, each from another network; the 50 peers that were reached fill
     * every reply.
     */
    @Test
    void unreachedAddressesAreNotReturnedIfEnoughPeersWereReached() {
        int attackers = Boolean.getBoolean("kindling.seeds.all") ? 10_000 : 1_000;
        Endpoint victim = new Endpoint("93.184.216.34", 7000);
        DirectoryFixture fixture = DirectoryFixture.standard();
        List<AnnouncingPeer> reached = DirectoryFixture.peers(50);
        reached.forEach(peer -> fixture.announce(peer, Occasion.STARTED));
        reached.forEach(fixture::reach);
        for (int i = 0; i < attackers; i++) {
            AnnouncingPeer attacker = AnnouncingPeer.at(20_000 + i, host(20 + i / 250, i % 250, 1, 1));
            PeerRecord forged = i % 2 == 0 ? attacker.recordAt(victim) : attacker.recordAt(attacker.endpoint(), victim);
            fixture.announce(new Announce(DirectoryFixture.NETWORK, forged, Occasion.STARTED, 0), attacker.seen());
            fixture.directory().reached(DirectoryFixture.NETWORK, attacker.node(), victim);
        }

        for (int i = 0; i < attackers / 10; i++) {
            AnnounceReply reply = welcomed(fixture.announce(asker.announce(Occasion.STARTED, 50), asker.seen()));

            assertThat(reply.records())
                    .hasSize(50)
                    .noneMatch(record -> record.endpoints().contains(victim));
        }
    }

    @Test
    void aStopReleasesThePlaceOfItsHost() {
        DirectoryFixture strict = perHost(1, 1);
        AnnouncingPeer first = AnnouncingPeer.at(1, host(80, 1, 1, 1));
        strict.announce(first, Occasion.STARTED);
        strict.announce(first, Occasion.STOPPED);

        AnnounceOutcome second = strict.announce(AnnouncingPeer.at(2, host(80, 1, 1, 1)), Occasion.STARTED);

        assertThat(welcomed(second).swarmSize()).isEqualTo(1);
    }

    @Test
    void privateAddressesHaveNoLimitPerHost() {
        DirectoryFixture strict = perHost(1, 1);

        for (int i = 0; i < 30; i++) {
            strict.announce(AnnouncingPeer.at(i, host(127, 0, 0, 1)), Occasion.STARTED);
            strict.announce(AnnouncingPeer.at(100 + i, host(192, 168, 1, 7)), Occasion.STARTED);
        }

        assertThat(strict.peersListed()).isEqualTo(60);
    }

    private List<PeerRecord> ask(int want) {
        return welcomed(fixture.announce(asker.announce(Occasion.STARTED, want), asker.seen()))
                .records();
    }

    private static DirectoryFixture perHost(int leasesMax, int perSubnetMax) {
        return new DirectoryFixture(DirectoryFixture.limits(to -> {
            to.leasesPerHostMax = leasesMax;
            to.leasesPerNeighbourhoodMax = perSubnetMax;
        }));
    }
}
