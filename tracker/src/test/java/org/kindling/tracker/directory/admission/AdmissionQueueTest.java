package org.kindling.tracker.directory.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;
import static org.kindling.tracker.directory.service.DirectoryFixture.toldToWait;
import static org.kindling.tracker.directory.service.DirectoryFixture.welcomed;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.tracker.directory.DirectoryLimits;
import org.kindling.tracker.directory.QueueLimits;
import org.kindling.tracker.directory.service.AnnounceOutcome;
import org.kindling.tracker.directory.service.AnnouncingPeer;
import org.kindling.tracker.directory.service.DirectoryFixture;

/** New peers at a directory with a hundred places, three quarters of them taken. */
final class AdmissionQueueTest {
    private static final int ROOM = 100;
    private static final long LONGEST_MILLIS = QueueLimits.standard().waitMillisMax();
    private static final long WINDOW_MILLIS = QueueLimits.standard().windowMillis();

    private final DirectoryFixture fixture = new DirectoryFixture(limits());
    private final AnnouncingPeer alice = AnnouncingPeer.at(5_000, host(200, 1, 1, 1));
    private final AnnouncingPeer bob = AnnouncingPeer.at(5_001, host(201, 1, 1, 1));

    /** Limits with leases longer than any test. */
    static DirectoryLimits limits() {
        return DirectoryLimits.standard().with(to -> {
            to.rhythm = new DirectoryLimits.Rhythm(60_000, 10, 15_000, 3 * 3_600_000, 600_000);
            to.leasesMax = ROOM;
            to.leasesPerNeighbourhoodMax = 64;
        });
    }

    private void announceUpTo(int leases) {
        for (int i = fixture.peersListed(); i < leases; i++) {
            welcomed(fixture.announce(AnnouncingPeer.at(i, host(1 + i, 7, 1, 1)), Occasion.STARTED));
        }
    }

    /** Lists peers through {@link Directory#known}, which has no waiting times. */
    private void reportUpTo(int leases) {
        for (int i = fixture.peersListed(); i < leases; i++) {
            fixture.directory()
                    .known(List.of(AnnouncingPeer.at(i, host(1 + i, 7, 1, 1)).record()), fixture.nowMillis());
        }
    }

    private AnnounceOutcome announce(AnnouncingPeer peer, Bytes ticket) {
        return fixture.announce(peer.announce(Occasion.STARTED).with(ticket), peer.seen());
    }

    private static Bytes ticket(AnnounceReply reply) {
        return reply.content().ticket();
    }

    @Test
    void aWaitingPeerReceivesPeersButIsNotListed() {
        reportUpTo(75);

        AnnounceReply reply = toldToWait(announce(alice, Bytes.EMPTY));

        assertThat(reply.records()).hasSize(Announce.WANT_USUAL);
        assertThat(reply.swarmSize()).isEqualTo(75);
        assertThat(fixture.isListed(alice)).isFalse();
    }

    @Test
    void noWaitingTimeWhileHalfTheCapacityIsFree() {
        announceUpTo(ROOM / 2);

        welcomed(fixture.announce(alice, Occasion.STARTED));
    }

    @Test
    void aPeerIsListedAfterItsWaitingTime() {
        reportUpTo(75);

        AnnounceReply reply = toldToWait(announce(alice, Bytes.EMPTY));
        fixture.passMillis(reply.intervalMillis());
        welcomed(announce(alice, ticket(reply)));

        assertThat(reply.intervalMillis()).isEqualTo(LONGEST_MILLIS / 4 / 4);
    }

    @Test
    void theWaitGrowsWithOccupancyAndShareOfTheNetwork() {
        AnnouncingPeer ofAnother = new AnnouncingPeer(
                bob.key(),
                bob.seen(),
                bob.endpoint(),
                DirectoryFixture.OTHER_NETWORK,
                bob.sequence(),
                bob.expiryMillis());
        reportUpTo(75);
        long atThreeQuarters = toldToWait(announce(alice, Bytes.EMPTY)).intervalMillis();
        reportUpTo(90);

        long atNineTenths = toldToWait(announce(alice, Bytes.EMPTY)).intervalMillis();

        assertThat(atNineTenths).isGreaterThan(2 * atThreeQuarters).isLessThan(LONGEST_MILLIS / 4);
        welcomed(announce(ofAnother, Bytes.EMPTY));
    }

    @Test
    void theWaitGrowsWithSimilarAddresses() {
        reportUpTo(75);
        AnnouncingPeer neighbour = AnnouncingPeer.at(5_002, host(12, 7, 1, 99));

        long amongMany = toldToWait(announce(neighbour, Bytes.EMPTY)).intervalMillis();

        assertThat(amongMany)
                .isEqualTo(4 * toldToWait(announce(alice, Bytes.EMPTY)).intervalMillis());
    }

    @Test
    void anEarlyReturnKeepsTheTicketAndALateOneStartsAgain() {
        reportUpTo(75);
        AnnounceReply reply = toldToWait(announce(alice, Bytes.EMPTY));
        fixture.passMillis(10_000);

        AnnounceReply early = toldToWait(announce(alice, ticket(reply)));
        fixture.passMillis(early.intervalMillis() + WINDOW_MILLIS + 1);
        AnnounceReply late = toldToWait(announce(alice, ticket(early)));

        assertThat(early.intervalMillis()).isEqualTo(reply.intervalMillis() - 10_000);
        assertThat(late.intervalMillis()).isEqualTo(reply.intervalMillis());
    }

    @Test
    void aTicketIsValidForItsHolderOnly() {
        reportUpTo(75);
        AnnounceReply reply = toldToWait(announce(alice, Bytes.EMPTY));
        AnnouncingPeer ofAnotherNetwork = new AnnouncingPeer(
                alice.key(), alice.seen(), alice.endpoint(), DirectoryFixture.network(3), 1, alice.expiryMillis());
        for (int i = 0; i < 5; i++) {
            AnnouncingPeer other = AnnouncingPeer.at(6_000 + i, host(150 + i, 1, 1, 1));
            fixture.directory()
                    .known(
                            List.of(new AnnouncingPeer(
                                            other.key(),
                                            other.seen(),
                                            other.endpoint(),
                                            DirectoryFixture.network(3),
                                            1,
                                            other.expiryMillis())
                                    .record()),
                            fixture.nowMillis());
        }
        fixture.passMillis(reply.intervalMillis() + 60_000);
        byte[] forged = ticket(reply).toArray();
        forged[3]--;

        toldToWait(announce(bob, ticket(reply)));
        toldToWait(announce(alice.seenFrom(bob.seen()), ticket(reply)));
        toldToWait(announce(ofAnotherNetwork, ticket(reply)));
        toldToWait(announce(alice, Bytes.of(forged)));
        welcomed(announce(alice, ticket(reply)));
    }

    @Test
    void aFullDirectoryEvictsFromTheMostCrowdedPrefix() {
        welcomed(fixture.announce(alice, Occasion.STARTED));
        fixture.passMillis(1_000);
        reportUpTo(40);
        for (int i = 40; i < ROOM; i++) {
            fixture.directory()
                    .known(List.of(AnnouncingPeer.at(i, host(220, 9, 9, i)).record()), fixture.nowMillis());
        }
        AnnounceReply reply = toldToWait(announce(bob, Bytes.EMPTY));
        fixture.passMillis(reply.intervalMillis());

        welcomed(announce(bob, ticket(reply)));

        assertThat(reply.intervalMillis()).isEqualTo(LONGEST_MILLIS / 4);
        assertThat(fixture.peersListed()).isEqualTo(ROOM);
        assertThat(fixture.isListed(alice)).isTrue();
        assertThat(fixture.isListed(AnnouncingPeer.at(40, host(220, 9, 9, 40)))).isFalse();
    }

    @Test
    void listedPeersNeverWait() {
        welcomed(fixture.announce(alice, Occasion.STARTED));
        reportUpTo(ROOM);
        fixture.passMillis(60_000);

        welcomed(fixture.announce(alice, Occasion.REGULAR));
        welcomed(fixture.announce(alice.withSequence(2), Occasion.STARTED));
        welcomed(fixture.announce(bob, Occasion.STOPPED));
    }

    /** Rationale: it takes no place that another peer could have. */
    @Test
    void aPeerBeyondTheLimitOfItsAddressDoesNotWait() {
        for (int i = 0; i < 32; i++) {
            welcomed(fixture.announce(AnnouncingPeer.at(6_000 + i, alice.seen()), Occasion.STARTED));
        }
        reportUpTo(75);

        assertThat(welcomed(announce(alice, Bytes.EMPTY)).head().isListed()).isTrue();
        assertThat(fixture.isListed(alice)).as("named to others").isFalse();
    }

    @Test
    void ticketsStayValidAfterARestartWithTheSameKey() {
        reportUpTo(75);
        AnnounceReply reply = toldToWait(announce(alice, Bytes.EMPTY));
        DirectoryFixture restarted = new DirectoryFixture(limits());
        for (int i = 0; i < 75; i++) {
            restarted
                    .directory()
                    .known(List.of(AnnouncingPeer.at(i, host(1 + i, 7, 1, 1)).record()), fixture.nowMillis());
        }
        restarted.passMillis(reply.intervalMillis());

        welcomed(restarted.announce(alice.announce(Occasion.STARTED).with(ticket(reply)), alice.seen()));
    }
}
