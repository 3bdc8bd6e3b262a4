package org.kindling.tracker.directory.swarm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;

import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.bittorrent.InfoHash;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.protocol.bittorrent.SwarmScrape;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.tracker.directory.BareLimits;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.SeenHost;
import org.kindling.tracker.directory.SwarmRule;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.lease.DirectoryCounts;
import org.kindling.tracker.directory.service.AnnouncingPeer;
import org.kindling.tracker.directory.service.DirectoryFixture;
import org.kindling.tracker.directory.service.SwarmClient;
import org.kindling.tracker.directory.swarm.SwarmRequest.Reach;

final class AddressOnlyPeersTest {
    private static final InfoHash LISTED_SWARM = InfoHash.of(DirectoryFixture.NETWORK);
    private static final long MINUTE_MILLIS = 60_000;

    private final DirectoryFixture fixture = DirectoryFixture.standard();
    private final SwarmClient ann = SwarmClient.at(host(80, 1, 1, 1));
    private final SwarmClient bob = SwarmClient.at(host(81, 1, 1, 1));
    private final SwarmClient cid = SwarmClient.at(host(82, 1, 1, 1));

    @Test
    void anAnnounceReturnsTheOtherPeers() {
        List<SwarmPeer> first = ann.receivedPeers(fixture);
        List<SwarmPeer> second = bob.receivedPeers(fixture);
        List<SwarmPeer> again = ann.receivedPeers(fixture);

        assertThat(first).isEmpty();
        assertThat(second).containsExactly(ann.peer());
        assertThat(again).containsExactly(bob.peer());
    }

    @Test
    void peersOfOneAddressDifferByPort() {
        ann.receivedPeers(fixture);

        List<SwarmPeer> received = ann.onPort(7_000).receivedPeers(fixture);

        assertThat(received).containsExactly(ann.peer());
    }

    @Test
    void swarmsAreSeparate() {
        ann.receivedPeers(fixture);

        List<SwarmPeer> received = bob.in(SwarmClient.swarm(2)).receivedPeers(fixture);

        assertThat(received).isEmpty();
    }

    @Test
    void aStoppedPeerIsRemovedAndReceivesNoPeers() {
        ann.receivedPeers(fixture);
        bob.receivedPeers(fixture);

        SwarmAnswer.Introduction stopped = ann.announce(SwarmEvent.STOPPED, fixture);

        assertThat(stopped.peers()).isEmpty();
        assertThat(stopped.counts()).isEqualTo(new SwarmCounts(0, 1, 0));
        assertThat(bob.receivedPeers(fixture)).isEmpty();
    }

    /** Transmission behaves like this. */
    @Test
    void aStopBeforeTheStartHasNoEffect() {
        ann.announce(SwarmEvent.STOPPED, fixture);
        ann.receivedPeers(fixture);

        assertThat(bob.receivedPeers(fixture)).containsExactly(ann.peer());
    }

    @Test
    void aStopFromAnotherAddressHasNoEffect() {
        ann.receivedPeers(fixture);
        new SwarmClient(bob.seen(), ann.port(), ann.swarm(), 1, Reach.BOTH).announce(SwarmEvent.STOPPED, fixture);

        assertThat(cid.receivedPeers(fixture)).containsExactly(ann.peer());
    }

    @Test
    void aPeerExpiresAfterThreeIntervals() {
        ann.receivedPeers(fixture);
        fixture.passMillis(30 * MINUTE_MILLIS);
        bob.receivedPeers(fixture);
        fixture.passMillis(15 * MINUTE_MILLIS - 1_000);
        List<SwarmPeer> before = cid.receivedPeers(fixture);
        fixture.passMillis(1_000);

        List<SwarmPeer> after = cid.receivedPeers(fixture);

        assertThat(before).containsExactlyInAnyOrder(ann.peer(), bob.peer());
        assertThat(after).containsExactly(bob.peer());
    }

    @Test
    void theIntervalIs15MinutesWithJitter() {
        List<SwarmAnswer.Introduction> answers = IntStream.range(0, 50)
                .mapToObj(i -> SwarmClient.at(host(80, 1, i, 1)).announce(SwarmEvent.STARTED, fixture))
                .toList();

        assertThat(answers).allSatisfy(answer -> {
            assertThat(answer.intervalSeconds()).isBetween(810, 990);
            assertThat(answer.minIntervalSeconds()).isEqualTo(300);
        });
        assertThat(answers)
                .extracting(SwarmAnswer.Introduction::intervalSeconds)
                .satisfies(seconds -> assertThat(new TreeSet<>(seconds)).hasSizeGreaterThan(20));
    }

    @Test
    void seedersReceiveOnlyLeechers() {
        SwarmClient seeder = ann.seeding();
        seeder.receivedPeers(fixture);
        bob.receivedPeers(fixture);

        assertThat(cid.seeding().receivedPeers(fixture)).containsExactly(bob.peer());
        assertThat(bob.receivedPeers(fixture)).containsExactlyInAnyOrder(seeder.peer(), cid.peer());
    }

    @Test
    void aCompletedPeerBecomesASeederAndIsCountedOnce() {
        ann.receivedPeers(fixture);
        ann.seeding().announce(SwarmEvent.COMPLETED, fixture);
        ann.seeding().announce(SwarmEvent.COMPLETED, fixture);

        assertThat(scrape(SwarmClient.SWARM, SwarmClient.swarm(9)))
                .containsExactly(new SwarmCounts(1, 0, 1), new SwarmCounts(0, 0, 0));
    }

    @Test
    void aPeerWithPortZeroIsAnsweredButNotListed() {
        bob.receivedPeers(fixture);

        List<SwarmPeer> received = ann.onPort(0).receivedPeers(fixture);

        assertThat(received).containsExactly(bob.peer());
        assertThat(bob.receivedPeers(fixture)).isEmpty();
    }

    @Test
    void publicAddressesWithSystemPortsAreNotListed() {
        SwarmClient near = SwarmClient.at(host(192, 168, 0, 7)).onPort(25);
        ann.onPort(25).receivedPeers(fixture);
        cid.onPort(1_023).receivedPeers(fixture);
        cid.onPort(1_024).receivedPeers(fixture);
        near.receivedPeers(fixture);

        assertThat(bob.receivedPeers(fixture)).containsExactly(cid.onPort(1_024).peer());
        assertThat(SwarmClient.at(host(192, 168, 0, 8)).receivedPeers(fixture)).contains(near.peer());
    }

    @Test
    void returnsOnlyAddressFamiliesOfTheProtocol() {
        SwarmClient six = SwarmClient.at(SwarmClient.ipv6(1));
        List.of(ann, six, SwarmClient.at(SwarmClient.ipv6(2)).seeding()).forEach(peer -> peer.receivedPeers(fixture));

        assertThat(bob.receivedPeers(fixture)).hasSize(3);
        assertThat(bob.reaching(Reach.IPV4).receivedPeers(fixture)).containsExactly(ann.peer());
        assertThat(six.reaching(Reach.IPV6).receivedPeers(fixture)).hasSize(1).doesNotContain(six.peer());
        assertThat(bob.seeding().receivedPeers(fixture)).containsExactlyInAnyOrder(ann.peer(), six.peer());
    }

    @Test
    void returnsOnlyAddressesInTheScopeOfTheClient() {
        SwarmClient here = SwarmClient.at(host(127, 0, 0, 1));
        SwarmClient near = SwarmClient.at(host(192, 168, 0, 7));
        List.of(here, near, ann).forEach(peer -> peer.receivedPeers(fixture));

        assertThat(bob.receivedPeers(fixture)).containsExactly(ann.peer());
        assertThat(near.receivedPeers(fixture)).containsExactlyInAnyOrder(ann.peer(), bob.peer());
        assertThat(here.receivedPeers(fixture)).containsExactlyInAnyOrder(ann.peer(), bob.peer(), near.peer());
    }

    @Test
    void listedPeersBelongToTheSwarmOfTheirNetwork() {
        AnnouncingPeer listed = AnnouncingPeer.at(1, host(90, 1, 1, 1));
        fixture.announce(listed, Occasion.STARTED);

        SwarmAnswer.Introduction reply = ann.in(LISTED_SWARM).announce(SwarmEvent.STARTED, fixture);

        assertThat(reply.peers())
                .containsExactly(new SwarmPeer(
                        listed.seen().ip(),
                        listed.endpoint().port(),
                        PeerId.of(DirectoryFixture.NETWORK, listed.node()).bytes()));
        assertThat(reply.counts()).isEqualTo(new SwarmCounts(0, 2, 0));
        assertThat(scrape(LISTED_SWARM)).containsExactly(new SwarmCounts(0, 2, 0));
    }

    @Test
    void repliesToSignedAnnouncesContainNoAddressOnlyPeers() {
        ann.in(LISTED_SWARM).receivedPeers(fixture);

        assertThat(DirectoryFixture.welcomed(
                                fixture.announce(AnnouncingPeer.at(1, host(90, 1, 1, 1)), Occasion.STARTED))
                        .swarmSize())
                .isEqualTo(1);
    }

    @Test
    void unprovenAddressesInRecordsAreNotReturned() {
        AnnouncingPeer attacker = AnnouncingPeer.at(1, host(90, 1, 1, 1));
        AnnouncingPeer stopped = AnnouncingPeer.at(2, host(91, 1, 1, 1));
        var forged = attacker.recordAt(new Endpoint("8.8.8.8", 53), new Endpoint("a.example", 7_000));
        fixture.announce(new Announce(DirectoryFixture.NETWORK, forged, Occasion.STARTED, 0), attacker.seen());
        fixture.announce(stopped, Occasion.STARTED);
        fixture.announce(stopped, Occasion.STOPPED);

        assertThat(ann.in(LISTED_SWARM).receivedPeers(fixture)).isEmpty();
    }

    @Test
    void systemPortsInRecordsAreNotReturned() {
        AnnouncingPeer attacker = AnnouncingPeer.at(1, host(90, 1, 1, 1));
        var forged = attacker.recordAt(new Endpoint(attacker.seen().text(), 25));
        fixture.announce(new Announce(DirectoryFixture.NETWORK, forged, Occasion.STARTED, 0), attacker.seen());

        assertThat(ann.in(LISTED_SWARM).receivedPeers(fixture)).isEmpty();
    }

    @Test
    void aCollidingNetworkIdDoesNotDisplaceTheNetwork() {
        byte[] alike = DirectoryFixture.NETWORK.hash().toArray();
        alike[31]++;
        NetworkId other = new NetworkId(Hash.of(alike));
        AnnouncingPeer listed = AnnouncingPeer.at(1, host(90, 1, 1, 1));
        AnnouncingPeer late = AnnouncingPeer.at(2, host(91, 1, 1, 1)).in(other);
        fixture.announce(listed, Occasion.STARTED);
        fixture.reach(listed);

        fixture.announce(late, Occasion.STARTED);

        assertThat(ann.in(LISTED_SWARM).announce(SwarmEvent.STARTED, fixture).counts())
                .isEqualTo(new SwarmCounts(0, 3, 0));
        for (int i = 0; i < 20; i++) {
            assertThat(bob.in(LISTED_SWARM).receivedPeers(fixture))
                    .extracting(SwarmPeer::address)
                    .contains(listed.seen().ip());
        }
        fixture.announce(late, Occasion.STOPPED);
        assertThat(bob.in(LISTED_SWARM).receivedPeers(fixture))
                .extracting(SwarmPeer::address)
                .contains(listed.seen().ip());
    }

    @Test
    void collidingNetworksAreReturnedInProportionToTheirReachedPeers() {
        int[] received = new int[4];
        for (int network = 0; network < received.length; network++) {
            byte[] alike = DirectoryFixture.NETWORK.hash().toArray();
            alike[31] += (byte) network;
            for (int i = 0; i <= network; i++) {
                AnnouncingPeer peer = AnnouncingPeer.at(10 * network + i, host(90 + network, 1 + i, 1, 1))
                        .in(new NetworkId(Hash.of(alike)));
                fixture.announce(peer, Occasion.STARTED);
                fixture.reach(peer);
            }
        }

        for (int i = 0; i < 1_000; i++) {
            received[ann.in(LISTED_SWARM).receivedPeers(fixture).size() - 1]++;
        }

        for (int network = 0; network < received.length; network++) {
            assertThat(received[network]).isCloseTo(100 * (network + 1), within(50));
        }
    }

    private List<SwarmPeer> fortyAddressOnlyPeers() {
        return IntStream.range(0, 40)
                .mapToObj(i -> SwarmClient.at(host(100 + i, 1, 1, 1)).in(LISTED_SWARM))
                .peek(peer -> peer.receivedPeers(fixture))
                .map(SwarmClient::peer)
                .toList();
    }

    @Test
    void unreachedPeersFillTheRestOfTheReply() {
        DirectoryFixture.peers(100).forEach(peer -> fixture.announce(peer, Occasion.STARTED));
        List<SwarmPeer> addressOnlyPeers = fortyAddressOnlyPeers();

        List<SwarmPeer> received = ann.in(LISTED_SWARM).receivedPeers(fixture);

        assertThat(received).doesNotHaveDuplicates().hasSizeGreaterThan(45);
        assertThat(received).filteredOn(addressOnlyPeers::contains).hasSizeGreaterThan(35);
    }

    @Test
    void aQuarterOfTheReplyIsReservedForAddressOnlyPeers() {
        DirectoryFixture.peers(100).forEach(peer -> {
            fixture.announce(peer, Occasion.STARTED);
            fixture.reach(peer);
        });
        List<SwarmPeer> addressOnlyPeers = fortyAddressOnlyPeers();

        List<SwarmPeer> received = ann.in(LISTED_SWARM).receivedPeers(fixture);

        assertThat(received).hasSize(50).doesNotHaveDuplicates();
        assertThat(received).filteredOn(addressOnlyPeers::contains).hasSize(12);
    }

    @Test
    void oneAddressGroupCannotFillTheDiverseHalf() {
        for (int i = 0; i < 500; i++) {
            SwarmClient.at(host(66, 6, i % 250, 1)).onPort(7_000 + i).receivedPeers(fixture);
        }
        List<SwarmPeer> honest = IntStream.range(0, 100)
                .mapToObj(i -> SwarmClient.at(host(100 + i, 1, 1, 1)))
                .peek(peer -> peer.receivedPeers(fixture))
                .map(SwarmClient::peer)
                .toList();

        List<SwarmPeer> received = ann.receivedPeers(fixture);

        assertThat(received).hasSize(50).filteredOn(honest::contains).hasSizeGreaterThan(20);
    }

    @Test
    void peersAreReturnedEquallyOften() {
        List<SwarmClient> members = IntStream.range(0, 150)
                .mapToObj(i -> SwarmClient.at(host(101, i, 1, 1)))
                .toList();
        members.forEach(peer -> peer.receivedPeers(fixture));
        int[] named = new int[256];

        for (int i = 0; i < 600; i++) {
            ann.receivedPeers(fixture)
                    .forEach(peer -> named[peer.address().bytes().at(1) & 0xff]++);
        }

        assertThat(IntStream.range(0, 150).map(i -> named[i]).toArray())
                .satisfies(counts ->
                        assertThat(IntStream.of(counts).min().orElseThrow()).isGreaterThan(140))
                .satisfies(counts ->
                        assertThat(IntStream.of(counts).max().orElseThrow()).isLessThan(260));
    }

    @Test
    void servesOnlyTheGivenSwarms() {
        DirectoryFixture strict = new DirectoryFixture(DirectoryLimits.standard()
                .with(BareLimits.standard().with(SwarmRule.only(List.of(SwarmClient.SWARM)))));

        AnnounceRejection reason = SwarmClient.refused(strict.directory()
                .announce(ann.in(SwarmClient.swarm(2)).ask(SwarmEvent.STARTED, 50), strict.nowMillis()));

        assertThat(reason).isEqualTo(AnnounceRejection.SWARM_NOT_SERVED);
        assertThat(ann.receivedPeers(strict)).isEmpty();
        assertThat(bob.receivedPeers(strict)).containsExactly(ann.peer());
    }

    @Test
    void enforcesTheLimitsPerHostAndNeighbourhood() {
        DirectoryFixture strict = crowded(100, 2, 3);
        ann.receivedPeers(strict);
        ann.onPort(7_002).receivedPeers(strict);
        SwarmClient neighbour = SwarmClient.at(host(80, 1, 1, 2));
        SwarmClient third = SwarmClient.at(host(80, 1, 1, 3));
        neighbour.receivedPeers(strict);

        AnnounceRejection ofHost = SwarmClient.refused(
                strict.directory().announce(ann.onPort(7_003).ask(SwarmEvent.STARTED, 50), strict.nowMillis()));
        AnnounceRejection ofNeighbourhood =
                SwarmClient.refused(strict.directory().announce(third.ask(SwarmEvent.STARTED, 50), strict.nowMillis()));
        ann.announce(SwarmEvent.STOPPED, strict);

        assertThat(ofHost).isEqualTo(AnnounceRejection.TOO_MANY_OF_ONE_HOST);
        assertThat(ofNeighbourhood).isEqualTo(AnnounceRejection.TOO_MANY_OF_ONE_NEIGHBOURHOOD);
        assertThat(third.receivedPeers(strict)).hasSize(2);
    }

    @Test
    void sixtyClientsBehindOneAddressAreNamed() {
        DirectoryFixture standard = DirectoryFixture.standard();
        for (int i = 0; i < 60; i++) {
            ann.onPort(7_000 + i).receivedPeers(standard);
        }

        assertThat(SwarmClient.introduced(
                                standard.directory().announce(bob.ask(SwarmEvent.STARTED, 100), standard.nowMillis()))
                        .peers())
                .hasSize(60);
    }

    @Test
    void privateAddressesHaveNoLimitPerHost() {
        DirectoryFixture strict = crowded(1_000, 1, 1);

        for (int i = 1; i <= 100; i++) {
            SwarmClient.at(host(127, 0, 0, 1)).onPort(i).receivedPeers(strict);
        }

        assertThat(strict.directory().directoryCounts(0, strict.nowMillis()).barePeers())
                .isEqualTo(100);
    }

    @Test
    void completedDownloadsStayCountedWhenAllPeersHaveLeft() {
        ann.receivedPeers(fixture);
        ann.seeding().announce(SwarmEvent.COMPLETED, fixture);
        bob.seeding().announce(SwarmEvent.COMPLETED, fixture);
        ann.announce(SwarmEvent.STOPPED, fixture);
        fixture.passMillis(60 * MINUTE_MILLIS);

        assertThat(scrape(SwarmClient.SWARM)).containsExactly(new SwarmCounts(0, 0, 2));

        cid.seeding().announce(SwarmEvent.STARTED, fixture);

        assertThat(scrape(SwarmClient.SWARM)).containsExactly(new SwarmCounts(1, 0, 2));
    }

    @Test
    void randomAnnouncesNeverExceedTheLimits() {
        DirectoryFixture strict = crowded(5_000, 40, 80);
        SplittableRandom random = new SplittableRandom(5);
        SwarmEvent[] events = SwarmEvent.values();

        int mostPeers = 0;
        for (int i = 0; i < 100_000; i++) {
            SeenHost seen = random.nextInt(4) == 0
                    ? SwarmClient.ipv6(random.nextInt())
                    : host(1 + random.nextInt(223), random.nextInt(8), random.nextInt(8), random.nextInt(8));
            SwarmClient client = new SwarmClient(
                    seen,
                    7_000 * random.nextInt(3),
                    SwarmClient.swarm(random.nextInt(20_000)),
                    random.nextInt(2),
                    Reach.BOTH);
            strict.directory()
                    .announce(
                            client.ask(events[random.nextInt(events.length)], random.nextInt(60)), strict.nowMillis());
            strict.passMillis(random.nextInt(200));
            mostPeers = Math.max(
                    mostPeers,
                    strict.directory().directoryCounts(0, strict.nowMillis()).barePeers());
        }
        DirectoryCounts full = strict.directory().directoryCounts(0, strict.nowMillis());
        strict.passMillis(45 * MINUTE_MILLIS);
        DirectoryCounts empty = strict.directory().directoryCounts(0, strict.nowMillis());

        assertThat(mostPeers).isEqualTo(5_000);
        assertThat(full.swarms()).isBetween(1, full.barePeers());
        assertThat(empty.swarms()).isZero();
        assertThat(empty.barePeers()).isZero();
    }

    private List<SwarmCounts> scrape(InfoHash... swarms) {
        return fixture.directory().scrape(new SwarmScrape(List.of(swarms)), fixture.nowMillis());
    }

    private static DirectoryFixture crowded(int peersMax, int perHost, int perNeighbourhood) {
        BareLimits standard = BareLimits.standard();
        return new DirectoryFixture(DirectoryLimits.standard()
                .with(new BareLimits(
                        standard.rhythm(),
                        standard.swarms(),
                        peersMax,
                        perHost,
                        perNeighbourhood,
                        /* namedMax= */ 200,
                        /* namedUsual= */ 50)));
    }
}
