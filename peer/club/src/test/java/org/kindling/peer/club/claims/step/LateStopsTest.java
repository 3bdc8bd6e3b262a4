package org.kindling.peer.club.claims.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.books.ClubFixture.ANNA;
import static org.kindling.peer.core.books.ClubFixture.BEN;
import static org.kindling.peer.core.books.ClubFixture.FOUNDER;
import static org.kindling.peer.core.books.ClubFixture.THIRD;
import static org.kindling.peer.core.books.ClubFixture.dues;
import static org.kindling.peer.core.books.ClubFixture.transfer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.club.ChainPeer;
import org.kindling.peer.core.books.ClubFixture;
import org.kindling.peer.core.books.LateStops;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payload.Answer.Action;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.RuleSet;
import org.kindling.protocol.ledger.Transaction;

/** The validators were off from the first of twelve periods into the second. */
final class LateStopsTest {
    private static final Request DUES = dues(ANNA);

    private final ClubFixture club = new ClubFixture(new RuleSet(4, THIRD.idleMillis()), 1);
    private ChainPeer peer = new ChainPeer(club);
    private final long beforeMillis = peer.now();
    private long startedMillis;

    LateStopsTest() {
        club.must(FOUNDER, transfer(ANNA, 1_000));
        club.answer(ANNA, DUES, Action.ACCEPT);
        club.skip(Duration.ofDays(40));
        club.grow();
    }

    /** A peer that was last linked before the outage. */
    private void remember(String source) {
        remember(source, beforeMillis);
    }

    private void remember(String source, long linkedMillis) {
        PeerRecord record = new PeerRecord.Content(
                        club.spec().announcedId(), BEN.publicKey(), 1, List.of(), List.of(Role.FULL), 0, beforeMillis)
                .sign(BEN);
        peer.remembered.add(new SavedPeer(
                record.nodeId(),
                new Endpoint("192.0.2.1", 1),
                Optional.of(record),
                source,
                linkedMillis,
                linkedMillis,
                /* isAnchor= */ false));
    }

    private int collectedAfter(Duration time) {
        RequestRegister register = new RequestRegister();
        club.chain().blocks().forEach(register::add);
        return new StandingOrders(() -> false, startedMillis)
                .due(peer.view(), register.entries(), peer.now() + time.toMillis()).stream()
                        .mapToInt(claim -> ((Payload.Collect) claim.body().payload()).periods())
                        .sum();
    }

    @ParameterizedTest
    @CsvSource({"none, PT0S, 2", "linked, PT0S, 1", "linked, PT15S, 2", "away, P2D, 1", "away, P9D, 1"})
    void theNewPeriodWaitsForOtherPeers(String other, Duration time, int periods) {
        peer.traits.add(other.equals("linked") ? ChainPeer.Trait.PLAIN : ChainPeer.Trait.UNLINKED);
        if (other.equals("away")) {
            remember("tracker");
        }

        assertThat(collectedAfter(time)).isEqualTo(periods);
    }

    @ParameterizedTest
    @CsvSource({"tracker, P31D", "visitor, P31D", "tracker, P800D"})
    void aPeerIsAwaitedHoweverOldItsLastLinkIs(String source, Duration age) {
        peer.traits.add(ChainPeer.Trait.UNLINKED);
        remember(source, beforeMillis - age.toMillis());

        theNewPeriodWaitsThreeDays();
    }

    private void theNewPeriodWaitsThreeDays() {
        assertThat(collectedAfter(Duration.ofDays(2))).isOne();
        for (int day = 0; day < 3; day++) {
            club.skip(Duration.ofDays(1));
            club.grow();
        }
        assertThat(collectedAfter(Duration.ofMinutes(2))).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"tracker", "visitor"})
    void aLinkThatAFastClockHasStoredDoesNotCountOnceItsTimeHasCome(String source) {
        peer.traits.add(ChainPeer.Trait.UNLINKED);
        remember(source, peer.now() + Duration.ofDays(1).toMillis());

        theNewPeriodWaitsThreeDays();
    }

    @ParameterizedTest
    @CsvSource({"tracker", "visitor"})
    void aPeerThatOnlyAnotherMemberHasMetIsAwaited(String source) {
        remember(source);
        List<PeerRecord> named = peer.namedPeers();
        peer = new ChainPeer(club);

        peer.hearOf(named);

        assertThat(named)
                .filteredOn(record -> record.content().key().equals(BEN.publicKey()))
                .singleElement()
                .matches(record -> record.isExpiredAt(1), "is ignored by earlier releases");
        theNewPeriodWaitsThreeDays();
    }

    @Test
    void aMentionedStrangerIsNotAwaited() {
        KeyPair stranger = BlockFixture.key("stranger");

        peer.hearOf(List.of(PeerRecord.of(stranger, club.spec().announcedId(), 0, List.of(), 0)));

        assertThat(collectedAfter(Duration.ofSeconds(20))).isEqualTo(2);
    }

    @Test
    void aBannedPeerIsNotAwaited() {
        peer.traits.add(ChainPeer.Trait.UNLINKED);
        remember("tracker");
        long until = peer.now() + Duration.ofDays(365).toMillis();
        peer.bans.add(new Ban(NodeId.of(BEN.publicKey()).hex(), "sold", until));

        assertThat(collectedAfter(Duration.ZERO)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"tracker", "visitor"})
    void aRemovedMemberIsNotAwaited(String source) {
        peer.traits.add(ChainPeer.Trait.UNLINKED);
        remember(source);
        club.remove(BEN);

        assertThat(collectedAfter(Duration.ZERO)).isEqualTo(2);
    }

    @Test
    void theMinuteAfterAStartEndsWithinSeconds() {
        peer.traits.add(ChainPeer.Trait.UNLINKED);
        long minute = Duration.ofMinutes(1).toMillis();
        long started = Math.ceilDiv(peer.now(), minute) * minute + 5 * minute + 10_000;
        StandingOrders orders = new StandingOrders(() -> false, started);

        assertThat(orders.occasion(peer.view(), List.of(), started + minute + 2_000))
                .isNotEqualTo(orders.occasion(peer.view(), List.of(), started + minute - 1));
    }

    @Test
    void aPeerThatWasNeverLinkedIsNotAwaited() {
        peer.traits.add(ChainPeer.Trait.UNLINKED);
        remember("tracker", 0);

        assertThat(collectedAfter(Duration.ZERO)).isEqualTo(2);
    }

    @Test
    void nothingIsCollectedWhileAStopWaits() {
        peer.waiting.add(club.signed(ANNA, 0, new Payload.Answer(DUES, Action.STOP)));

        assertThat(collectedAfter(Duration.ofDays(4))).isZero();
    }

    @ParameterizedTest
    @CsvSource({"P1D", "P6D"})
    void aPeerWithoutAnAddressIsAwaitedOnThreeFurtherDaysAndAfterAStart(Duration gap) {
        remember("visitor");
        Transaction foreign = club.signed(DUES.collector(), 0, new Payload.Collect(DUES, 0, 2));

        for (int day = 0; day < 3; day++) {
            assertThat(collectedAfter(Duration.ofMinutes(2))).isOne();
            assertThat(LateStops.holds(peer.view(), club.state(), foreign)).isTrue();
            club.skip(gap);
            club.grow();
        }

        assertThat(collectedAfter(Duration.ofMinutes(2))).isEqualTo(2);
        startedMillis = peer.now() + Duration.ofMinutes(2).toMillis();
        assertThat(collectedAfter(Duration.ofMinutes(2))).isOne();
    }
}
