package org.kindling.tracker.directory.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.tracker.directory.service.DirectoryFixture.NETWORK;
import static org.kindling.tracker.directory.service.DirectoryFixture.OTHER_NETWORK;
import static org.kindling.tracker.directory.service.DirectoryFixture.host;
import static org.kindling.tracker.directory.service.DirectoryFixture.refused;
import static org.kindling.tracker.directory.service.DirectoryFixture.welcomed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Announce.Occasion;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.lease.VerifiedAnnounce;

final class DirectoryTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;

    private final DirectoryFixture fixture = DirectoryFixture.standard();
    private final AnnouncingPeer alice = AnnouncingPeer.at(1, host(80, 1, 1, 1));
    private final AnnouncingPeer bob = AnnouncingPeer.at(2, host(90, 2, 2, 2));

    @Test
    void theSecondPeerReceivesTheFirst() {
        fixture.announce(alice, Occasion.STARTED);

        AnnounceReply reply = welcomed(fixture.announce(bob, Occasion.STARTED));

        assertThat(reply.records()).containsExactly(alice.record());
        assertThat(reply.swarmSize()).isEqualTo(2);
        assertThat(reply.seenHost()).isEqualTo("90.2.2.2");
        assertThat(reply.intervalMillis()).isBetween(54_000L, 66_000L);
        assertThat(reply.intervalMillisMin()).isEqualTo(15_000);
    }

    @Test
    void aPeerNeverReceivesItself() {
        fixture.announce(alice, Occasion.STARTED);
        fixture.passMillis(MINUTE);

        AnnounceReply reply = welcomed(fixture.announce(alice, Occasion.REGULAR));

        assertThat(reply.records()).isEmpty();
    }

    @Test
    void loopbackAddressesAreNamedOnTheirOwnMachineOnly() {
        AnnouncingPeer here = AnnouncingPeer.at(7, host(127, 0, 0, 1));
        AnnouncingPeer neighbour = AnnouncingPeer.at(8, host(127, 0, 0, 1));
        AnnouncingPeer mistaken = AnnouncingPeer.at(9, host(127, 0, 0, 1)).seenFrom(host(60, 1, 1, 1));
        fixture.announce(here, Occasion.STARTED);
        fixture.announce(mistaken, Occasion.STARTED);

        AnnounceReply near = welcomed(fixture.announce(neighbour, Occasion.STARTED));
        AnnounceReply far = welcomed(fixture.announce(bob, Occasion.STARTED));

        assertThat(near.records()).containsExactly(here.record());
        assertThat(far.records()).isEmpty();
    }

    @Test
    void aForgedRecordNeverBecomesAVerifiedAnnounce() {
        PeerRecord forged =
                new PeerRecord(alice.record().content(), bob.record().signature());
        PeerRecord malformed = new PeerRecord(alice.record().content(), new Signature(Bytes.of(new byte[64])));

        Optional<VerifiedAnnounce> stolen = verify(forged);
        Optional<VerifiedAnnounce> empty = verify(malformed);

        assertThat(stolen).isEmpty();
        assertThat(empty).isEmpty();
    }

    @Test
    void networksAreSeparate() {
        AnnouncingPeer peerOfOtherNetwork = new AnnouncingPeer(
                bob.key(), bob.seen(), bob.endpoint(), OTHER_NETWORK, bob.sequence(), bob.expiryMillis());
        fixture.announce(alice, Occasion.STARTED);

        AnnounceReply reply = welcomed(fixture.announce(peerOfOtherNetwork, Occasion.STARTED));

        assertThat(reply.records()).isEmpty();
        assertThat(reply.swarmSize()).isEqualTo(1);
    }

    @Test
    void aRecordOfAnotherNetworkIsRefused() {
        Announce confused = new Announce(OTHER_NETWORK, alice.record(), Occasion.STARTED, 32);

        AnnounceOutcome outcome = fixture.announce(confused, alice.seen());

        assertThat(refused(outcome).reason()).isEqualTo(AnnounceRejection.RECORD_OF_ANOTHER_NETWORK);
    }

    @Test
    void aSilentPeerIsListedForThreeMinutes() {
        fixture.announce(alice, Occasion.STARTED);

        fixture.passMillis(3 * MINUTE - 1);
        AnnounceReply before = welcomed(fixture.announce(bob, Occasion.STARTED));
        fixture.passMillis(1);
        AnnounceReply after = welcomed(fixture.announce(bob, Occasion.STARTED));

        assertThat(before.records()).containsExactly(alice.record());
        assertThat(after.records()).isEmpty();
        assertThat(after.swarmSize()).isEqualTo(1);
    }

    @Test
    void aRecordIsNotListedBeyondItsOwnExpiry() {
        fixture.announce(alice.withExpiryMillis(fixture.nowMillis() + 10_000), Occasion.STARTED);

        fixture.passMillis(10_000);
        AnnounceReply reply = welcomed(fixture.announce(bob, Occasion.STARTED));

        assertThat(reply.records()).isEmpty();
    }

    @Test
    void expiredAndTooLongLivedRecordsAreRefused() {
        AnnouncingPeer late = alice.withExpiryMillis(fixture.nowMillis());
        AnnouncingPeer tooLongLived = alice.withExpiryMillis(fixture.nowMillis() + DAY + 11 * MINUTE);
        AnnouncingPeer clockALittleAhead = alice.withExpiryMillis(fixture.nowMillis() + DAY + 9 * MINUTE);

        AnnounceOutcome tooLate = fixture.announce(late, Occasion.STARTED);
        AnnounceOutcome tooLong = fixture.announce(tooLongLived, Occasion.STARTED);
        AnnounceOutcome justSo = fixture.announce(clockALittleAhead, Occasion.STARTED);

        assertThat(refused(tooLate).reason()).isEqualTo(AnnounceRejection.RECORD_EXPIRED);
        assertThat(refused(tooLong).reason()).isEqualTo(AnnounceRejection.RECORD_TOO_LONG_LIVED);
        assertThat(welcomed(justSo).swarmSize()).isEqualTo(1);
    }

    @Test
    void anUnchangedRecordThatIsTooEarlyIsRejectedWithARetryTime() {
        fixture.announce(alice, Occasion.STARTED);
        fixture.passMillis(5_000);

        AnnounceOutcome.Refused early = refused(fixture.announce(alice, Occasion.REGULAR));
        fixture.passMillis(early.retryAfterMillis());
        AnnounceOutcome inTime = fixture.announce(alice, Occasion.REGULAR);

        assertThat(early).isEqualTo(new AnnounceOutcome.Refused(AnnounceRejection.TOO_EARLY, 10_000));
        assertThat(welcomed(inTime).swarmSize()).isEqualTo(1);
    }

    @Test
    void startsStopsAndNewRecordsAreNeverTooEarly() {
        fixture.announce(alice, Occasion.STARTED);

        AnnounceOutcome again = fixture.announce(alice, Occasion.STARTED);
        AnnounceOutcome news = fixture.announce(alice.withSequence(2), Occasion.REGULAR);
        AnnounceOutcome stopped = fixture.announce(alice.withSequence(2), Occasion.STOPPED);

        assertThat(List.of(again, news, stopped)).allSatisfy(outcome -> welcomed(outcome));
        assertThat(fixture.peersListed()).isZero();
    }

    @Test
    void aClockThatWasSetBackRejectsNoPeer() {
        fixture.announce(alice, Occasion.STARTED);
        fixture.passMillis(-60 * MINUTE);

        AnnounceOutcome outcome = fixture.announce(alice, Occasion.REGULAR);

        assertThat(welcomed(outcome).swarmSize()).isEqualTo(1);
    }

    @Test
    void anOldSequenceAndASecondRecordOfOneSequenceAreRefused() {
        fixture.announce(alice.withSequence(5), Occasion.STARTED);

        AnnounceOutcome old = fixture.announce(alice.withSequence(4), Occasion.STARTED);
        AnnounceOutcome second =
                fixture.announce(alice.withSequence(5).withExpiryMillis(fixture.nowMillis() + DAY), Occasion.STARTED);
        AnnounceOutcome oldStop = fixture.announce(alice.withSequence(4), Occasion.STOPPED);

        assertThat(List.of(old, second, oldStop))
                .allSatisfy(
                        outcome -> assertThat(refused(outcome).reason()).isEqualTo(AnnounceRejection.STALE_SEQUENCE));
        assertThat(fixture.peersListed()).isEqualTo(1);
    }

    @Test
    void aReplayedRecordCanNeitherEndNorMoveNorProlongTheLease() {
        fixture.announce(alice, Occasion.STARTED);
        fixture.passMillis(2 * MINUTE);
        AnnouncingPeer replay = alice.seenFrom(host(66, 6, 6, 6));

        fixture.announce(replay, Occasion.STOPPED);
        int afterStop = fixture.peersListed();
        fixture.announce(replay, Occasion.STARTED);
        fixture.passMillis(MINUTE);

        assertThat(afterStop).isEqualTo(1);
        assertThat(fixture.peersListed()).isZero();
    }

    @Test
    void anAddressInTheRecordWinsOverAnEarlierReplay() {
        AnnouncingPeer replay = alice.seenFrom(host(66, 6, 6, 6));
        fixture.announce(replay, Occasion.STARTED);
        fixture.announce(alice, Occasion.REGULAR);

        fixture.announce(replay, Occasion.STOPPED);

        assertThat(fixture.peersListed()).isEqualTo(1);
    }

    @Test
    void aStoppedPeerIsRemovedAndReceivesNoPeers() {
        fixture.announce(alice, Occasion.STARTED);
        fixture.announce(bob, Occasion.STARTED);

        AnnounceReply stopped = welcomed(fixture.announce(alice, Occasion.STOPPED));

        assertThat(stopped.records()).isEmpty();
        assertThat(stopped.swarmSize()).isEqualTo(1);
    }

    @Test
    void aPeerWithoutEndpointReceivesPeersButIsNeverReturned() {
        PeerRecord nowhere = PeerRecord.of(alice.key(), NETWORK, 0, List.of(), alice.expiryMillis());
        fixture.announce(bob, Occasion.STARTED);

        AnnounceReply toAlice =
                welcomed(fixture.announce(new Announce(NETWORK, nowhere, Occasion.STARTED, 32), alice.seen()));
        AnnounceReply toBob = welcomed(fixture.announce(bob, Occasion.STARTED));

        assertThat(toAlice.records()).containsExactly(bob.record());
        assertThat(toBob.records()).isEmpty();
    }

    @Test
    void aRunThatTakesOverTheLeaseOfAnotherIsToldWhereThatWas() {
        DirectoryFixture copies = DirectoryFixture.standard();
        AnnouncingPeer first = AnnouncingPeer.at(1, DirectoryFixture.host(80, 1, 1, 1));
        AnnouncingPeer copy =
                AnnouncingPeer.at(1, DirectoryFixture.host(81, 1, 1, 1)).withSequence(7);

        assertThat(welcomed(copies.announce(first, Occasion.STARTED)).replaced())
                .isEmpty();
        assertThat(welcomed(copies.announce(copy, Occasion.STARTED)).replaced()).contains(first.endpoint());
        assertThat(welcomed(copies.announce(copy.withSequence(8), Occasion.STARTED))
                        .replaced())
                .isEmpty();
    }

    @Test
    void anEmptyDirectoryIsCompleteAfterOneInterval() {
        Map<AnnouncingPeer, Long> nextMillis = new LinkedHashMap<>();
        for (AnnouncingPeer peer : DirectoryFixture.peers(100)) {
            AnnounceReply reply = welcomed(fixture.announce(peer, Occasion.STARTED));
            nextMillis.put(peer, fixture.nowMillis() + reply.intervalMillis());
        }
        DirectoryFixture restarted = DirectoryFixture.standard();
        long restartMillis = restarted.nowMillis();

        nextMillis.entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(next -> {
            restarted.passMillis(next.getValue() - restarted.nowMillis());
            restarted.announce(next.getKey(), Occasion.REGULAR);
        });

        assertThat(restarted.nowMillis() - restartMillis).isLessThanOrEqualTo(66_000);
        assertThat(restarted.peersListed()).isEqualTo(100);
        AnnouncingPeer newcomer = AnnouncingPeer.at(9_999, host(200, 1, 1, 1));
        assertThat(welcomed(restarted.announce(newcomer, Occasion.STARTED)).records())
                .hasSize(32);
    }

    private static Optional<VerifiedAnnounce> verify(PeerRecord record) {
        return VerifiedAnnounce.verify(new Announce(NETWORK, record, Occasion.STARTED, 32), SignatureRule.best());
    }
}
