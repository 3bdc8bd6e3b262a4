package org.kindling.peer.core.discovery.standin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.discovery.DiscoveryFixture.TRACKER;
import static org.kindling.peer.core.discovery.DiscoveryFixture.facts;
import static org.kindling.peer.core.discovery.DiscoveryFixture.only;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peer;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peerRequests;
import static org.kindling.peer.core.discovery.DiscoveryFixture.peers;
import static org.kindling.peer.core.discovery.DiscoveryFixture.remembered;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.TrackerFact;
import org.kindling.peer.boundary.TrackerService;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.boundary.storage.SavedPeer;
import org.kindling.peer.core.discovery.DiscoveryFixture;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.identity.Role;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Seal;

class StandInTest {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;

    private final Outbox out = new Outbox();
    private final LocalAddress localAddress =
            new LocalAddress(List.of(new Endpoint("127.0.0.1", 7_000)), 7_000, /* isPunching= */ false);
    private IntFunction<BlockHeader> chain = height -> block(height, 7);
    private Height tip = Height.of(50);

    private Optional<BlockHeader> onTheChain(Height height) {
        return Optional.of(chain.apply((int) height.value()));
    }

    /**
     * A header made half an hour before the known peers of these tests count as known for an hour; each kind has
     * another id.
     */
    private static BlockHeader block(int height, int kind) {
        return new BlockHeader(new BlockHeader.Fields(
                1,
                Height.of(height),
                Hash.ZERO,
                DiscoveryFixture.START_MILLIS + HOUR / 2,
                Hash.sha256(new byte[] {(byte) kind}),
                0,
                Hash.ZERO,
                Hash.ZERO,
                Address.of(peer(0).pair().publicKey()),
                new Seal.Work(0, 0)));
    }

    /** A peer with one tracker that has known these peers for a long time. */
    private DiscoveryFixture fixture(TrackerService service, List<SavedPeer> known) {
        return new DiscoveryFixture(3, service, List.of(TRACKER), List.of(), known);
    }

    private static DiscoveryFixture.SilentTracker silent(DiscoveryFixture fixture) {
        return new DiscoveryFixture.SilentTracker(fixture, TRACKER);
    }

    /** Advances the time and wakes the stand-in at each deadline. @return all actions */
    private List<Action> run(DiscoveryFixture fixture, long millis) {
        StandIn standIn = fixture.discovery.standIn();
        List<Action> done = new ArrayList<>();
        long end = fixture.now + millis;
        while (standIn.nextDeadline() <= end) {
            fixture.now = Math.max(fixture.now, standIn.nextDeadline());
            standIn.wake(fixture.now, fixture.self.record(), localAddress, tip, this::onTheChain, out);
            done.addAll(out.drain());
        }
        fixture.now = end;
        return done;
    }

    /** The peer has had inbound links for an hour, and its tracker has just failed. */
    private void becomeEligible(DiscoveryFixture fixture) {
        localAddress.established(fixture.connectInbound(peer(100)));
        fixture.now += HOUR;
        silent(fixture).begin();
    }

    private static PeerRecord serving(RemotePeer peer) {
        return new PeerRecord.Content(
                        DiscoveryFixture.NETWORK,
                        peer.pair().publicKey(),
                        2,
                        List.of(peer.endpoint()),
                        List.of(Role.FULL, Role.TRACKER),
                        0,
                        10 * HOUR)
                .sign(peer.pair());
    }

    private static List<Boolean> stoodIn(List<Action> actions) {
        return facts(TrackerFact.StoodIn.class, actions).stream()
                .map(TrackerFact.StoodIn::isServing)
                .toList();
    }

    @Test
    void standbyPeerServesOnlyAfterThreeSilentIntervals() {
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(peers(3)));
        becomeEligible(fixture);

        List<Action> before = run(fixture, 3 * MINUTE - 1);
        List<Action> after = run(fixture, 20_000);

        assertThat(stoodIn(before)).isEmpty();
        assertThat(only(Action.ServeTracker.class, before)).isEmpty();
        assertThat(stoodIn(after)).containsExactly(true);
        assertThat(fixture.discovery.standIn().isServing()).isTrue();
    }

    @Test
    void peerExchangeRestartsWhenStandInsMayHaveBegunToServe() {
        DiscoveryFixture fixture = fixture(TrackerService.OFF, remembered(peers(3)));
        becomeEligible(fixture);
        fixture.advanceTo(fixture.now);
        run(fixture, 3 * MINUTE + 10_000);
        long vacantAt = fixture.now;
        List<Action> actions = fixture.wake();
        while (peerRequests(actions) == 0) {
            actions = fixture.advanceTo(vacantAt + MINUTE);
        }

        assertThat(fixture.now - vacantAt).isBetween(1_800L, 2_200L);
    }

    @Test
    void servingEndsAfterThreeIntervalsWithAnAnsweringTracker() {
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(peers(3)));
        becomeEligible(fixture);
        run(fixture, 4 * MINUTE);
        silent(fixture).end();

        List<Action> before = run(fixture, 3 * MINUTE - 1);
        List<Action> after = run(fixture, 20_000);

        assertThat(stoodIn(before)).isEmpty();
        assertThat(only(Action.ServeTracker.class, before)).isNotEmpty();
        assertThat(stoodIn(after)).containsExactly(false);
        assertThat(only(Action.StopTracker.class, after)).hasSize(1);
    }

    @Test
    void configuredModeIsObeyed() {
        DiscoveryFixture active = fixture(TrackerService.ACTIVE, List.of());
        DiscoveryFixture off = fixture(TrackerService.OFF, remembered(peers(3)));
        becomeEligible(off);

        assertThat(stoodIn(run(active, 1_000))).containsExactly(true);
        assertThat(run(off, HOUR)).isEmpty();
        assertThat(off.discovery.neighbourhood().sources())
                .extracting(PeerView.Source::state)
                .contains("never serves as tracker: switched off by the operator");
    }

    @Test
    void unreachablePeerNeverServes() {
        DiscoveryFixture fixture = fixture(TrackerService.ACTIVE, List.of());
        LocalAddress nowhere = new LocalAddress(List.of(), 0, /* isPunching= */ false);

        fixture.discovery.standIn().wake(fixture.now, fixture.self.record(), nowhere, tip, this::onTheChain, out);

        assertThat(out.drain()).isEmpty();
        assertThat(fixture.discovery.standIn().isServing()).isFalse();
    }

    @Test
    void peerWithoutAnHourOfInboundLinksIsNotDrawn() {
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(peers(3)));
        fixture.now += HOUR;
        silent(fixture).begin();
        localAddress.established(fixture.connectInbound(peer(100)));

        assertThat(stoodIn(run(fixture, HOUR - MINUTE))).isEmpty();
        assertThat(stoodIn(run(fixture, 2 * MINUTE))).containsExactly(true);
    }

    @Test
    void peerWithoutAConfiguredTrackerNeverServes() {
        DiscoveryFixture fixture = new DiscoveryFixture(3, List.of(), remembered(peers(3)));
        localAddress.established(fixture.connectInbound(peer(100)));

        assertThat(run(fixture, 2 * HOUR)).isEmpty();
    }

    @Test
    void drawSelectsOneInFiveOfTwentyKnownPeers() {
        int served = 0;
        for (int block = 0; block < 100; block++) {
            int kind = block;
            chain = height -> block(height, kind);
            DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(peers(19)));
            becomeEligible(fixture);
            served += stoodIn(run(fixture, 4 * MINUTE)).size();
        }

        assertThat(served).isBetween(8, 35);
    }

    @Test
    void addressesOfOneNetworkGroupAreOneCandidate() {
        List<SavedPeer> crowd = new ArrayList<>();
        for (int i = 1; i <= 40; i++) {
            crowd.add(remembered(
                    RemotePeer.of(DiscoveryFixture.NETWORK, i, new Endpoint("11.1.0." + i, 7_000)), 5_000, false));
        }
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, crowd);
        becomeEligible(fixture);

        assertThat(stoodIn(run(fixture, 4 * MINUTE))).containsExactly(true);
    }

    @Test
    void drawnPeerServesThroughTheNextDraw() {
        tip = Height.of(1_099);
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(peers(19)));
        becomeEligible(fixture);
        int good = firstKindThatDraws(true, 0);
        int bad = firstKindThatDraws(false, 1_000);
        chain = height -> height == 0 ? block(0, good) : block(1_000, bad);
        List<Action> first = run(fixture, 4 * MINUTE);

        tip = Height.of(1_100);
        List<Action> second = run(fixture, MINUTE);
        tip = Height.of(2_100);
        List<Action> third = run(fixture, MINUTE);

        assertThat(stoodIn(first)).containsExactly(true);
        assertThat(stoodIn(second)).isEmpty();
        assertThat(stoodIn(third)).containsExactly(false);
    }

    private int firstKindThatDraws(boolean isDrawn, int at) {
        for (int block = 0; block < 100; block++) {
            int kind = block;
            chain = height -> block(at, kind);
            DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(peers(19)));
            becomeEligible(fixture);
            if (stoodIn(run(fixture, 4 * MINUTE)).isEmpty() != isDrawn) {
                return block;
            }
        }
        throw new AssertionError("a hundred draws all fell alike");
    }

    @Test
    void answersNameThisPeerAndDialledLinkedPeers() {
        DiscoveryFixture fixture = fixture(TrackerService.ACTIVE, List.of(remembered(peer(1), 5_000, false)));
        Action.Dial dial = fixture.nextDials(MINUTE).get(0);
        fixture.answer(dial, peer(1));
        fixture.connectInbound(peer(2));

        List<Action> done = run(fixture, 1_000);

        assertThat(only(Action.ServeTracker.class, done).get(0).reached())
                .containsExactly(peer(1).record(), fixture.self.record());
    }

    @Test
    void peerKnownOnlySinceTheDecidingBlockIsNotDrawn() {
        tip = Height.of(1_100);
        List<SavedPeer> late = new ArrayList<>();
        for (RemotePeer peer : peers(40)) {
            late.add(remembered(peer, DiscoveryFixture.START_MILLIS + HOUR / 2 + 1, false));
        }
        chain = height -> block(1_000, height == 0 ? 1 : 2);
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, late);
        becomeEligible(fixture);
        fixture.now += HOUR;

        assertThat(stoodIn(run(fixture, 4 * MINUTE))).containsExactly(true);
    }

    @Test
    void invitationsNameStandInsBeforeSilentTrackersAndNoneWhileATrackerAnswers() {
        RemotePeer keeper = peer(1);
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, List.of(remembered(keeper, 5_000, false)));
        fixture.now += HOUR;
        fixture.discovery.learned(List.of(serving(keeper)), "test", fixture.now);
        run(fixture, MINUTE);
        List<String> before = named(fixture);

        silent(fixture).begin();

        assertThat(before).containsExactly(TRACKER);
        assertThat(named(fixture)).containsExactly("http://" + keeper.endpoint(), TRACKER);
    }

    @Test
    void unverifiedPeerThatClaimsToServeIsNotNamed() {
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, List.of());
        fixture.now += HOUR;
        fixture.discovery.learned(List.of(serving(peer(1))), "test", fixture.now);
        silent(fixture).begin();
        run(fixture, MINUTE);

        assertThat(named(fixture)).containsExactly(TRACKER);
    }

    @Test
    void oneStandInIsNamedPerNetworkGroup() {
        List<RemotePeer> crowd = new ArrayList<>();
        for (int i = 1; i <= 40; i++) {
            crowd.add(RemotePeer.of(DiscoveryFixture.NETWORK, i, new Endpoint("11.1.0." + i, 7_000)));
        }
        DiscoveryFixture fixture = fixture(TrackerService.STANDBY, remembered(crowd));
        fixture.now += HOUR;
        fixture.discovery.learned(crowd.stream().map(StandInTest::serving).toList(), "test", fixture.now);
        silent(fixture).begin();
        run(fixture, MINUTE);

        assertThat(named(fixture)).hasSize(2).endsWith(TRACKER);
    }

    private static List<String> named(DiscoveryFixture fixture) {
        return fixture.discovery.standIn().trackersToName(fixture.self.record(), fixture.now);
    }
}
