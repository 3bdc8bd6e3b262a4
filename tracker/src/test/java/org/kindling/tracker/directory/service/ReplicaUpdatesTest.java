package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmEvent;
import org.kindling.protocol.bittorrent.SwarmScrape;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.directory.lease.RecentDepartures;
import org.kindling.tracker.directory.lease.RecordUpdate;
import org.kindling.tracker.directory.lease.RecordUpdate.Presence;
import org.kindling.tracker.directory.swarm.AddressOnlyUpdate;
import org.kindling.tracker.directory.swarm.PendingUpdates;

/** Directories that exchange updates. */
final class ReplicaUpdatesTest {
    private static final long INTERVAL_MILLIS = 60_000;
    private static final long LEASE_MILLIS = 180_000;

    private final DirectoryFixture here = DirectoryFixture.standard();
    private final DirectoryFixture there = DirectoryFixture.standard();
    private final PendingUpdates fromHere = pendingUpdates(here);
    private final PendingUpdates fromThere = pendingUpdates(there);

    @Test
    void anAnnounceIsReplicated() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));

        here.announce(alice, Occasion.STARTED);
        exchange();

        assertThat(listed(there)).containsExactly(alice.node());
        assertThat(there.directory().lists(alice.record())).isTrue();
    }

    @Test
    void remoteUpdatesAreNotForwarded() {
        here.announce(AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1)), Occasion.STARTED);

        exchange();

        assertThat(fromThere.takeSigned(10)).isEmpty();
    }

    @Test
    void withoutReplicationNoUpdatesAreQueued() {
        DirectoryFixture alone = DirectoryFixture.standard();
        PendingUpdates late = new PendingUpdates(10, 10);
        alone.announce(AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1)), Occasion.STARTED);

        alone.directory().publishTo(late);

        assertThat(late.takeSigned(10)).isEmpty();
    }

    @Test
    void aPeerThatSwitchesTrackersIsNotTooEarly() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        here.announce(alice, Occasion.STARTED);
        exchange();

        AnnounceOutcome outcome = there.announce(alice, Occasion.REGULAR);

        assertThat(DirectoryFixture.welcomed(outcome).content().listings()).isEmpty();
    }

    @Test
    void aStopIsReplicated() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        here.announce(alice, Occasion.STARTED);
        exchange();

        there.passMillis(1_000);
        there.announce(alice, Occasion.STOPPED);
        here.passMillis(1_000);
        exchange();

        assertThat(listed(here)).isEmpty();
        assertThat(listed(there)).isEmpty();
    }

    @Test
    void anOldUpdateAfterAStopIsIgnored() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        here.announce(alice, Occasion.STARTED);
        List<RecordUpdate> late = fromHere.takeSigned(10);
        here.passMillis(1_000);
        there.passMillis(1_000);
        here.announce(alice, Occasion.STOPPED);
        exchange();

        late.forEach(update -> there.directory().apply(update, there.nowMillis()));

        assertThat(listed(there)).isEmpty();
    }

    @Test
    void theHigherSequenceWinsInAnyOrder() {
        AnnouncingPeer old = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        AnnouncingPeer renewed = old.withSequence(2);
        here.announce(renewed, Occasion.STARTED);
        here.passMillis(1_000);
        there.passMillis(1_000);
        there.announce(old, Occasion.STARTED);

        exchange();

        assertThat(here.directory().lists(renewed.record())).isTrue();
        assertThat(there.directory().lists(renewed.record())).isTrue();
    }

    @Test
    void aReplayAtAnotherTrackerHasNoEffect() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        AnnouncingPeer replay = alice.seenFrom(DirectoryFixture.host(66, 6, 6, 6));
        here.announce(alice, Occasion.STARTED);
        there.passMillis(INTERVAL_MILLIS);
        here.passMillis(INTERVAL_MILLIS);
        there.announce(replay.announce(Occasion.STARTED), replay.seen());

        exchange();
        there.announce(replay.announce(Occasion.STOPPED), replay.seen());
        exchange();

        assertThat(listed(here)).containsExactly(alice.node());
        assertThat(listed(there)).containsExactly(alice.node());
    }

    @Test
    void theLeaseStartsAtTheOriginalAnnounce() {
        here.announce(AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1)), Occasion.STARTED);
        there.passMillis(LEASE_MILLIS - 1_000);
        here.passMillis(LEASE_MILLIS - 1_000);
        exchange();
        int before = there.peersListed();

        there.passMillis(1_000);

        assertThat(before).isEqualTo(1);
        assertThat(there.peersListed()).isZero();
    }

    @Test
    void futureTimesAreTreatedAsNow() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        RecordUpdate ahead =
                new RecordUpdate(alice.record(), alice.seen(), Presence.LISTED, here.nowMillis() + LEASE_MILLIS);

        boolean isLearned = here.directory().apply(ahead, here.nowMillis());
        here.passMillis(LEASE_MILLIS);

        assertThat(isLearned).isTrue();
        assertThat(here.peersListed()).isZero();
    }

    @Test
    void theResultOfADialBackIsReplicated() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        here.announce(alice, Occasion.STARTED);
        here.reach(alice);

        exchange();

        assertThat(there.directory().directoryCounts(1, there.nowMillis()).vettedPeers())
                .isEqualTo(1);
    }

    @Test
    void remoteUpdatesAreSubjectToTheLimitPerHost() {
        for (int i = 0; i < 40; i++) {
            AnnouncingPeer peer = AnnouncingPeer.at(i, DirectoryFixture.host(60, 1, 1, 1));
            RecordUpdate update = new RecordUpdate(peer.record(), peer.seen(), Presence.LISTED, here.nowMillis());
            here.directory().apply(update, here.nowMillis());
        }

        assertThat(here.peersListed()).isEqualTo(32);
    }

    @Test
    void remoteRecordsThatAreExpiredOrTooLongLivedAreIgnored() {
        AnnouncingPeer alice = AnnouncingPeer.at(1, DirectoryFixture.host(60, 1, 1, 1));
        for (long expiryMillis : new long[] {here.nowMillis(), here.nowMillis() + 48 * 3_600_000L}) {
            RecordUpdate update = new RecordUpdate(
                    alice.withExpiryMillis(expiryMillis).record(), alice.seen(), Presence.LISTED, here.nowMillis());

            assertThat(here.directory().apply(update, here.nowMillis())).isFalse();
        }
    }

    /**
     * Both sides of a partition receive announces, moves and departures of the same peers. Then all updates are
     * exchanged in random order, some of them twice.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void directoriesConvergeAfterAPartition(long seed) {
        Random random = new Random(seed);
        List<RecordUpdate> updatesHere = new ArrayList<>();
        List<RecordUpdate> updatesThere = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            boolean isHere = random.nextBoolean();
            DirectoryFixture side = isHere ? here : there;
            AnnouncingPeer peer = AnnouncingPeer.at(
                            random.nextInt(15), DirectoryFixture.host(60, 1 + random.nextInt(3), 1, 1))
                    .withSequence(1 + random.nextInt(3));
            side.announce(peer, random.nextInt(4) == 0 ? Occasion.STOPPED : Occasion.STARTED);
            (isHere ? updatesHere : updatesThere).addAll((isHere ? fromHere : fromThere).takeSigned(10));
            here.passMillis(500);
            there.passMillis(500);
        }

        updatesHere.addAll(updatesHere.subList(0, updatesHere.size() / 2));
        Collections.shuffle(updatesHere, random);
        Collections.shuffle(updatesThere, random);
        updatesHere.forEach(update -> there.directory().apply(update, there.nowMillis()));
        updatesThere.forEach(update -> here.directory().apply(update, here.nowMillis()));

        assertThat(listed(here)).isEqualTo(listed(there)).isNotEmpty();
    }

    @Test
    void addressOnlyPeersAreReplicated() {
        SwarmClient seeder = SwarmClient.at(DirectoryFixture.host(60, 1, 1, 1)).seeding();
        SwarmClient leecher = SwarmClient.at(DirectoryFixture.host(60, 2, 1, 1));
        seeder.announce(SwarmEvent.STARTED, here);
        exchange();
        List<?> peersBefore = leecher.receivedPeers(there);

        here.passMillis(1_000);
        there.passMillis(1_000);
        seeder.announce(SwarmEvent.STOPPED, there);
        exchange();

        assertThat(peersBefore).hasSize(1);
        assertThat(leecher.receivedPeers(here)).isEmpty();
        assertThat(leecher.receivedPeers(there)).isEmpty();
    }

    @Test
    void theLatestUpdateOfAnAddressOnlyPeerWins() {
        SwarmClient leecher = SwarmClient.at(DirectoryFixture.host(60, 1, 1, 1));
        leecher.announce(SwarmEvent.STARTED, here);
        List<AddressOnlyUpdate> early = fromHere.takeBare(10);
        here.passMillis(2_000);
        there.passMillis(2_000);
        leecher.seeding().announce(SwarmEvent.COMPLETED, there);

        early.forEach(update -> there.directory().apply(update, there.nowMillis()));

        assertThat(there.directory()
                        .announce(
                                SwarmClient.at(DirectoryFixture.host(60, 2, 1, 1))
                                        .ask(SwarmEvent.STARTED, 5),
                                there.nowMillis())
                        .<Integer>fold(reply -> reply.counts().complete(), refused -> {
                            throw new AssertionError(refused);
                        }))
                .isEqualTo(1);
    }

    @Test
    void aCompletedDownloadIsCountedOnceByEveryReplica() {
        SwarmClient leecher = SwarmClient.at(DirectoryFixture.host(60, 1, 1, 1));
        SwarmClient.at(DirectoryFixture.host(60, 2, 1, 1)).seeding().announce(SwarmEvent.STARTED, here);
        leecher.announce(SwarmEvent.STARTED, here);
        exchange();

        here.passMillis(1_000);
        there.passMillis(1_000);
        leecher.seeding().announce(SwarmEvent.COMPLETED, here);
        exchange();
        leecher.seeding().announce(SwarmEvent.REGULAR, there);
        exchange();

        assertThat(List.of(here, there))
                .allSatisfy(replica -> assertThat(replica.directory()
                                .scrape(new SwarmScrape(List.of(SwarmClient.SWARM)), replica.nowMillis()))
                        .containsExactly(new SwarmCounts(2, 0, 1)));
    }

    @Test
    void theStopOfAnUnknownPeerIsNotReplicated() {
        SwarmClient.at(DirectoryFixture.host(60, 1, 1, 1)).announce(SwarmEvent.STOPPED, here);

        assertThat(fromHere.takeBare(10)).isEmpty();
    }

    @Test
    void theQueueKeepsOneUpdatePerPeerWithinItsLimit() {
        PendingUpdates few = new PendingUpdates(3, 2);
        here.directory().publishTo(few);
        for (AnnouncingPeer peer : DirectoryFixture.peers(5)) {
            here.announce(peer, Occasion.STARTED);
            here.announce(peer.withSequence(2), Occasion.REGULAR);
        }

        List<RecordUpdate> waiting = few.takeSigned(10);

        assertThat(waiting).hasSize(3).allMatch(update -> update.record().sequence() == 2);
        assertThat(few.dropped()).isEqualTo(2);
        assertThat(few.takeSigned(10)).isEmpty();
    }

    @Test
    void departuresAreLimited() {
        RecentDepartures<Integer, Long> recentDepartures = new RecentDepartures<>();

        for (int i = 0; i < 2 * RecentDepartures.REMEMBERED_MAX; i++) {
            recentDepartures.add(i, 5L);
        }

        assertThat(recentDepartures.size()).isEqualTo(RecentDepartures.REMEMBERED_MAX);
        assertThat(recentDepartures.find(0)).isEmpty();
        assertThat(recentDepartures.find(2 * RecentDepartures.REMEMBERED_MAX - 1))
                .contains(5L);
    }

    private static PendingUpdates pendingUpdates(DirectoryFixture fixture) {
        PendingUpdates pendingUpdates = new PendingUpdates(1_000, 1_000);
        fixture.directory().publishTo(pendingUpdates);
        return pendingUpdates;
    }

    /** Applies the pending updates of each directory to the other. */
    private void exchange() {
        fromHere.takeSigned(1_000).forEach(one -> there.directory().apply(one, there.nowMillis()));
        fromHere.takeBare(1_000).forEach(one -> there.directory().apply(one, there.nowMillis()));
        fromThere.takeSigned(1_000).forEach(one -> here.directory().apply(one, here.nowMillis()));
        fromThere.takeBare(1_000).forEach(one -> here.directory().apply(one, here.nowMillis()));
    }

    /** Asks with a peer that has left before the next call. */
    private static Set<NodeId> listed(DirectoryFixture fixture) {
        AnnouncingPeer observer = AnnouncingPeer.at(9_999, DirectoryFixture.host(99, 9, 9, 9));
        Set<NodeId> named = new TreeSet<>();
        for (Listing listing : DirectoryFixture.welcomed(
                        fixture.announce(observer.announce(Occasion.STARTED, 50), observer.seen()))
                .content()
                .listings()) {
            named.add(listing.record().nodeId());
        }
        fixture.announce(observer, Occasion.STOPPED);
        return named;
    }
}
