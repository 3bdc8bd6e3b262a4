package org.kindling.peer.core.discovery.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER_KEY;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER_UP;
import static org.kindling.peer.core.discovery.DiscoveryFixture.announces;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.facts;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.protocol.announce.Announce;
import org.kindling.protocol.announce.Listing;
import org.kindling.protocol.announce.Standing;
import org.kindling.protocol.announce.TrackerHead;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.message.Message;

class TrackerAuditTest {
    private static final int MINUTE = 60_000;
    private static final KeyPair OTHER_KEY =
            KeyPair.fromSeed(Hash.sha256(new byte[] {2}).bytes());

    private final DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(TRACKER), List.of());
    private final RemotePeer neighbour = peer(1);
    private final List<Action> seen = new ArrayList<>();
    private int rounds = 10;
    private IntFunction<Endpoint> host = number -> peer(number).endpoint();
    private boolean wasPlanned;

    /** Advances until the tracker is queried; dialled peers do not answer. */
    private void runUntilAnnounce() {
        List<Action> actions = List.of();
        long end = fixture.now + 5 * MINUTE;
        while (announces(actions).isEmpty() && fixture.now < end) {
            actions = fixture.advanceTo(end);
            seen.addAll(actions);
            dials(actions).forEach(fixture::refuse);
        }
        assertThat(announces(actions)).isNotEmpty();
    }

    private void answer(Function<NodeId, Standing> standing) {
        fixture.trackerAnswers(TRACKER, TRACKER_KEY, List.of(), standing);
        seen.addAll(fixture.drain());
        seen.addAll(fixture.wake());
    }

    private void receipt(RemotePeer from, KeyPair key, long upSinceMillis) {
        fixture.discovery
                .trackerAudit()
                .receipt(fixture.head(from, key, Hash.sha256(), Announce.NO_NONCE, upSinceMillis));
        seen.addAll(fixture.wake());
    }

    private List<TrackerFact.Suspected> suspicions() {
        return facts(TrackerFact.Suspected.class, seen);
    }

    @Test
    void hiddenPeerWithAReceiptMakesTheTrackerSuspectedOnce() {
        fixture.connectInbound(neighbour);
        runUntilAnnounce();
        answer(node -> Standing.ABSENT);
        assertThat(suspicions()).isEmpty();
        fixture.now += 1_000;

        receipt(neighbour, TRACKER_KEY, TRACKER_UP);
        receipt(neighbour, TRACKER_KEY, TRACKER_UP);

        assertThat(suspicions())
                .containsExactly(
                        new TrackerFact.Suspected(TRACKER, TrackerFault.Kind.HIDES_PEER.with(neighbour.node())));
        assertThat(fixture.discovery.neighbourhood().sources()).anySatisfy(source -> {
            assertThat(source.state()).startsWith("TRACKER_SUSPECT: it hides");
            assertThat(source.standing()).isEqualTo(PeerView.Standing.SUSPECT);
        });
    }

    @Test
    void peerListedLaterOrInAnotherRunIsNotHidden() {
        fixture.connectInbound(neighbour);
        runUntilAnnounce();
        answer(node -> Standing.ABSENT);
        long absentAt = fixture.now;
        fixture.now += 1_000;

        receipt(neighbour, TRACKER_KEY, absentAt + 500);
        receipt(neighbour, OTHER_KEY, TRACKER_UP);

        assertThat(suspicions()).isEmpty();
    }

    @Test
    void differentMemberSetsForOneMomentAreSuspected() {
        fixture.connectInbound(neighbour);
        runUntilAnnounce();
        answer(node -> Standing.UNNAMED);
        TrackerHead.Content same = fixture.head(neighbour, TRACKER_KEY, Hash.sha256(), Announce.NO_NONCE, TRACKER_UP)
                .content();

        fixture.discovery
                .trackerAudit()
                .receipt(new TrackerHead.Content(
                                same.network(),
                                same.tracker(),
                                same.nonce(),
                                same.caller(),
                                same.timeMillis(),
                                same.upSinceMillis(),
                                same.listedSinceMillis(),
                                same.snapshotMillis(),
                                same.swarmSize(),
                                Hash.sha256(new byte[] {9}),
                                same.answer())
                        .sign(TRACKER_KEY));
        seen.addAll(fixture.wake());

        assertThat(suspicions())
                .extracting(TrackerFact.Suspected::reason)
                .containsExactly("it shows different members to different peers");
    }

    @Test
    void omissionOfAPeerClaimedToBeNamedIsSuspected() {
        fixture.connectInbound(neighbour);
        runUntilAnnounce();

        answer(node -> Standing.NAMED);

        assertThat(suspicions())
                .singleElement()
                .satisfies(suspect -> assertThat(suspect.reason()).startsWith("it omits peer"));
    }

    @Test
    void receiptIsSentToLinkedPeers() {
        fixture.connectInbound(neighbour);
        runUntilAnnounce();

        answer(node -> Standing.UNNAMED);

        assertThat(DiscoveryFixture.only(Action.Send.class, seen))
                .extracting(Action.Send::message)
                .hasAtLeastOneElementOfType(Message.Receipt.class);
    }

    @Test
    void anotherKeyIsAcceptedOnlyFromALaterRun() {
        fixture.connectInbound(neighbour);
        runUntilAnnounce();
        answer(node -> Standing.UNNAMED);
        runUntilAnnounce();

        fixture.trackerAnswers(TRACKER, OTHER_KEY, List.of(), node -> Standing.UNNAMED);

        assertThat(fixture.discovery.neighbourhood().sources())
                .extracting(PeerView.Source::state)
                .contains("silent: it signs with another key than before");
    }

    /** The tracker names twenty peers in each of ten answers; none of them answers a dial. */
    private void nameUnreachablePeers(boolean areReached, int secondsAgo) {
        for (int round = 0; round < rounds; round++) {
            runUntilAnnounce();
            int from = 100 + 20 * round;
            List<Listing> listings = IntStream.range(from, from + 20)
                    .mapToObj(number -> new Listing(
                            RemotePeer.of(DiscoveryFixture.NETWORK, number, host.apply(number))
                                    .record(),
                            secondsAgo,
                            areReached))
                    .toList();
            fixture.discovery.learned(
                    fixture.trackerAnswers(TRACKER, TRACKER_KEY, listings, node -> Standing.UNNAMED),
                    TRACKER,
                    fixture.now);
            wasPlanned = fixture.discovery.trackerAudit().nextDeadlineMillis() < Long.MAX_VALUE;
            List<Action> actions = fixture.wake();
            seen.addAll(actions);
            dials(actions).forEach(fixture::refuse);
            seen.addAll(fixture.wake());
        }
    }

    private void completeADial() {
        fixture.discovery.befriend(peer(50).endpoint(), fixture.now);
        fixture.answer(fixture.nextDials(MINUTE).get(0), peer(50));
    }

    @Test
    void unansweredProbesOfJustReachedPeersAreSuspected() {
        completeADial();

        nameUnreachablePeers(true, 1);

        assertThat(suspicions())
                .singleElement()
                .satisfies(suspect -> assertThat(suspect.reason()).contains("claims to have reached just now"));
    }

    @Test
    void unansweredProbesOfRecentlyReachedPeersAreSuspected() {
        completeADial();

        nameUnreachablePeers(true, TrackerProbes.Freshness.JUST_NOW.secondsMax() + 1);

        assertThat(suspicions())
                .singleElement()
                .satisfies(suspect -> assertThat(suspect.reason()).contains("claims to have reached within a minute"));
    }

    @Test
    void peersNeverReachedOrNotHeardOfRecentlyAreNotProbed() {
        completeADial();

        nameUnreachablePeers(false, 1);
        nameUnreachablePeers(true, TrackerProbes.Freshness.LATELY.secondsMax() + 1);

        assertThat(suspicions()).isEmpty();
    }

    @Test
    void eightMinutesOfStaleListingsAreSuspected() {
        fixture.connectInbound(peer(51));
        fixture.connectInbound(peer(52));

        nameUnreachablePeers(true, 170);

        assertThat(suspicions())
                .singleElement()
                .satisfies(suspect -> assertThat(suspect.reason()).contains("heard of 0 within an announce interval"));
    }

    @Test
    void staleListingsAfterAnOutageAreNotSuspected() {
        fixture.connectInbound(peer(51));
        fixture.connectInbound(peer(52));

        for (int outage = 0; outage < 2; outage++) {
            rounds = 7;
            nameUnreachablePeers(true, 170);
            runUntilAnnounce();
            fixture.failTracker(TRACKER);
        }

        assertThat(suspicions()).isEmpty();
    }

    @Test
    void answersOfASuspectedTrackerCauseNoProbes() {
        completeADial();
        rounds = 1;
        nameUnreachablePeers(true, 1);
        boolean isPlannedBefore = wasPlanned;
        fixture.discovery.trackerAudit().forged(TRACKER);

        nameUnreachablePeers(true, 1);

        assertThat(isPlannedBefore).isTrue();
        assertThat(wasPlanned).isFalse();
    }

    /**
     * The tracker names eight peers that it claims to have reached, some of which connect to this peer; no other dials
     * are pending. @return the probes
     */
    private List<Action.Dial> probes(int callers) {
        runUntilAnnounce();
        for (int i = 1; i <= 20; i++) {
            fixture.discovery.befriend(peer(i).endpoint(), fixture.now);
            dials(fixture.wake())
                    .forEach(dial -> fixture.answer(dial, peer(dial.endpoint().port() - 10_000)));
        }
        List<Listing> listings = IntStream.range(100, 108)
                .mapToObj(number -> new Listing(peer(number).record(), 1, true))
                .toList();
        fixture.discovery.learned(
                fixture.trackerAnswers(TRACKER, TRACKER_KEY, listings, node -> Standing.UNNAMED), TRACKER, fixture.now);
        for (int i = 0; i < callers; i++) {
            fixture.connectInbound(peer(100 + i));
        }
        List<Action.Dial> dials = new ArrayList<>();
        long end = fixture.now + MINUTE;
        while (fixture.now < end) {
            dials.addAll(dials(fixture.advanceTo(end)));
        }
        return dials;
    }

    @Test
    void noProbesIfHalfOfTheSampleIsLinked() {
        assertThat(probes(4)).isEmpty();
    }

    @Test
    void othersAreProbedIfLessThanHalfOfTheSampleIsLinked() {
        assertThat(probes(3))
                .extracting(dial -> dial.endpoint().port())
                .containsExactlyInAnyOrder(10_103, 10_104, 10_105, 10_106, 10_107);
    }

    @Test
    void observedAddressFromATrackerDoesNotPreventProbes() {
        RemotePeer far = RemotePeer.of(DiscoveryFixture.NETWORK, 60, new Endpoint("203.0.113.60", 7_000));
        fixture.discovery.befriend(far.endpoint(), fixture.now);
        fixture.answer(fixture.nextDials(MINUTE).get(0), far);
        host = number -> new Endpoint("11.0." + number % 256 + "." + (1 + number / 256), 7_000);

        nameUnreachablePeers(true, 1);

        assertThat(suspicions())
                .singleElement()
                .satisfies(suspect -> assertThat(suspect.reason()).contains("claims to have reached just now"));
    }

    @Test
    void publicAddressesAreNotProbedWithoutALinkIntoTheInternet() {
        completeADial();
        host = number -> new Endpoint("11.0." + number % 256 + "." + (1 + number / 256), 7_000);

        nameUnreachablePeers(true, 1);

        assertThat(suspicions()).isEmpty();
    }

    /** Links this many peers, each in its own network group, and adds their records with these endpoints. */
    private void linkPeersInNetworks(int count, List<Endpoint> endpoints) {
        for (int i = 1; i <= count; i++) {
            RemotePeer other = RemotePeer.of(DiscoveryFixture.NETWORK, i, new Endpoint("11." + i + ".0.1", 7_000));
            fixture.connectInbound(other);
            PeerRecord record = new PeerRecord.Content(
                            DiscoveryFixture.NETWORK,
                            other.pair().publicKey(),
                            2,
                            endpoints,
                            List.of(),
                            0,
                            other.record().expiryMillis())
                    .sign(other.pair());
            fixture.discovery.learned(List.of(record), "neighbours", fixture.now);
        }
    }

    private void answerSixTimes(Function<NodeId, Standing> standing) {
        for (int round = 0; round < 6; round++) {
            runUntilAnnounce();
            answer(standing);
        }
    }

    @Test
    void omissionOfLinkedPeersInFourNetworksIsSuspected() {
        linkPeersInNetworks(4, List.of(new Endpoint("peer.example", 7_000)));

        answerSixTimes(node -> Standing.UNNAMED);

        assertThat(suspicions())
                .singleElement()
                .satisfies(suspect -> assertThat(suspect.reason()).startsWith("it never names linked peers"));
    }

    @Test
    void omissionOfThreeLinkedPeersIsNotSuspected() {
        linkPeersInNetworks(4, List.of(new Endpoint("peer.example", 7_000)));
        NodeId fourth = RemotePeer.of(DiscoveryFixture.NETWORK, 4, new Endpoint("11.4.0.1", 7_000))
                .node();

        answerSixTimes(node -> node.equals(fourth) ? Standing.ABSENT : Standing.UNNAMED);

        assertThat(suspicions()).isEmpty();
    }

    @Test
    void omissionOfManyLinkedPeersInOneNetworkIsNotSuspected() {
        peers(8).forEach(fixture::connectInbound);

        answerSixTimes(node -> Standing.UNNAMED);

        assertThat(suspicions()).isEmpty();
    }

    @Test
    void omissionOfPeersWithoutAnEndpointIsNotSuspected() {
        linkPeersInNetworks(4, List.of());

        answerSixTimes(node -> Standing.UNNAMED);

        assertThat(suspicions()).isEmpty();
    }

    @Test
    void omittedPeerIsAskedForItsCurrentRecord() {
        linkPeersInNetworks(1, List.of(new Endpoint("peer.example", 7_000)));
        runUntilAnnounce();
        seen.clear();

        answer(node -> Standing.UNNAMED);

        assertThat(DiscoveryFixture.only(Action.Send.class, seen))
                .extracting(Action.Send::message)
                .contains(new Message.GetPeers(1));
    }

    @Test
    void failedProbesDoNotCountBeforeAnyDialHasSucceeded() {
        nameUnreachablePeers(true, 1);

        assertThat(suspicions()).isEmpty();
    }
}
