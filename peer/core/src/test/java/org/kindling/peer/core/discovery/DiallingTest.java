package org.kindling.peer.core.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.dials;
import static org.kindling.peer.core.discovery.DiscoveryFixture.facts;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.Fault;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;

class DiallingTest {
    private static DiscoveryFixture peerWith(int remembered) {
        return new DiscoveryFixture(5, List.of(), remembered(peers(remembered)));
    }

    private static Map<Endpoint, RemotePeer> peersByEndpoint(int peers) {
        Map<Endpoint, RemotePeer> peersByEndpoint = new LinkedHashMap<>();
        peers(peers).forEach(peer -> peersByEndpoint.put(peer.endpoint(), peer));
        return peersByEndpoint;
    }

    /** All dialled peers answer, until there are no more dials. */
    private static List<Session> answerAllDials(DiscoveryFixture fixture, Map<Endpoint, RemotePeer> peersByEndpoint) {
        List<Session> sessions = new ArrayList<>();
        List<Action.Dial> dials = dials(fixture.wake());
        while (!dials.isEmpty()) {
            dials.forEach(dial -> sessions.add(fixture.answer(dial, peersByEndpoint.get(dial.endpoint()))));
            dials = dials(fixture.wake());
        }
        return sessions;
    }

    @Test
    void pendingDialIsCancelledWhenThePeerConnectsFirst() {
        DiscoveryFixture fixture = peerWith(3);
        Action.Dial dial = dials(fixture.wake()).get(0);
        NodeId dialled = dial.expected().orElseThrow();

        List<LinkId> cancelled = fixture.discovery.calledBy(dialled);

        assertThat(cancelled).containsExactly(dial.link());
        assertThat(fixture.discovery.calledBy(dialled)).isEmpty();
    }

    @Test
    void connectedDialIsNotCancelled() {
        DiscoveryFixture fixture = peerWith(3);
        Action.Dial dial = dials(fixture.wake()).get(0);
        NodeId dialled = dial.expected().orElseThrow();
        fixture.discovery.connected(dial.link(), dialled, fixture.now);

        List<LinkId> cancelled = fixture.discovery.calledBy(dialled);

        assertThat(cancelled).isEmpty();
    }

    @Test
    void peerWithAnInboundHandshakeIsNotDialled() {
        DiscoveryFixture fixture = peerWith(3);
        RemotePeer inboundPeer = peer(1);
        fixture.sessions.connected(inboundPeer.on(RemotePeer.inbound(1)), fixture.now, false);

        List<Action.Dial> dials = dials(fixture.wake());

        assertThat(dials)
                .extracting(Action.Dial::endpoint)
                .containsExactlyInAnyOrder(peer(2).endpoint(), peer(3).endpoint());
    }

    @Test
    void anchorsAreDialledFirstAfterARestart() {
        List<SavedPeer> memory = new ArrayList<>(remembered(peers(60)));
        memory.add(remembered(peer(61), 5_000, true));
        memory.add(remembered(peer(62), 5_000, true));
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(), memory);

        List<Action.Dial> dials = dials(fixture.wake());

        assertThat(dials).hasSize(8);
        assertThat(dials.subList(0, 2))
                .extracting(Action.Dial::expected)
                .containsExactly(Optional.of(peer(61).node()), Optional.of(peer(62).node()));
    }

    @Test
    void smallNetworkFormsAFullMesh() {
        DiscoveryFixture fixture = peerWith(12);

        assertThat(answerAllDials(fixture, peersByEndpoint(12))).hasSize(12);
    }

    @Test
    void mediumNetworkGetsSixteenOutboundLinksAndLargeOneTwelve() {
        assertThat(answerAllDials(peerWith(100), peersByEndpoint(100))).hasSize(16);
        assertThat(answerAllDials(peerWith(201), peersByEndpoint(201))).hasSize(12);
    }

    @Test
    void inboundPeerIsNotDialledForASecondLink() {
        DiscoveryFixture fixture = peerWith(3);
        fixture.connectInbound(peer(1));
        fixture.connectInbound(peer(2));

        assertThat(dials(fixture.wake()))
                .extracting(Action.Dial::expected)
                .containsExactly(Optional.of(peer(3).node()));
    }

    @Test
    void failedDialsAreRepeatedForEverWithPausesUpToAMinuteAndJitter() {
        DiscoveryFixture fixture = peerWith(1);
        List<Long> pauses = new ArrayList<>();
        long last = fixture.now;
        for (Action.Dial dial : dials(fixture.wake())) {
            fixture.refuse(dial);
        }
        for (int i = 0; i < 300; i++) {
            for (Action.Dial dial : fixture.nextDials(120_000)) {
                pauses.add(fixture.now - last);
                last = fixture.now;
                fixture.refuse(dial);
            }
        }

        assertThat(pauses).hasSize(300);
        assertThat(pauses.get(0)).isBetween(1_000L, 2_000L);
        assertThat(pauses.subList(8, pauses.size()))
                .allSatisfy(pause -> assertThat(pause).isBetween(30_000L, 60_000L))
                .hasSizeGreaterThan(200);
        assertThat(pauses.subList(8, pauses.size()).stream().distinct().count()).isGreaterThan(200);
    }

    @Test
    void successResetsTheRetryPause() {
        DiscoveryFixture fixture = peerWith(1);
        for (int i = 0; i < 20; i++) {
            fixture.nextDials(60_000).forEach(fixture::refuse);
        }
        Session session = fixture.answer(fixture.nextDials(60_000).get(0), peer(1));

        fixture.lose(session);
        long rejectedAt = fixture.now;
        fixture.nextDials(60_000).forEach(fixture::refuse);
        assertThat(fixture.now - rejectedAt).isBetween(1L, 1_001L);
        long refusedAt = fixture.now;
        assertThat(fixture.nextDials(60_000)).hasSize(1);
        assertThat(fixture.now - refusedAt).isBetween(1_000L, 2_000L);
    }

    @Test
    void dialWithoutAResultExpires() {
        DiscoveryFixture fixture = peerWith(1);
        assertThat(dials(fixture.wake())).hasSize(1);
        int again = 0;
        long end = fixture.now + 300_000;

        while (fixture.now < end) {
            again += dials(fixture.advanceTo(end)).size();
        }

        assertThat(again).isGreaterThan(2);
    }

    @Test
    void lossOfHalfOfTheLinksStartsARepairBurst() {
        DiscoveryFixture fixture = peerWith(150);
        List<Session> sessions = answerAllDials(fixture, peersByEndpoint(150));
        fixture.now += 60_000;
        fixture.wake();

        sessions.subList(0, 8).forEach(fixture::lose);
        List<Action> actions = fixture.wake();

        assertThat(facts(Fact.RepairStarted.class, actions)).containsExactly(new Fact.RepairStarted(8, 32));
        assertThat(dials(actions))
                .hasSize(32)
                .allSatisfy(dial -> assertThat(dial.timeoutMillis()).isEqualTo(2_000));
    }

    @Test
    void repairBurstKeepsOnlyTheTargetNumberOfLinks() {
        DiscoveryFixture fixture = peerWith(150);
        Map<Endpoint, RemotePeer> peersByEndpoint = peersByEndpoint(150);
        List<Session> sessions = answerAllDials(fixture, peersByEndpoint);
        int before = fixture.sessions.established().size();
        fixture.now += 60_000;
        fixture.wake();

        sessions.subList(0, 8).forEach(fixture::lose);
        answerAllDials(fixture, peersByEndpoint);

        assertThat(fixture.sessions.established()).hasSize(before);
    }

    @Test
    void laterLossesExtendTheSameRepairBurst() {
        DiscoveryFixture fixture = peerWith(150);
        List<Session> sessions = answerAllDials(fixture, peersByEndpoint(150));
        fixture.now += 60_000;
        List<Action> actions = new ArrayList<>();

        for (Session session : sessions) {
            fixture.now += 50;
            fixture.lose(session);
            actions.addAll(fixture.wake());
        }

        assertThat(facts(Fact.RepairStarted.class, actions)).hasSize(1);
    }

    @Test
    void repairBurstDialsTheWholeBookInSecondsWhenFourOfFivePeersAreOffline() {
        DiscoveryFixture fixture = peerWith(199);
        List<Session> sessions = answerAllDials(fixture, peersByEndpoint(199));
        fixture.now += 60_000;
        fixture.wake();
        sessions.subList(0, 13).forEach(fixture::lose);
        long start = fixture.now;
        Map<Endpoint, RemotePeer> alive = peersByEndpoint(40);
        sessions.subList(13, 16).forEach(session -> alive.remove(session.remote()));
        int outbound = 3;

        while (outbound < 16 && fixture.now < start + 60_000) {
            List<Action.Dial> dials = dials(fixture.advanceTo(fixture.now + 1_000));
            if (!dials.isEmpty()) {
                fixture.now += 2_000;
            }
            for (Action.Dial dial : dials) {
                RemotePeer peer = alive.get(dial.endpoint());
                if (peer == null) {
                    fixture.refuse(dial);
                } else {
                    fixture.answer(dial, peer);
                    outbound++;
                }
            }
        }

        assertThat(outbound).isGreaterThanOrEqualTo(16);
        assertThat(fixture.now - start).isLessThanOrEqualTo(20_000);
    }

    @Test
    void singleOrSlowLossesStartNoRepairBurst() {
        DiscoveryFixture fixture = peerWith(4);
        List<Session> sessions = answerAllDials(fixture, peersByEndpoint(4));
        List<Action> actions = new ArrayList<>();

        for (Session session : sessions) {
            fixture.now += 11_000;
            fixture.lose(session);
            actions.addAll(fixture.wake());
            dials(actions).forEach(fixture::refuse);
        }

        assertThat(facts(Fact.RepairStarted.class, actions)).isEmpty();
    }

    @Test
    void shortLivedLinksStartNoRepairBurst() {
        DiscoveryFixture fixture = peerWith(12);
        List<Session> sessions = answerAllDials(fixture, peersByEndpoint(12));
        fixture.now += 1_999;

        sessions.forEach(fixture::lose);

        assertThat(facts(Fact.RepairStarted.class, fixture.wake())).isEmpty();
    }

    @Test
    void closingOneOfTwoLinksToAPeerIsNoLoss() {
        DiscoveryFixture fixture = peerWith(1);
        Session first = fixture.connectInbound(peer(1));
        fixture.now += 20_000;
        fixture.connectInbound(peer(1));

        fixture.lose(first);

        assertThat(dials(fixture.wake())).isEmpty();
        assertThat(fixture.sessions.find(peer(1).node())).isPresent();
    }

    @Test
    void dialClosedInFavourOfAnotherLinkIsNoFailure() {
        DiscoveryFixture fixture = peerWith(1);
        Action.Dial dial = dials(fixture.wake()).get(0);
        Session session = fixture.connectInbound(peer(1));

        fixture.discovery.connected(dial.link(), peer(1).node(), fixture.now);
        fixture.discovery.dialFailed(dial.link(), LinkEnd.of(LinkEnd.Kind.CLOSED_HERE, Fault.SECOND_LINK), fixture.now);
        fixture.lose(session);
        fixture.wake();

        assertThat(fixture.discovery.book().find(peer(1).node()).orElseThrow().failures())
                .isZero();
    }

    @Test
    void ownEndpointIsDialledAtMostOnce() {
        DiscoveryFixture fixture = peerWith(0);
        fixture.discovery.befriend(fixture.self.endpoint(), fixture.now);
        Action.Dial dial = dials(fixture.wake()).get(0);
        fixture.discovery.connected(dial.link(), fixture.self.node(), fixture.now);
        fixture.discovery.dialFailed(dial.link(), LinkEnd.of(LinkEnd.Kind.CLOSED_HERE, Fault.OWN_SELF), fixture.now);

        fixture.discovery.befriend(fixture.self.endpoint(), fixture.now);
        fixture.now += 600_000;

        assertThat(dials(fixture.wake())).isEmpty();
    }

    @Test
    void peerAtABareAddressIsRememberedWithItsNodeId() {
        DiscoveryFixture fixture = peerWith(0);
        fixture.discovery.befriend(peer(1).endpoint(), fixture.now);
        Action.Dial dial = dials(fixture.wake()).get(0);

        fixture.answer(dial, peer(1));

        assertThat(dial.expected()).isEmpty();
        assertThat(fixture.discovery.book().toSave().peers())
                .extracting(SavedPeer::node)
                .containsExactly(peer(1).node());
    }

    @Test
    void discouragedPeersAreNotDialled() {
        DiscoveryFixture fixture = peerWith(1);
        Session session = fixture.connectInbound(peer(1));
        fixture.sessions.penalise(session.link(), Fault.UNREADABLE, fixture.now);
        fixture.lose(session);
        fixture.now += 10_000;

        assertThat(dials(fixture.wake())).isEmpty();
    }

    @Test
    void manualPeersAreDialledEvenWithEnoughLinks() {
        DiscoveryFixture fixture = new DiscoveryFixture(
                5, List.of(), remembered(peers(250)), peer(900).door());
        assertThat(fixture.discovery.isManual(peer(900).node())).isTrue();
        Map<Endpoint, RemotePeer> peersByEndpoint = peersByEndpoint(250);
        peersByEndpoint.put(peer(900).endpoint(), peer(900));
        answerAllDials(fixture, peersByEndpoint);

        fixture.discovery.befriend(peer(901).endpoint(), fixture.now);
        List<Action.Dial> dials = dials(fixture.wake());

        assertThat(dials)
                .extracting(Action.Dial::endpoint)
                .containsExactly(peer(901).endpoint());
        assertThat(fixture.discovery.isManual(dials.get(0).link())).isTrue();
        fixture.refuse(dials.get(0));
        assertThat(fixture.nextDials(3_000)).hasSize(1);
    }

    @Test
    void removedManualPeerThatNeverAnsweredIsForgotten() {
        DiscoveryFixture fixture = peerWith(0);
        fixture.discovery.befriend(peer(1).endpoint(), fixture.now);
        fixture.refuse(dials(fixture.wake()).get(0));

        fixture.discovery.unfriend(peer(1).endpoint());
        fixture.now += 600_000;

        assertThat(dials(fixture.wake())).isEmpty();
    }

    @Test
    void bannedEndpointsOfManualPeersAreSkipped() {
        RemotePeer named = RemotePeer.of(DiscoveryFixture.NETWORK, 900, new Endpoint("20.1.1.1", 7_000));
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(), List.of(), named.door());
        List<Endpoint> both = List.of(named.endpoint(), new Endpoint("20.2.2.2", 7_000));
        PeerRecord record = new PeerRecord.Content(
                        DiscoveryFixture.NETWORK,
                        named.pair().publicKey(),
                        1,
                        both,
                        List.of(Role.FULL),
                        0,
                        fixture.now + 60_000)
                .sign(named.pair());
        fixture.discovery.learned(List.of(record), "x", fixture.now);
        Ban ban = new Ban("20.2.2.2", "", Long.MAX_VALUE >> 12);
        fixture.sessions.bans().add(ban);
        fixture.discovery.bansChanged(List.of(ban), fixture.now);

        List<Endpoint> dialled = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            List<Action.Dial> dials = fixture.nextDials(60_000);
            dials.forEach(dial -> dialled.add(dial.endpoint()));
            dials.forEach(fixture::refuse);
        }

        assertThat(fixture.discovery.isManual(named.node())).isTrue();
        assertThat(dialled).containsExactly(both.get(0), both.get(0), both.get(0), both.get(0));
    }

    @Test
    void bannedManualPeerIsNotDialled() {
        DiscoveryFixture fixture = peerWith(0);
        fixture.discovery.befriend(peer(1).endpoint(), fixture.now);

        fixture.sessions.bans().add(new Ban("127.0.0.1", "", fixture.now + 120_000));

        assertThat(fixture.nextDials(60_000)).isEmpty();
    }

    @Test
    void sameRandomSeedGivesTheSameOrderOfDials() {
        List<List<NodeId>> runs = new ArrayList<>();
        for (long seed : new long[] {1, 1, 2}) {
            DiscoveryFixture fixture = new DiscoveryFixture(seed, List.of(), remembered(peers(100)));
            answerAllDials(fixture, peersByEndpoint(100));
            runs.add(fixture.sessions.established().stream().map(Session::node).toList());
        }

        assertThat(runs.get(1)).isEqualTo(runs.get(0));
        assertThat(runs.get(2)).isNotEqualTo(runs.get(0));
    }

    @Test
    void feelersTestNewContactsRegularly() {
        List<SavedPeer> memory = new ArrayList<>(remembered(peers(250)));
        Map<Endpoint, RemotePeer> peersByEndpoint = peersByEndpoint(260);
        DiscoveryFixture fixture = new DiscoveryFixture(5, List.of(), memory);
        answerAllDials(fixture, peersByEndpoint);
        int tried = fixture.discovery.book().tried();
        for (int i = 251; i <= 260; i++) {
            fixture.discovery.learned(List.of(peer(i).record()), "source", fixture.now);
        }
        int links = fixture.sessions.established().size();
        long end = fixture.now + 15 * 60_000;
        int feelers = 0;

        while (fixture.now < end) {
            for (Action.Dial dial : dials(fixture.advanceTo(end))) {
                fixture.answer(dial, peersByEndpoint.get(dial.endpoint()));
                feelers++;
            }
        }

        assertThat(feelers).isBetween(6, 9);
        assertThat(fixture.closedFeelers)
                .hasSize(feelers)
                .extracting(Session::node)
                .doesNotHaveDuplicates();
        assertThat(fixture.sessions.established()).hasSize(links);
        assertThat(fixture.discovery.book().tried()).isEqualTo(tried + feelers);
    }

    @Test
    void linksFromOneHostAreOneSource() {
        DiscoveryFixture fixture = peerWith(0);
        Session first = fixture.connectInbound(peer(1));
        Session second = fixture.connectInbound(peer(2));

        assertThat(fixture.discovery.source(first.link())).isEqualTo(fixture.discovery.source(second.link()));
        assertThat(fixture.discovery.source(RemotePeer.inbound(99))).isEqualTo("strangers");
    }

    @Test
    void bookIsSavedSoonAfterTheFirstLinkThenAtIntervalsThenOnShutdown() {
        DiscoveryFixture fixture = peerWith(0);
        fixture.connectInbound(peer(1));
        fixture.discovery.learned(List.of(peer(1).record()), "hello", fixture.now);
        long metAt = fixture.now;
        List<SavedPeer> first = List.of();
        while (first.isEmpty() && fixture.now < metAt + 60_000) {
            first = DiscoveryFixture.saved(fixture.advanceTo(metAt + 60_000));
        }
        assertThat(fixture.now - metAt).isEqualTo(1_000);
        assertThat(first).extracting(SavedPeer::node).containsExactly(peer(1).node());

        fixture.discovery.learned(List.of(peer(2).record()), "exchange", fixture.now);
        dials(fixture.wake()).forEach(dial -> fixture.answer(dial, peer(2)));
        Outbox out = new Outbox();
        fixture.discovery.leave(fixture.now, fixture.context(), out);

        List<SavedPeer> last = DiscoveryFixture.saved(out.drain());
        assertThat(last).hasSize(2);
        assertThat(last.get(0).node()).isEqualTo(peer(2).node());
        assertThat(last.get(0).isAnchor()).isTrue();
        assertThat(fixture.discovery.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void onlyPossiblyNewRecordsAreWorthChecking() {
        DiscoveryFixture fixture = peerWith(1);
        RemotePeer foreigner = RemotePeer.numbered(3);

        assertThat(fixture.discovery.worthChecking(
                        List.of(
                                peer(1).record(),
                                peer(1).record(2, fixture.now + 1),
                                peer(2).record(1, fixture.now),
                                peer(2).record(1, fixture.now + 86_400_001),
                                peer(2).record(1, fixture.now + 86_400_000),
                                foreigner.record(1, fixture.now + 1),
                                fixture.self.record(9, fixture.now + 1)),
                        fixture.now))
                .containsExactly(peer(1).record(2, fixture.now + 1), peer(2).record(1, fixture.now + 86_400_000));
    }

    @Test
    void inboundPeerIsDialledOnceToVerifyItsAddress() {
        RemotePeer inboundPeer = peer(1);
        DiscoveryFixture fixture = new DiscoveryFixture(3, List.of(), List.of());
        fixture.discovery.learned(List.of(inboundPeer.record()), "itself", fixture.now);
        Session link = fixture.connectInbound(inboundPeer);
        Action.Dial dial = fixture.nextDials(120_000).get(0);

        boolean isClosed = fixture.discovery.connected(dial.link(), inboundPeer.node(), fixture.now);

        assertThat(dial.endpoint()).isEqualTo(inboundPeer.endpoint());
        assertThat(isClosed).isTrue();
        assertThat(fixture.discovery.book().tried()).isOne();
        assertThat(fixture.sessions.isKnown(link.link())).isTrue();
        assertThat(fixture.nextDials(1_200_000)).isEmpty();
    }

    @Test
    void unreachableInboundPeerKeepsItsLinkAndIsRetriedAfterTenMinutes() {
        RemotePeer inboundPeer = peer(1);
        DiscoveryFixture fixture = new DiscoveryFixture(3, List.of(), List.of());
        fixture.discovery.learned(List.of(inboundPeer.record()), "itself", fixture.now);
        fixture.connectInbound(inboundPeer);
        fixture.refuse(fixture.nextDials(120_000).get(0));

        assertThat(fixture.nextDials(9 * 60_000)).isEmpty();
        assertThat(fixture.nextDials(5 * 60_000)).hasSize(1);
        assertThat(fixture.discovery.book().tried()).isZero();
        assertThat(fixture.discovery
                        .book()
                        .find(inboundPeer.node())
                        .orElseThrow()
                        .failures())
                .isZero();
    }

    @Test
    void aMemberThatMissedASecretIsDialledAlthoughNoLinkIsMissing() {
        DiscoveryFixture fixture = peerWith(30);
        answerAllDials(fixture, peersByEndpoint(30));

        fixture.discovery.visit(List.of(peer(31).record()), DiscoveryFixture.TRACKER);

        assertThat(dials(fixture.wake())).extracting(Action.Dial::endpoint).containsExactly(peer(31).endpoint());
    }
}
