package org.kindling.peer.core.discovery.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.kindling.peer.core.discovery.DiscoveryFixture.SECOND_TRACKER;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER;
import static org.kindling.peer.core.discovery.DiscoveryFixture.announces;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.facts;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;

class TrackerScheduleTest {
    private static final int MINUTE = 60_000;

    private final List<Long> askedAt = new ArrayList<>();
    private final List<Action> seen = new ArrayList<>();

    private static DiscoveryFixture newPeer() {
        return new DiscoveryFixture(5, List.of(TRACKER), List.of());
    }

    /** Advances the time while neither trackers nor dialled peers answer. */
    private void runWithoutTracker(DiscoveryFixture fixture, long millis) {
        long end = fixture.now + millis;
        while (fixture.now < end) {
            List<Action> actions = fixture.advanceTo(end);
            seen.addAll(actions);
            dials(actions).forEach(fixture::refuse);
            for (Action.AskTracker ask : DiscoveryFixture.only(Action.AskTracker.class, actions)) {
                askedAt.add(fixture.now);
                fixture.failTracker(ask.tracker());
                seen.addAll(fixture.drain());
            }
        }
    }

    @Test
    void emptyBookAnnouncesAtOnceAndCountsAsNeeded() {
        DiscoveryFixture fixture = newPeer();

        List<Action> actions = fixture.wake();

        assertThat(announces(actions)).containsExactly(Announce.Occasion.STARTED);
        assertThat(facts(TrackerFact.Asked.class, actions)).containsExactly(new TrackerFact.Asked(TRACKER, true));
        assertThat(fixture.discovery.neighbourhood().trackerCallsNeeded()).isOne();
    }

    @Test
    void loopbackAddressIsAnnouncedOnlyToTrackersOnThisMachine() {
        DiscoveryFixture fixture =
                new DiscoveryFixture(5, List.of("http://127.0.0.1:7070", "http://203.0.113.7:7070"), List.of());
        Endpoint loopback = new Endpoint("127.0.0.1", 7_000);
        fixture.advertised = RemotePeer.of(DiscoveryFixture.NETWORK, 0, loopback);

        List<Action> actions = new ArrayList<>(fixture.wake());
        actions.addAll(fixture.advanceTo(fixture.now + MINUTE));

        assertThat(DiscoveryFixture.only(Action.AskTracker.class, actions))
                .extracting(ask -> ask.announce().record().endpoints())
                .containsExactly(List.of(loopback), List.of());
    }

    @Test
    void filledBookAnnouncesOnlyWhenPeersDoNotAnswerAndCountsAsNotNeeded() {
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER), remembered(peers(20)));
        assertThat(announces(fixture.wake())).isEmpty();
        long born = fixture.now;
        List<Action> actions = List.of();
        while (announces(actions).isEmpty()) {
            actions = fixture.advanceTo(born + MINUTE);
        }

        assertThat(fixture.now - born).isEqualTo(5_000);
        assertThat(facts(TrackerFact.Asked.class, actions)).containsExactly(new TrackerFact.Asked(TRACKER, false));
    }

    @Test
    void secondTierFollowsTenSecondsLater() {
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER, SECOND_TRACKER), List.of());
        long born = fixture.now;
        assertThat(DiscoveryFixture.only(Action.AskTracker.class, fixture.wake()))
                .extracting(Action.AskTracker::tracker)
                .containsExactly(TRACKER);
        List<Action> actions = List.of();
        while (announces(actions).isEmpty()) {
            actions = fixture.advanceTo(born + MINUTE);
        }

        assertThat(DiscoveryFixture.only(Action.AskTracker.class, actions))
                .extracting(Action.AskTracker::tracker)
                .containsExactly(SECOND_TRACKER);
        assertThat(fixture.now - born).isEqualTo(10_000);
    }

    @Test
    void recordsOfATrackerAreCheckedBeforeDialling() {
        DiscoveryFixture fixture = newPeer();
        fixture.wake();

        assertThat(fixture.trackerAnswers(TRACKER, peer(1).record(), fixture.self.record()))
                .containsExactly(peer(1).record());

        assertThat(dials(fixture.wake())).isEmpty();
        fixture.discovery.learned(List.of(peer(1).record()), TRACKER, fixture.now);
        assertThat(dials(fixture.wake())).hasSize(1);
    }

    @Test
    void delayedAdmissionYieldsPeersAtOnceAndTheNextAnnounceShowsTheTicket() {
        DiscoveryFixture fixture = newPeer();
        fixture.wake();
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));
        fixture.ticket = Bytes.fromHex("ab".repeat(32));
        fixture.intervalMillis = 200_000;
        assertThat(fixture.trackerAnswers(TRACKER, peer(3).record())).containsExactly(peer(3).record());
        List<Action> reported = fixture.drain();
        long born = fixture.now;
        List<Action> actions = List.of();
        while (announces(actions).isEmpty()) {
            actions = fixture.advanceTo(born + 10 * MINUTE);
            dials(actions).forEach(fixture::refuse);
        }

        Announce again =
                DiscoveryFixture.only(Action.AskTracker.class, actions).get(0).announce();
        assertThat(again.ticket()).isEqualTo(fixture.ticket);
        assertThat(again.occasion()).isEqualTo(Announce.Occasion.STARTED);
        assertThat(fixture.now - born).isBetween(180_000L, 260_000L);
        assertThat(facts(TrackerFact.Found.class, reported)).hasSize(1);
        assertThat(facts(TrackerFact.Lost.class, reported)).isEmpty();
    }

    /**
     * All trackers delay admission; runs this action before each answer. @return when the first answer was rejected; 0
     * if none was
     */
    private static long rejectedAt(DiscoveryFixture fixture, long mostMillis, Runnable beforeAnswer) {
        fixture.ticket = Bytes.fromHex("ab".repeat(32));
        fixture.intervalMillis = MINUTE;
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));
        long end = fixture.now + mostMillis;
        while (fixture.now < end) {
            List<Action> step = new ArrayList<>(fixture.advanceTo(end));
            dials(step).forEach(fixture::refuse);
            for (Action.AskTracker ask : DiscoveryFixture.only(Action.AskTracker.class, step)) {
                beforeAnswer.run();
                fixture.trackerAnswers(ask.tracker());
            }
            step.addAll(fixture.drain());
            if (!facts(TrackerFact.Lost.class, step).isEmpty()) {
                return fixture.now;
            }
        }
        return 0;
    }

    @Test
    void trackerThatDelaysAdmissionForMoreThanAQuarterOfAnHourIsRejected() {
        DiscoveryFixture fixture = newPeer();
        long born = fixture.now;

        long rejectedAt = rejectedAt(fixture, 40 * MINUTE, () -> {});

        assertThat(rejectedAt - born).isBetween(15L * MINUTE, 19L * MINUTE);
    }

    @Test
    void briefListingsDoNotExtendTheWaitBeyondAnHour() {
        DiscoveryFixture fixture = newPeer();
        long born = fixture.now;
        Bytes ticket = Bytes.fromHex("ab".repeat(32));

        long rejectedAt = rejectedAt(fixture, 80 * MINUTE, () -> {
            boolean isMoment = (fixture.now - born) / MINUTE % 5 == 4;
            fixture.ticket = isMoment ? Bytes.EMPTY : ticket;
            fixture.listedSinceMillis = fixture.now;
        });

        assertThat(rejectedAt - born).isBetween(60L * MINUTE, 67L * MINUTE);
    }

    @Test
    void changedAddressRestartsTheWaitButNotForEver() {
        DiscoveryFixture moved = newPeer();
        long born = moved.now;
        long rejectedAt = rejectedAt(
                moved, 40 * MINUTE, () -> moved.seenHost = moved.now - born < 10 * MINUTE ? "127.0.0.1" : "127.0.0.2");
        DiscoveryFixture moving = newPeer();
        long lastAt =
                rejectedAt(moving, 80 * MINUTE, () -> moving.seenHost = "127.0.0." + (moving.now / MINUTE % 250 + 1));

        assertThat(rejectedAt - born).isBetween(25L * MINUTE, 30L * MINUTE);
        assertThat(lastAt - born).isBetween(60L * MINUTE, 65L * MINUTE);
    }

    @Test
    void secondTierIsUsedWhileTheFirstDelaysAdmission() {
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER, SECOND_TRACKER), List.of());
        List<String> asked = new ArrayList<>();
        fixture.ticket = Bytes.fromHex("ab".repeat(32));
        fixture.intervalMillis = 15 * MINUTE;
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));
        long end = fixture.now + 5 * MINUTE;
        while (fixture.now < end) {
            List<Action> step = fixture.advanceTo(end);
            dials(step).forEach(fixture::refuse);
            DiscoveryFixture.only(Action.AskTracker.class, step).forEach(ask -> {
                asked.add(ask.tracker());
                fixture.trackerAnswers(ask.tracker());
            });
        }

        assertThat(asked).containsExactly(TRACKER, SECOND_TRACKER);
    }

    @Test
    void answeringTrackerIsReportedOnceAndQueriedAtItsInterval() {
        DiscoveryFixture fixture = newPeer();
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));
        fixture.discovery.befriend(peer(3).endpoint(), fixture.now);
        List<Action> actions = new ArrayList<>();
        long end = fixture.now + 20 * MINUTE;
        List<Announce.Occasion> occasions = new ArrayList<>();
        while (fixture.now < end) {
            List<Action> step = fixture.advanceTo(end);
            dials(step).forEach(fixture::refuse);
            occasions.addAll(announces(step));
            announces(step).forEach(ask -> fixture.trackerAnswers(TRACKER));
            actions.addAll(step);
            actions.addAll(fixture.drain());
        }

        assertThat(occasions).hasSizeBetween(18, 22);
        assertThat(occasions.get(0)).isEqualTo(Announce.Occasion.STARTED);
        assertThat(occasions.subList(1, occasions.size())).containsOnly(Announce.Occasion.REGULAR);
        assertThat(facts(TrackerFact.Found.class, actions)).hasSize(1);
        assertThat(fixture.discovery.neighbourhood().trackerCallsNeeded()).isZero();
    }

    @Test
    void connectedPeerQueriesNoTrackerTwiceWithinFifteenSeconds() {
        DiscoveryFixture fixture = newPeer();
        peers(3).forEach(fixture::connectInbound);
        fixture.intervalMillis = 1_000;
        fixture.intervalMillisMin = 1_000;
        List<Action.AskTracker> asked = new ArrayList<>();
        runUntilAnnounce(fixture, asked);

        long waited = runUntilAnnounce(fixture, asked);

        assertThat(waited).isGreaterThanOrEqualTo(15_000);
    }

    @Test
    void isolatedPeerRetriesASilentTrackerWithGrowingPausesAndReportsItOnce() {
        DiscoveryFixture fixture = newPeer();

        runWithoutTracker(fixture, 60L * MINUTE);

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
        assertThat(facts(TrackerFact.Lost.class, seen)).hasSize(1);
    }

    @Test
    void connectedPeerRetriesASilentTrackerAtMostOnceAMinuteAndNeverNeedsIt() {
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER), remembered(peers(20)));
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));

        runWithoutTracker(fixture, 60L * MINUTE);

        for (int i = 1; i < askedAt.size(); i++) {
            assertThat(askedAt.get(i) - askedAt.get(i - 1)).isGreaterThanOrEqualTo(MINUTE);
        }
        assertThat(askedAt).hasSizeGreaterThan(50);
        assertThat(facts(TrackerFact.Asked.class, seen)).noneMatch(TrackerFact.Asked::isNeeded);
        assertThat(facts(TrackerFact.Lost.class, seen)).hasSize(1);
    }

    @Test
    void restartWithAFullBookNeedsNoTracker() {
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER), remembered(peers(50)));
        long end = fixture.now + 10 * MINUTE;
        boolean areAnswering = false;
        while (fixture.now < end) {
            List<Action> actions = fixture.advanceTo(end);
            seen.addAll(actions);
            announces(actions).forEach(ask -> fixture.failTracker(TRACKER));
            for (Action.Dial dial : dials(actions)) {
                if (areAnswering) {
                    fixture.answer(dial, peer(dial.endpoint().port() - 10_000));
                } else {
                    fixture.refuse(dial);
                }
            }
            areAnswering = fixture.now >= end - 10 * MINUTE + 3_000;
        }

        assertThat(facts(TrackerFact.Asked.class, seen)).isNotEmpty().noneMatch(TrackerFact.Asked::isNeeded);
        assertThat(fixture.sessions.established())
                .filteredOn(Session::isOutbound)
                .hasSize(16);
    }

    @Test
    void peerThatBecomesIsolatedAnnouncesAfterAWhile() {
        DiscoveryFixture fixture = newPeer();
        fixture.wake();
        fixture.trackerAnswers(TRACKER);
        List<Session> links = List.of(fixture.connectInbound(peer(1)), fixture.connectInbound(peer(2)));
        askedAt.clear();
        long stop = fixture.now + 20_000;
        while (fixture.now < stop) {
            announces(fixture.advanceTo(stop)).forEach(ask -> fixture.trackerAnswers(TRACKER));
        }
        links.forEach(fixture::lose);
        long isolatedSince = fixture.now;
        List<Action> actions = fixture.wake();
        while (announces(actions).isEmpty()) {
            dials(actions).forEach(fixture::refuse);
            actions = fixture.advanceTo(isolatedSince + MINUTE);
        }

        assertThat(fixture.now - isolatedSince).isBetween(5_000L, 16_000L);
    }

    @Test
    void listingTrackerIsInformedOfTheShutdown() {
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER, SECOND_TRACKER), List.of());
        fixture.wake();
        fixture.trackerAnswers(TRACKER);
        fixture.drain();
        Outbox out = new Outbox();

        fixture.discovery.leave(fixture.now, fixture.context(), out);

        List<Action> actions = out.drain();
        assertThat(DiscoveryFixture.only(Action.AskTracker.class, actions))
                .singleElement()
                .satisfies(ask -> {
                    assertThat(ask.tracker()).isEqualTo(TRACKER);
                    assertThat(ask.announce().occasion()).isEqualTo(Announce.Occasion.STOPPED);
                    assertThat(ask.announce().want()).isZero();
                });
        fixture.now += 10 * MINUTE;
        assertThat(fixture.wake()).isEmpty();
    }

    /** Advances until the tracker is queried, and lets it answer. @return how long that took */
    private static long runUntilAnnounce(DiscoveryFixture fixture, List<Action.AskTracker> asked) {
        long from = fixture.now;
        int before = asked.size();
        while (asked.size() == before) {
            asked.addAll(DiscoveryFixture.only(Action.AskTracker.class, fixture.advanceTo(from + 10 * MINUTE)));
        }
        fixture.trackerAnswers(TRACKER);
        fixture.drain();
        return fixture.now - from;
    }

    @Test
    void changedAddressIsAnnouncedOnceAndAsSoonAsAllowed() {
        DiscoveryFixture fixture = newPeer();
        List<Action.AskTracker> asked = new ArrayList<>();
        peers(3).forEach(fixture::connectInbound);
        runUntilAnnounce(fixture, asked);
        fixture.advertised = RemotePeer.of(DiscoveryFixture.NETWORK, 0, new Endpoint("203.0.113.9", 7_000));
        fixture.discovery.bansChanged(List.of(), fixture.now);

        long waited = runUntilAnnounce(fixture, asked);
        long waitedThen = runUntilAnnounce(fixture, asked);

        assertThat(waited).isBetween(14_000L, 16_000L);
        assertThat(asked.get(1).announce().record()).isEqualTo(fixture.advertised.record());
        assertThat(waitedThen).isGreaterThan(30_000);
    }

    @Test
    void eachSourceReportsItsStatus() {
        DiscoveryFixture fixture = newPeer();
        fixture.wake();
        fixture.failTracker(TRACKER);

        assertThat(fixture.discovery.neighbourhood().sources())
                .extracting(PeerView.Source::kind, PeerView.Source::state)
                .contains(tuple("tracker", "silent: connection refused"))
                .hasSize(6);
        assertThat(fixture.discovery.neighbourhood().sources().get(0).nextTryMillis())
                .isGreaterThan(fixture.now);
    }

    @Test
    void movedPeerAnnouncesToASilentTrackerWithinSeconds() {
        DiscoveryFixture fixture = newPeer();
        runWithoutTracker(fixture, 10 * MINUTE);
        long moved = fixture.now;

        fixture.discovery.moved(moved);
        askedAt.clear();
        runWithoutTracker(fixture, MINUTE);

        assertThat(askedAt.get(0) - moved).isLessThanOrEqualTo(1_000);
        assertThat(askedAt).hasSizeGreaterThan(3);
    }

    @Test
    void earlierIdsTakeTurnsTwoAfterEachAnnounceAndTheirRefusalIsNoFault() {
        DiscoveryFixture fixture = newPeer();
        List<NetworkId> earlier = IntStream.range(0, 6)
                .mapToObj(i -> new NetworkId(Hash.sha256(new byte[] {(byte) i})))
                .toList();
        fixture.discovery.lookUnder(earlier);
        List<Announce> lookups = new ArrayList<>();

        for (int announces = 0; announces < 3; announces++) {
            new DiscoveryFixture.SilentTracker(fixture, TRACKER).end();
            for (int wakes = 0; wakes < 5; wakes++) {
                seen.addAll(fixture.wake());
                fixture.discovery.peerSources().question(TRACKER).ifPresent(lookups::add);
                fixture.failTracker(TRACKER);
            }
        }

        assertThat(lookups).extracting(Announce::network).containsExactlyInAnyOrderElementsOf(earlier);
        assertThat(lookups)
                .flatExtracting(lookup -> lookup.record().endpoints())
                .isEmpty();
        assertThat(facts(TrackerFact.Lost.class, seen)).isEmpty();
    }

    @Test
    void recordsUnderARenewedIdArePassedOn() {
        DiscoveryFixture fixture = newPeer();
        NetworkId renewed = new NetworkId(Hash.ZERO);
        RemotePeer member = RemotePeer.of(renewed, 1, new Endpoint("127.0.0.1", 7_000));

        fixture.discovery.listUnder(renewed, fixture.now);
        fixture.wake();

        assertThat(fixture.trackerAnswers(TRACKER, member.record())).containsExactly(member.record());
    }
}
