package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.tracker.directory.service.DirectoryFixture.NETWORK;
import static org.kindling.tracker.directory.service.DirectoryFixture.OTHER_NETWORK;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;
import static org.kindling.tracker.directory.service.DirectoryFixture.refused;
import static org.kindling.tracker.directory.service.DirectoryFixture.welcomed;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.lease.AnnounceRejection;

final class KnownPeersTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;

    private final DirectoryFixture fixture = new DirectoryFixture(DirectoryLimits.standIn(NETWORK));
    private final AnnouncingPeer alice = AnnouncingPeer.at(1, host(80, 1, 1, 1));
    private final AnnouncingPeer bob = AnnouncingPeer.at(2, host(90, 2, 2, 2));

    @Test
    void aReachedPeerIsReturnedWithoutAnAnnounce() {
        report(alice.record());
        fixture.passMillis(10_000);

        AnnounceReply reply = welcomed(fixture.announce(bob, Occasion.STARTED));

        assertThat(reply.content().listings()).containsExactly(new Listing(alice.record(), 10, true));
        assertThat(reply.swarmSize()).isEqualTo(2);
    }

    @Test
    void aPeerStaysListedWhileItIsReached() {
        report(alice.record(), bob.record());
        fixture.passMillis(2 * MINUTE);
        report(alice.record());

        fixture.passMillis(MINUTE);
        int afterOneWasMissed = fixture.peersListed();
        fixture.passMillis(2 * MINUTE);

        assertThat(afterOneWasMissed).isEqualTo(1);
        assertThat(fixture.peersListed()).isZero();
    }

    @Test
    void aReportKeepsTheStartOfTheListing() {
        long sinceMillis = welcomed(fixture.announce(alice, Occasion.STARTED))
                .head()
                .content()
                .listedSinceMillis();
        fixture.passMillis(MINUTE);
        report(alice.record());
        fixture.passMillis(MINUTE);
        report(alice.withSequence(2).record());

        AnnounceReply reply = welcomed(fixture.announce(alice.withSequence(2), Occasion.REGULAR));

        assertThat(reply.head().content().listedSinceMillis()).isEqualTo(sinceMillis);
    }

    @Test
    void aReportDoesNotMakeAnAnnounceTooEarly() {
        report(alice.record());

        AnnounceOutcome first = fixture.announce(alice, Occasion.REGULAR);
        fixture.passMillis(15_000);
        report(alice.record());
        AnnounceOutcome second = fixture.announce(alice, Occasion.REGULAR);

        assertThat(List.of(first, second)).allSatisfy(outcome -> welcomed(outcome));
    }

    @Test
    void neverReplacesARecordByAnOlderOrEqualSequence() {
        AnnouncingPeer newest = alice.withSequence(5);
        fixture.announce(newest, Occasion.STARTED);
        fixture.passMillis(2 * MINUTE);

        report(alice.withSequence(4).record());
        report(newest.withExpiryMillis(newest.expiryMillis() + 1).record());
        fixture.passMillis(2 * MINUTE);

        assertThat(welcomed(fixture.announce(bob, Occasion.STARTED)).records()).containsExactly(newest.record());
    }

    @Test
    void aNewerRecordReplacesTheAnnouncedOne() {
        fixture.announce(alice, Occasion.STARTED);

        report(alice.withSequence(2).record());

        assertThat(welcomed(fixture.announce(bob, Occasion.STARTED)).records())
                .containsExactly(alice.withSequence(2).record());
    }

    @Test
    void skipsRecordsThatAreExpiredTooLongLivedOrWithoutIpAddress() {
        report(
                alice.withExpiryMillis(fixture.nowMillis()).record(),
                alice.withExpiryMillis(fixture.nowMillis() + DAY + 11 * MINUTE).record(),
                alice.recordAt(),
                alice.recordAt(new Endpoint("alice.example.org", 7000)));

        assertThat(fixture.peersListed()).isZero();
    }

    @Test
    void aRecordWithSeveralAddressesIsNotVetted() {
        PeerRecord twofold = alice.recordAt(new Endpoint("66.6.6.6", 7000), alice.endpoint());

        report(twofold);

        assertThat(welcomed(fixture.announce(bob, Occasion.STARTED)).content().listings())
                .containsExactly(new Listing(twofold, 0, false));
    }

    @Test
    void aReplayedStopCannotEndTheLeaseOfAReachedPeer() {
        report(alice.record());

        fixture.announce(alice.seenFrom(host(66, 6, 6, 6)), Occasion.STOPPED);
        int afterReplay = fixture.peersListed();
        fixture.announce(alice, Occasion.STOPPED);

        assertThat(afterReplay).isEqualTo(1);
        assertThat(fixture.peersListed()).isZero();
    }

    @Test
    void reportsAreSubjectToTheLimitPerHost() {
        List<PeerRecord> crowd = IntStream.range(100, 200)
                .mapToObj(number -> AnnouncingPeer.at(number, host(66, 6, 6, 6)).record())
                .toList();

        fixture.directory().known(crowd, fixture.nowMillis());
        report(alice.record());

        assertThat(fixture.peersListed())
                .isEqualTo(DirectoryLimits.standIn(NETWORK).leasesPerHostMax() + 1);
    }

    @Test
    void aDirectoryOfOneNetworkListsNoOther() {
        AnnouncingPeer peerOfOtherNetwork = new AnnouncingPeer(
                bob.key(), bob.seen(), bob.endpoint(), OTHER_NETWORK, bob.sequence(), bob.expiryMillis());
        report(alice.record());

        AnnounceOutcome outcome = fixture.announce(peerOfOtherNetwork, Occasion.STARTED);
        report(peerOfOtherNetwork.record());

        assertThat(refused(outcome).reason()).isEqualTo(AnnounceRejection.NETWORK_NOT_SERVED);
        assertThat(refused(outcome).retryAfterMillis()).isPositive();
        assertThat(fixture.peersListed()).isEqualTo(1);
        assertThat(fixture.directory().directoryCounts(10, fixture.nowMillis()).networks())
                .isEqualTo(1);
    }

    @Test
    void aMismatchOfNetworksIsReportedBeforeAnUnservedNetwork() {
        Announce confused = new Announce(OTHER_NETWORK, alice.record(), Occasion.STARTED, 32);

        assertThat(refused(fixture.announce(confused, alice.seen())).reason())
                .isEqualTo(AnnounceRejection.RECORD_OF_ANOTHER_NETWORK);
    }

    private void report(PeerRecord... reached) {
        fixture.directory().known(List.of(reached), fixture.nowMillis());
    }
}
