package org.kindling.peer.core.traversal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.traversal.NeighbourReport;
import org.kindling.protocol.traversal.Offer;
import org.kindling.protocol.traversal.Signal;

class TraversalTest {
    private static final String TRACKER = "http://192.0.2.1:7070";
    private static final SignalChannel CHANNEL = new SignalChannel(TRACKER, /* isIpv6= */ false);
    private static final NetworkId NETWORK = BlockFixture.SPEC.id();
    private static final Endpoint OWN = new Endpoint("203.0.113.7", 7000);
    private static final Endpoint THEIRS = new Endpoint("198.51.100.9", 40_123);
    private static final KeyPair OTHER = BlockFixture.key("another home");
    private static final NodeId OTHER_NODE = NodeId.of(OTHER.publicKey());

    private final PeerFixture home = PeerFixture.atHome(List.of(TRACKER)).started();

    private void register(NodeId... present) {
        signal(new Signal.Challenge(
                Bytes.wrap(new byte[Signal.Challenge.NONCE_SIZE]), OWN.ip().orElseThrow(), OWN.port()));
        signal(new Signal.Present(List.of(present)));
        home.pass(50);
        home.serve();
    }

    private void signal(Signal signal) {
        home.step(new Event.SignalReceived(CHANNEL, signal));
    }

    private Offer offer(Offer.Step step, long echo, Endpoint endpoint) {
        return new Offer.Content(step, OTHER.publicKey(), home.peer.view().node(), 77, echo, endpoint)
                .sign(NETWORK, OTHER);
    }

    private <A extends Action> List<A> actions(Class<A> kind) {
        return home.actions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private List<Offer.Content> offersSent() {
        return actions(Action.SendSignal.class).stream()
                .map(Action.SendSignal::signal)
                .filter(Signal.Introduce.class::isInstance)
                .map(signal -> ((Signal.Introduce) signal).offer().content())
                .toList();
    }

    private void report(LinkId link, int callBackPort, NeighbourReport.Neighbour... others) {
        home.hear(link, new Message.Neighbours(new NeighbourReport(OWN, false, callBackPort, List.of(others))));
    }

    private static NeighbourReport.Neighbour behindNat(String name, int links) {
        return new NeighbourReport.Neighbour(NodeId.of(BlockFixture.key(name).publicKey()), links, true, false);
    }

    private static NodeId node(LinkId link) {
        return NodeId.of(PeerFixture.owner(link).publicKey());
    }

    @Test
    void theInitiatorDialsHalfARoundTripAfterTheAnswer() {
        register(OTHER_NODE);
        Offer.Content connect = offersSent().get(0);

        home.pass(200);
        signal(new Signal.Introduce(offer(Offer.Step.ANSWER, connect.nonce(), THEIRS)));
        home.pass(99);
        assertThat(actions(Action.Dial.class)).isEmpty();
        home.pass(1);

        assertThat(connect.endpoint()).isEqualTo(OWN);
        assertThat(offersSent()).extracting(Offer.Content::step).containsExactly(Offer.Step.CONNECT, Offer.Step.SYNC);
        assertThat(actions(Action.Dial.class)).singleElement().satisfies(dial -> {
            assertThat(dial.endpoint()).isEqualTo(THEIRS);
            assertThat(dial.expected()).contains(OTHER_NODE);
            assertThat(dial.mode()).isEqualTo(Action.Dial.Mode.PUNCH);
        });
    }

    @Test
    void theResponderDialsOnlyAfterItsOwnNonceHasComeBack() {
        register();
        signal(new Signal.Introduce(offer(Offer.Step.CONNECT, 0, THEIRS)));
        long nonce = offersSent().get(0).nonce();

        signal(new Signal.Introduce(offer(Offer.Step.SYNC, nonce + 1, THEIRS)));
        assertThat(actions(Action.OpenHole.class)).isEmpty();
        signal(new Signal.Introduce(offer(Offer.Step.SYNC, nonce, new Endpoint("198.51.100.200", 8080))));

        assertThat(actions(Action.OpenHole.class))
                .extracting(Action.OpenHole::endpoint)
                .containsExactly(THEIRS);
    }

    @Test
    void offersThatAreForgedOrNameTheLanOrASystemPortGetNoAnswer() {
        register();
        Offer honest = offer(Offer.Step.CONNECT, 0, THEIRS);

        for (Offer bad : List.of(
                new Offer(
                        offer(Offer.Step.CONNECT, 0, new Endpoint("198.51.100.200", 8080))
                                .content(),
                        honest.signature()),
                offer(Offer.Step.CONNECT, 0, new Endpoint("192.168.1.1", 8080)),
                offer(Offer.Step.CONNECT, 0, new Endpoint("127.0.0.1", 8080)),
                offer(Offer.Step.CONNECT, 0, new Endpoint(THEIRS.host(), 25)))) {
            signal(new Signal.Introduce(bad));
        }
        assertThat(offersSent()).isEmpty();

        signal(new Signal.Introduce(honest));
        assertThat(offersSent()).hasSize(1);
    }

    @Test
    void aMomentOfTheRendezvousIsKeptWhenTheTimerFiresInTheNextPeriod() {
        LinkId link = home.linked(1);
        home.step(new Event.Disconnected(link, "gone"));
        home.pass(3_600_000);
        home.pass(Rendezvous.PERIOD_MILLIS - home.now % Rendezvous.PERIOD_MILLIS);
        home.actions.clear();

        for (int period = 0; period < 10; period++) {
            home.pass(Rendezvous.PERIOD_MILLIS);
        }

        assertThat(actions(Action.OpenHole.class)).isNotEmpty();
        assertThat(actions(Action.Dial.class)).extracting(Action.Dial::mode).contains(Action.Dial.Mode.PUNCH);
    }

    @Test
    void afterTwoFailedPunchesTheRoutersGetTimeToForgetThem() {
        register(OTHER_NODE);
        for (int punch = 0; punch < 2; punch++) {
            while (offersSent().isEmpty()) {
                home.pass(100);
            }
            signal(new Signal.Introduce(
                    offer(Offer.Step.ANSWER, offersSent().get(0).nonce(), THEIRS)));
            home.actions.clear();
        }

        for (int second = 0; second < 13; second++) {
            home.pass(1_000);
        }
        assertThat(offersSent()).isEmpty();
        home.pass(4_000);

        assertThat(offersSent()).hasSize(1);
    }

    @Test
    void aBannedPeerGetsNoAnswer() {
        register();
        home.step(new Event.Instructed(new Instruction.Ban(THEIRS.host(), "a test", 60_000)));

        signal(new Signal.Introduce(offer(Offer.Step.CONNECT, 0, THEIRS)));

        assertThat(offersSent()).isEmpty();
    }

    @Test
    void aNeighbourIsIntroducedOnlyWithTheAddressFromWhichItsLinkComes() {
        LinkId from = home.linked(1);
        LinkId to = home.linked(2);
        LinkId third = home.linked(3);
        KeyPair key = PeerFixture.owner(from);
        Function<String, Message.Introduce> naming = host -> new Message.Introduce(
                new Offer.Content(Offer.Step.CONNECT, key.publicKey(), node(to), 1, 0, new Endpoint(host, 7000))
                        .sign(NETWORK, key));

        home.hear(from, naming.apply("198.51.100.200"));
        home.hear(third, naming.apply("60.3.0.1"));
        assertThat(home.sent(to, Message.Introduce.class)).isEmpty();

        for (int i = 0; i < 500; i++) {
            home.hear(from, naming.apply("60.1.0.1"));
        }
        assertThat(home.sent(to, Message.Introduce.class)).hasSizeBetween(1, 96);
    }

    @Test
    void aCallBackGoesOnceToTheAddressOfTheLinkAndNeverToASystemPort() {
        LinkId link = home.linked(1);

        report(link, 25);
        report(link, 7001);
        report(link, 7001);

        assertThat(actions(Action.Dial.class))
                .extracting(Action.Dial::endpoint)
                .containsExactly(new Endpoint("60.1.0.1", 7001));
    }

    @Test
    void aMappingCountsOnlyOnceACallBackHasConfirmedIt() {
        register();
        Endpoint mapped = new Endpoint(OWN.host(), 7044);
        home.step(new Event.PortMapped(PortMapping.granted(PortMapping.Protocol.PCP, mapped)));
        home.pass(10_000);
        assertThat(home.peer.view().reachability().kind()).isEqualTo(Reachability.Kind.OUTBOUND_ONLY);
        assertThat(actions(Action.SendSignal.class))
                .contains(new Action.SendSignal(CHANNEL, new Signal.CallBack(7044)));

        signal(new Signal.CalledBack(7044, true));
        home.pass(50);

        assertThat(home.peer.view().reachability().kind()).isEqualTo(Reachability.Kind.MAPPED);
        assertThat(home.peer.view().self().endpoints()).containsExactly(mapped);
        assertThat(home.actions).contains(new Action.CloseSignalling(CHANNEL));
    }

    @Test
    void aCallBackAloneLeavesOpenWhetherStrangersCanDial() {
        register();
        home.pass(10_000);
        assertThat(home.peer.view().reachability().isAmbiguous()).isFalse();

        signal(new Signal.CalledBack(OWN.port(), true));

        assertThat(home.peer.view().reachability().kind()).isEqualTo(Reachability.Kind.PUBLIC);
        assertThat(home.peer.view().reachability().isAmbiguous()).isTrue();
    }

    @Test
    void aStrangerThatComesFromItsListeningPortIsNoSignOfAnOpenPort() {
        register();

        home.linked(1);
        home.pass(10_000);

        assertThat(home.peer.view().reachability().kind()).isEqualTo(Reachability.Kind.OUTBOUND_ONLY);
        assertThat(home.peer.view().reachability().introducers()).containsExactly(TRACKER);
    }

    @Test
    void aTrackerWhoseProxyDropsTheUpgradeIsNamedAndTriedUntilThatIsMended() {
        home.step(new Event.SignallingClosed(CHANNEL, "426", /* isUnsupported= */ true, /* isUpgradeLost= */ true));
        assertThat(home.peer.view().reachability().withoutUpgrade()).containsExactly(TRACKER);

        home.pass(15_000);
        register();

        assertThat(home.peer.view().reachability().introducers()).containsExactly(TRACKER);
        assertThat(home.peer.view().reachability().withoutUpgrade()).isEmpty();
    }

    @Test
    void theHubOfAStarIsNamedUntilTheOthersHaveAnotherPath() {
        LinkId hub = home.linked(1);
        report(hub, 0, behindNat("second", 1), behindNat("third", 1));
        assertThat(home.peer.view().independence()).satisfies(verdict -> {
            assertThat(verdict.isIndependent()).isFalse();
            assertThat(verdict.cutPeers()).containsExactly(node(hub));
            assertThat(verdict.words()).contains("NAT", node(hub).shortHex());
        });

        report(home.linked(2), 0, behindNat("second", 2));
        report(hub, 0, behindNat("second", 2), behindNat("third", 1));
        assertThat(home.peer.view().independence().cutPeers()).containsExactly(node(hub));

        report(hub, 0, behindNat("second", 3), behindNat("third", 2));
        assertThat(home.peer.view().independence().cutPeers()).isEmpty();
    }
}
