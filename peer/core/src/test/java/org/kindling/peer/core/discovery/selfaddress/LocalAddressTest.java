package org.kindling.peer.core.discovery.selfaddress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.session.RemotePeer.inbound;
import static org.kindling.peer.core.session.RemotePeer.outbound;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.core.session.HandshakeResult;
import org.kindling.peer.core.session.RemotePeer;
import org.kindling.peer.core.session.Session;
import org.kindling.peer.core.session.Sessions;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;

class LocalAddressTest {
    private static final int PORT = 4711;
    private static final String SEEN = "203.0.113.9";
    private static final String ELSEWHERE = "198.51.100.1";
    private static final long MINUTE = 60_000;
    private static final List<Endpoint> FOUND = List.of(new Endpoint(SEEN, PORT));

    private final Sessions sessions =
            new Sessions(RemotePeer.numbered(0).node(), RemotePeer.NETWORK, Limits.standard(), new SplittableRandom(1));
    private final LocalAddress wildcard = new LocalAddress(List.of(), PORT, /* isPunching= */ false);
    private int peers;

    private Session link(LinkId link, String remote, String seenHost) {
        RemotePeer other = RemotePeer.of(RemotePeer.NETWORK, ++peers, new Endpoint(remote, 7_000));
        sessions.connected(other.on(link), 0, false);
        Message.Hello original = other.hello();
        Message.Hello hello = new Message.Hello(
                original.version(),
                original.network(),
                original.self(),
                original.tip(),
                original.agent(),
                original.timeMillis(),
                seenHost);
        return ((HandshakeResult.Established) sessions.handshake(link, hello, 0)).session();
    }

    private Session outboundLink(String remote, String seenHost) {
        return link(outbound(peers + 1), remote, seenHost);
    }

    private static Endpoint at(String host, int port) {
        return new Endpoint(host, port);
    }

    @Test
    void wildcardListenerAdvertisesTheAddressSeenByTwoNetworksWithItsOwnPort() {
        assertThat(wildcard.advertised()).isEmpty();

        wildcard.established(outboundLink("11.1.0.1", SEEN));
        wildcard.established(outboundLink("11.2.0.1", SEEN));

        assertThat(wildcard.advertised()).isEqualTo(FOUND);
    }

    @Test
    void singleNetworkIsAcceptedOnlyIfItIsUnanimousAndAlone() {
        wildcard.established(outboundLink("11.1.0.1", SEEN));
        List<Endpoint> byOne = wildcard.advertised();
        Session another = outboundLink("11.1.0.2", ELSEWHERE);

        wildcard.established(another);
        List<Endpoint> inDisagreement = wildcard.advertised();
        wildcard.lost(another);
        wildcard.established(outboundLink("11.2.0.1", ELSEWHERE));

        assertThat(byOne).isEqualTo(FOUND);
        assertThat(inDisagreement).isEmpty();
        assertThat(wildcard.advertised()).isEmpty();
    }

    @Test
    void linksIntoOneNetworkHaveOneVote() {
        for (int i = 1; i <= 8; i++) {
            wildcard.established(outboundLink("11.1.0." + i, ELSEWHERE));
        }
        wildcard.established(outboundLink("11.2.0.1", SEEN));
        wildcard.established(outboundLink("11.3.0.1", SEEN));

        assertThat(wildcard.advertised()).isEqualTo(FOUND);
    }

    @Test
    void inboundPeersHaveNoVote() {
        wildcard.established(link(inbound(1), "11.1.0.1", ELSEWHERE));
        wildcard.established(link(inbound(2), "11.2.0.1", ELSEWHERE));

        assertThat(wildcard.advertised()).isEmpty();
    }

    @Test
    void trackerHasOneVoteAndAllSuspectedTrackersShareOne() {
        wildcard.established(outboundLink("11.1.0.1", SEEN));
        wildcard.established(outboundLink("11.2.0.1", ELSEWHERE));
        wildcard.trackerSaw("http://a", "http://a", SEEN);
        List<Endpoint> withTracker = wildcard.advertised();

        wildcard.trackerSaw("http://b", "suspects", ELSEWHERE);
        wildcard.trackerSaw("http://c", "suspects", ELSEWHERE);
        wildcard.trackerSilent("http://a");

        assertThat(withTracker).isEqualTo(FOUND);
        assertThat(wildcard.advertised()).containsExactly(at(ELSEWHERE, PORT));
    }

    @Test
    void publicAddressFromATrackerAloneIsAcceptedOnlyWithoutLinksAndWithoutAnEarlierAddress() {
        LocalAddress linked = new LocalAddress(List.of(), PORT, /* isPunching= */ false);
        Session silent = outboundLink("11.1.0.1", "");
        linked.established(silent);
        linked.trackerSaw("http://a", "http://a", ELSEWHERE);
        Session only = outboundLink("11.2.0.1", SEEN);
        wildcard.established(only);
        wildcard.lost(only);
        wildcard.trackerSaw("http://a", "http://a", ELSEWHERE);
        LocalAddress fresh = new LocalAddress(List.of(), PORT, /* isPunching= */ false);
        fresh.trackerSaw("http://a", "http://a", SEEN);

        assertThat(linked.advertised()).isEmpty();
        assertThat(wildcard.advertised()).isEqualTo(FOUND);
        assertThat(fresh.advertised()).isEqualTo(FOUND);
    }

    @Test
    void privateAddressFromATrackerAloneIsAccepted() {
        wildcard.established(outboundLink("11.1.0.1", ""));

        wildcard.trackerSaw("http://a", "http://a", "192.168.1.100");

        assertThat(wildcard.advertised()).containsExactly(at("192.168.1.100", PORT));
    }

    @Test
    void silentSuspectedTrackerLosesItsShareOfTheCommonVote() {
        wildcard.established(outboundLink("11.1.0.1", ELSEWHERE));
        wildcard.established(outboundLink("11.2.0.1", SEEN));
        wildcard.trackerSaw("http://a", "suspects", SEEN);
        List<Endpoint> received = wildcard.advertised();

        wildcard.trackerSilent("http://a");

        assertThat(received).isEqualTo(FOUND);
        assertThat(wildcard.advertised()).isEmpty();
    }

    @Test
    void configuredAddressStaysWhateverIsObserved() {
        LocalAddress named = new LocalAddress(
                List.of(at("192.0.2.1", 9_000), at("peer.example", 9_000)), PORT, /* isPunching= */ false);

        named.established(outboundLink("11.1.0.1", SEEN));
        named.established(outboundLink("11.2.0.1", SEEN));

        assertThat(named.advertised()).containsExactly(at("192.0.2.1", 9_000), at("peer.example", 9_000));
    }

    @Test
    void wildcardIsNeverAdvertisedAndLoopbackOnlyUntilAnotherAddressIsObserved() {
        LocalAddress wildcard =
                new LocalAddress(List.of(at("0.0.0.0", 9_000), at("::", 9_001)), PORT, /* isPunching= */ false);
        LocalAddress loopback = new LocalAddress(
                List.of(at("127.0.0.1", 9_000), at("localhost", 9_000)), PORT, /* isPunching= */ false);
        assertThat(wildcard.advertised()).isEmpty();
        assertThat(loopback.advertised()).hasSize(2);
        Session other = outboundLink("11.1.0.1", SEEN);

        wildcard.established(other);
        loopback.established(other);

        assertThat(wildcard.advertised()).containsExactly(at(SEEN, 9_000), at(SEEN, 9_001));
        assertThat(loopback.advertised()).containsExactly(at(SEEN, 9_000));
    }

    @Test
    void loopbackStaysOnASingleMachine() {
        LocalAddress local = new LocalAddress(List.of(at("127.0.0.1", PORT)), PORT, /* isPunching= */ false);

        local.established(outboundLink("127.0.0.1", "127.0.0.1"));
        local.trackerSaw("http://127.0.0.1:7070", "http://127.0.0.1:7070", "127.0.0.1");

        assertThat(local.advertised()).containsExactly(at("127.0.0.1", PORT));
    }

    @Test
    void configuredAddressReturnsWhenObservationsNoLongerAgree() {
        LocalAddress local = new LocalAddress(List.of(at("127.0.0.1", PORT)), PORT, /* isPunching= */ false);
        Session first = outboundLink("11.1.0.1", SEEN);
        Session second = outboundLink("11.2.0.1", SEEN);
        local.established(first);
        local.established(second);
        List<Endpoint> agreed = local.advertised();

        local.established(outboundLink("11.3.0.1", ELSEWHERE));
        List<Endpoint> stillAgreed = local.advertised();
        local.lost(first);

        assertThat(agreed).isEqualTo(stillAgreed).isEqualTo(FOUND);
        assertThat(local.advertised()).containsExactly(at("127.0.0.1", PORT));
    }

    @Test
    void lossOfAllLinksKeepsTheAddress() {
        Session only = outboundLink("11.1.0.1", SEEN);
        wildcard.established(only);

        wildcard.lost(only);

        assertThat(wildcard.advertised()).isEqualTo(FOUND);
    }

    @Test
    void peersBehindTheSameRouterDoNotOutvoteTheInternet() {
        wildcard.established(outboundLink("11.1.0.1", SEEN));
        wildcard.established(outboundLink("11.2.0.1", SEEN));
        for (int i = 1; i <= 5; i++) {
            wildcard.established(outboundLink("192.168.1." + i, "192.168.1.100"));
        }

        assertThat(wildcard.advertised()).isEqualTo(FOUND);
    }

    @Test
    void publicAddressFromAPrivatePeerAndInvalidAddressesAreIgnored() {
        wildcard.established(outboundLink("192.168.1.1", ELSEWHERE));
        wildcard.established(outboundLink("192.168.1.2", "0.0.0.0"));
        wildcard.established(outboundLink("192.168.1.3", "peer.example"));
        wildcard.established(outboundLink("192.168.1.4", ""));
        assertThat(wildcard.advertised()).isEmpty();

        wildcard.established(outboundLink("192.168.1.5", "192.168.1.100"));

        assertThat(wildcard.advertised()).containsExactly(at("192.168.1.100", PORT));
    }

    @Test
    void peerWithoutAnOpenPortIgnoresObservations() {
        LocalAddress closed = new LocalAddress(List.of(), 0, /* isPunching= */ false);

        closed.established(outboundLink("11.1.0.1", SEEN));

        assertThat(closed.advertised()).isEmpty();
    }

    @Test
    void remedyIsShownIfThereIsNoInboundLinkDespiteFourLinks() {
        for (int i = 1; i <= 4; i++) {
            wildcard.established(outboundLink("11." + i + ".0.1", SEEN));
        }

        String early = wildcard.source(Reachability.Kind.UNKNOWN, 9 * MINUTE).state();
        String late = wildcard.source(Reachability.Kind.UNKNOWN, 11 * MINUTE).state();

        assertThat(early).isEqualTo("no peer has connected to this one yet");
        assertThat(late)
                .startsWith(
                        "no peer has connected to this one for 11 minutes, though 4 links stand and others see it at "
                                + SEEN)
                .contains("TCP port " + PORT, "firewall", "--advertise");
        assertThat(wildcard.source(Reachability.Kind.UNKNOWN, 0).name()).isEqualTo(SEEN + ":" + PORT);
        assertThat(wildcard.source(Reachability.Kind.UNKNOWN, 9 * MINUTE).standing())
                .isEqualTo(PeerView.Standing.WAITING);
        assertThat(wildcard.source(Reachability.Kind.UNKNOWN, 11 * MINUTE).standing())
                .isEqualTo(PeerView.Standing.FAILS);
    }

    @Test
    void singleInboundLinkProvesReachability() {
        for (int i = 1; i <= 4; i++) {
            wildcard.established(outboundLink("11." + i + ".0.1", SEEN));
        }
        Session inbound = link(new LinkId(Direction.INBOUND, 1), "11.9.0.1", "");
        wildcard.established(inbound);
        wildcard.lost(inbound);

        assertThat(wildcard.source(Reachability.Kind.UNKNOWN, 60 * MINUTE).state())
                .isEqualTo("others have called this peer");
        assertThat(wildcard.source(Reachability.Kind.UNKNOWN, 60 * MINUTE).standing())
                .isEqualTo(PeerView.Standing.WORKS);
    }

    @Test
    void movedPeerKeepsItsAddressUntilAnotherOneIsSeen() {
        wildcard.trackerSaw("http://tracker.example", "tracker", SEEN);
        Session before = outboundLink("11.1.0.1", SEEN);
        wildcard.established(before);

        wildcard.lost(before);
        wildcard.moved();
        List<Endpoint> alone = wildcard.advertised();
        wildcard.established(outboundLink("11.2.0.1", ELSEWHERE));

        assertThat(alone).isEqualTo(FOUND);
        assertThat(wildcard.advertised()).containsExactly(at(ELSEWHERE, PORT));
    }
}
