package org.kindling.peer.core.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.session.RemotePeer.inbound;
import static org.kindling.peer.core.session.RemotePeer.outbound;

import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Ban;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.message.ChainTip;
import org.kindling.protocol.message.Message;

class SessionsTest {
    private static final Limits LIMITS = Limits.standard();
    private static final RemotePeer SELF = RemotePeer.numbered(0);
    private static final RemotePeer OTHER = RemotePeer.numbered(1);

    private final Sessions sessions = new Sessions(SELF.node(), RemotePeer.NETWORK, LIMITS, new SplittableRandom(7));

    private Session establish(RemotePeer remote, LinkId link, long nowMillis) {
        assertThat(sessions.connected(remote.on(link), nowMillis, false)).isEmpty();
        HandshakeResult handshakeResult = sessions.handshake(link, remote.hello(), nowMillis);
        assertThat(handshakeResult).isInstanceOf(HandshakeResult.Established.class);
        return ((HandshakeResult.Established) handshakeResult).session();
    }

    @Test
    void receivedBytesAreCountedPerLink() {
        Session session = establish(OTHER, outbound(1), 0);
        sessions.refusalOf(outbound(1), new Message.GetPeers(5), 10, 0);
        sessions.refusalOf(outbound(1), new Message.GetPeers(5), 32, 0);

        assertThat(session.receivedBytes()).isEqualTo(42);
    }

    private static HandshakeResult refused(Fault fault) {
        return new HandshakeResult.Refused(fault);
    }

    @Test
    void aDelayedHelloDoesNotCountAsClockOffset() {
        for (LinkId link : List.of(outbound(1), inbound(1))) {
            assertThat(offsetOf(link, 10_000, 10_300))
                    .as("written while this peer was busy")
                    .isZero();
            assertThat(offsetOf(link, 10_000, 9_400))
                    .as("written before the link was open")
                    .isEqualTo(-600);
            assertThat(offsetOf(link, 10_000, 13_250))
                    .as("written after it arrived")
                    .isEqualTo(250);
        }
    }

    private long offsetOf(LinkId link, long begunMillis, long theirsMillis) {
        sessions.connected(OTHER.on(link, begunMillis), 12_900, false);
        sessions.handshake(link, OTHER.hello(Message.Hello.VERSION, theirsMillis), 13_000);
        long offset = sessions.find(link).orElseThrow().clockOffsetMillis();
        sessions.closed(link);
        return offset;
    }

    @Test
    void aHandshakeEstablishesASession() {
        sessions.connected(OTHER.on(inbound(1)), 1_000, false);

        HandshakeResult handshakeResult =
                sessions.handshake(inbound(1), OTHER.hello(Message.Hello.VERSION, 1_250), 1_100);

        assertThat(handshakeResult)
                .isEqualTo(new HandshakeResult.Established(
                        sessions.find(inbound(1)).orElseThrow(), List.of()));
        Session session = sessions.find(OTHER.node()).orElseThrow();
        assertThat(session.agent()).isEqualTo("kindling/test");
        assertThat(session.clockOffsetMillis()).isEqualTo(150);
        assertThat(session.sinceMillis()).isEqualTo(1_100);
        assertThat(session.record()).isEqualTo(OTHER.record());
        assertThat(sessions.established()).containsExactly(session);
        assertThat(sessions.inbound()).isOne();
        assertThat(sessions.handshaking()).isEmpty();
    }

    @Test
    void aLinkToTheOwnNodeIsRefused() {
        assertThat(sessions.connected(SELF.on(outbound(1)), 0, true)).contains(Fault.OWN_SELF);
        assertThat(sessions.isKnown(outbound(1))).isFalse();
    }

    @Test
    void wrongNetworkVersionOrIdentityIsRefused() {
        NetworkId elsewhere = new NetworkId(Hash.sha256(new byte[] {2}));
        RemotePeer foreigner = RemotePeer.of(elsewhere, 1, OTHER.endpoint());
        sessions.connected(OTHER.on(inbound(1)), 0, false);

        assertThat(sessions.handshake(inbound(1), foreigner.hello(), 0)).isEqualTo(refused(Fault.WRONG_NETWORK));
        assertThat(sessions.handshake(inbound(1), OTHER.hello(2, 0), 0)).isEqualTo(refused(Fault.WRONG_VERSION));
        assertThat(sessions.handshake(inbound(1), RemotePeer.numbered(2).hello(), 0))
                .isEqualTo(refused(Fault.WRONG_IDENTITY));
    }

    @Test
    void aSecondHelloIsOutOfTurn() {
        establish(OTHER, inbound(1), 0);

        assertThat(sessions.handshake(inbound(1), OTHER.hello(), 0)).isEqualTo(refused(Fault.OUT_OF_TURN));
    }

    @Test
    void beforeTheHandshakeOnlyTheSpecCanBeRequested() {
        sessions.connected(OTHER.on(inbound(1)), 0, false);

        assertThat(sessions.refusalOf(inbound(1), new Message.GetSpec(), 10, 0)).isEmpty();
        assertThat(sessions.refusalOf(inbound(1), OTHER.hello(), 300, 0)).isEmpty();
        assertThat(sessions.refusalOf(inbound(1), new Message.GetPeers(5), 10, 0))
                .contains(Fault.OUT_OF_TURN);
        assertThat(sessions.refusalOf(inbound(1), new Message.Peers(List.of(), new Message.Reach(0, 0)), 10, 0))
                .contains(Fault.OUT_OF_TURN);
    }

    @Test
    void messagesOnAClosedLinkAreIgnoredWithoutPenalty() {
        establish(OTHER, inbound(1), 0);
        sessions.closed(inbound(1));

        assertThat(sessions.refusalOf(inbound(1), new Message.GetPeers(5), 10, 0))
                .contains(Fault.LEAVING);
        assertThat(sessions.penalise(inbound(1), Fault.UNREADABLE, 0)).isEqualTo(Penalty.IGNORE);
        assertThat(sessions.isDiscouraged(OTHER.node(), 0)).isFalse();
    }

    @Test
    void aSecondLinkToAConnectedPeerIsRefusedBeforeHello() {
        establish(OTHER, inbound(1), 0);

        assertThat(sessions.connected(OTHER.on(outbound(1)), 0, false)).contains(Fault.SECOND_LINK);
    }

    @Test
    void ofTwoSimultaneousDialsToOnePeerTheFirstStays() {
        sessions.connected(OTHER.on(outbound(1)), 0, false);

        assertThat(sessions.connected(OTHER.on(outbound(2)), 0, false)).contains(Fault.SECOND_LINK);
        assertThat(sessions.isKnown(outbound(1))).isTrue();
    }

    @Test
    void aLaterReconnectReplacesTheOldLink() {
        for (RemotePeer returning : List.of(RemotePeer.numbered(1), RemotePeer.numbered(2), RemotePeer.numbered(3))) {
            LinkId stale = outbound(returning.endpoint().port());
            LinkId fresh = inbound(returning.endpoint().port());
            establish(returning, stale, 0);
            sessions.connected(returning.on(fresh), 20_000, false);

            HandshakeResult handshakeResult = sessions.handshake(fresh, returning.hello(), 20_000);

            assertThat(((HandshakeResult.Established) handshakeResult).displaced())
                    .containsExactly(new ExpiredLink(stale, Fault.SECOND_LINK));
            assertThat(sessions.closed(stale)).isPresent();
            assertThat(sessions.find(returning.node()).orElseThrow().link()).isEqualTo(fresh);
        }
    }

    @Test
    void aBanAppliesToManualPeersToo() {
        sessions.bans().add(new Ban("127.0.0.1", "", 1_000));

        assertThat(sessions.connected(OTHER.on(inbound(1)), 999, true)).contains(Fault.BANNED);
        assertThat(sessions.connected(OTHER.on(inbound(2)), 1_000, true)).isEmpty();
    }

    @Test
    void pendingHandshakesAreBounded() {
        for (int i = 1; i <= LIMITS.links().unsettledMax(); i++) {
            assertThat(sessions.connected(RemotePeer.numbered(i).on(inbound(i)), 0, false))
                    .isEmpty();
        }

        assertThat(sessions.connected(RemotePeer.numbered(100).on(inbound(100)), 0, false))
                .contains(Fault.FULL);
        assertThat(sessions.connected(RemotePeer.numbered(100).on(outbound(1)), 0, false))
                .isEmpty();
        assertThat(sessions.connected(RemotePeer.numbered(101).on(inbound(101)), 0, true))
                .isEmpty();
    }

    @Test
    void ofTooManySilentLinksTheOldestOfTheLargestGroupIsReplaced() {
        sessions.connected(
                RemotePeer.of(RemotePeer.NETWORK, 1, new Endpoint("9.9.9.9", 1)).on(inbound(1)), 0, false);
        for (int i = 2; i <= LIMITS.links().unsettledMax(); i++) {
            Endpoint neighbour = new Endpoint("8.8.1." + i, 1);
            sessions.connected(RemotePeer.of(RemotePeer.NETWORK, i, neighbour).on(inbound(i)), 0, false);
        }
        RemotePeer newcomer = RemotePeer.of(RemotePeer.NETWORK, 200, new Endpoint("7.7.7.7", 1));

        assertThat(sessions.handshakingToReplace(newcomer.on(inbound(200)), false))
                .contains(inbound(2));
        assertThat(sessions.handshakingToReplace(newcomer.on(inbound(200)), true))
                .isEmpty();
        assertThat(sessions.handshakingToReplace(newcomer.on(outbound(200)), false))
                .isEmpty();
        sessions.closed(inbound(2));
        assertThat(sessions.handshakingToReplace(newcomer.on(inbound(200)), false))
                .isEmpty();
    }

    @Test
    void aFullPeerEvictsTheYoungestLinkOfTheLargestGroup() {
        fillInboundSlots();
        RemotePeer newcomer = RemotePeer.of(RemotePeer.NETWORK, 200, new Endpoint("9.9.9.9", 1));
        sessions.connected(newcomer.on(inbound(200)), 90_000, false);

        HandshakeResult handshakeResult = sessions.handshake(inbound(200), newcomer.hello(), 90_000);

        assertThat(((HandshakeResult.Established) handshakeResult).displaced())
                .containsExactly(new ExpiredLink(inbound(48), Fault.REPLACED));
    }

    @Test
    void anInboundLinkThatReplacesAnOutboundOneNeedsASlot() {
        fillInboundSlots();
        RemotePeer called = RemotePeer.of(RemotePeer.NETWORK, 200, new Endpoint("9.9.9.9", 1));
        establish(called, outbound(200), 60_000);
        sessions.connected(called.on(inbound(200)), 90_000, false);

        HandshakeResult handshakeResult = sessions.handshake(inbound(200), called.hello(), 90_000);

        List<ExpiredLink> displaced = ((HandshakeResult.Established) handshakeResult).displaced();
        displaced.forEach(expired -> sessions.closed(expired.link()));
        assertThat(displaced)
                .containsExactly(
                        new ExpiredLink(outbound(200), Fault.SECOND_LINK),
                        new ExpiredLink(inbound(48), Fault.REPLACED));
        assertThat(sessions.inbound()).isEqualTo(LIMITS.links().inbound());
    }

    @Test
    void aManualPeerIsNeverEvicted() {
        for (int i = 1; i <= LIMITS.links().inbound(); i++) {
            sessions.connected(RemotePeer.numbered(i).on(inbound(i)), i, true);
            sessions.handshake(inbound(i), RemotePeer.numbered(i).hello(), i);
        }
        sessions.connected(RemotePeer.numbered(200).on(inbound(200)), 90_000, false);

        assertThat(sessions.handshake(inbound(200), RemotePeer.numbered(200).hello(), 90_000))
                .isEqualTo(refused(Fault.FULL));
    }

    private void fillInboundSlots() {
        for (int i = 1; i <= LIMITS.links().inbound(); i++) {
            establish(RemotePeer.of(RemotePeer.NETWORK, i, new Endpoint("8.8.1." + i, 1)), inbound(i), i * 1_000L);
        }
    }

    @Test
    void pingsMeasureTheRoundTripAboutEveryFifteenSeconds() {
        Session session = establish(OTHER, outbound(1), 0);
        Outbox out = new Outbox();
        long due = sessions.nextDeadline();

        List<ExpiredLink> expired = sessions.wake(due, out);

        assertThat(due).isBetween(12_000L, 18_000L);
        assertThat(expired).isEmpty();
        Message.Ping ping = (Message.Ping) ((Action.Send) out.drain().get(0)).message();
        sessions.pong(outbound(1), new Message.Pong(ping.nonce() + 1), due + 10);
        assertThat(session.pingMillis()).isEqualTo(Long.MAX_VALUE);
        sessions.pong(outbound(1), new Message.Pong(ping.nonce()), due + 40);
        assertThat(session.pingMillis()).isEqualTo(40);
        assertThat(sessions.nextDeadline()).isGreaterThan(due);
    }

    @Test
    void onlySilentLinksTimeOut() {
        establish(OTHER, outbound(1), 0);
        establish(RemotePeer.numbered(2), outbound(2), 0);
        sessions.refusalOf(outbound(2), new Message.Ping(1), 10, 30_000);

        List<ExpiredLink> expired = sessions.wake(45_000, new Outbox());

        assertThat(expired).containsExactly(new ExpiredLink(outbound(1), Fault.SILENT));
    }

    @Test
    void aLinkWithoutHelloTimesOut() {
        sessions.connected(OTHER.on(inbound(1)), 1_000, false);

        assertThat(sessions.nextDeadline()).isEqualTo(11_000);
        assertThat(sessions.wake(10_999, new Outbox())).isEmpty();
        assertThat(sessions.wake(11_000, new Outbox()))
                .containsExactly(new ExpiredLink(inbound(1), Fault.HANDSHAKE_TIMEOUT));
    }

    @Test
    void penaltiesDependOnTheKindOfFault() {
        establish(OTHER, inbound(1), 0);

        assertThat(sessions.penalise(inbound(1), Fault.NONCE_USED, 0)).isEqualTo(Penalty.IGNORE);
        assertThat(sessions.penalise(inbound(1), Fault.WRONG_NETWORK, 0)).isEqualTo(Penalty.CLOSE);
        assertThat(sessions.penalise(inbound(1), Fault.UNASKED, 0)).isEqualTo(Penalty.IGNORE);
        assertThat(sessions.isDiscouraged(OTHER.node(), 0)).isFalse();
        assertThat(sessions.penalise(inbound(1), Fault.TRANSACTION_FORGED, 0)).isEqualTo(Penalty.CLOSE_AND_DISCOURAGE);
        assertThat(sessions.isDiscouraged(OTHER.node(), 0)).isTrue();
    }

    @Test
    void aDiscouragedNodeIsRefusedForAnHourUnlessManual() {
        establish(OTHER, inbound(1), 0);
        sessions.penalise(inbound(1), Fault.UNREADABLE, 0);
        sessions.closed(inbound(1));

        assertThat(sessions.connected(OTHER.on(inbound(2)), 3_599_999, false)).contains(Fault.DISCOURAGED);
        assertThat(sessions.connected(OTHER.on(inbound(3)), 1, true)).isEmpty();
        assertThat(sessions.connected(OTHER.on(inbound(4)), 3_600_000, false)).isEmpty();
    }

    @Test
    void minorFaultsCloseTheLinkOnlyInSeries() {
        establish(OTHER, inbound(1), 0);
        long now = 0;
        for (int i = 0; i < 1_000; i++) {
            now += 2_000;
            assertThat(sessions.penalise(inbound(1), Fault.UNASKED, now)).isEqualTo(Penalty.IGNORE);
        }

        Penalty last = Penalty.IGNORE;
        for (int i = 0; i < 50; i++) {
            last = sessions.penalise(inbound(1), Fault.UNASKED, now);
        }

        assertThat(last).isEqualTo(Penalty.CLOSE);
        assertThat(sessions.isDiscouraged(OTHER.node(), now)).isFalse();
    }

    @Test
    void theHeaviestClaimedTipCounts() {
        Session session = establish(OTHER, inbound(1), 0);
        ChainTip heavy = new ChainTip(Height.of(5), Hash.ZERO, BigInteger.TEN);

        session.onTip(heavy);
        session.onTip(new ChainTip(Height.of(9), Hash.ZERO, BigInteger.TWO));

        assertThat(session.tip()).isEqualTo(heavy);
    }
}
