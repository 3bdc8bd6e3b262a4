package org.kindling.peer.shell.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.PeerView.Standing;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.nat.Reachability.Cause;
import org.kindling.peer.boundary.nat.Reachability.Kind;
import org.kindling.peer.shell.diagnosis.NatProblem.Reason;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;
import org.kindling.protocol.ledger.Height;

/** Each test changes a home that has a working tracker, no links, and a failed dial to another home. */
final class NatDiagnosisTest {
    private static final String TRACKER = "http://tracker.example:7070";
    private static final String FORWARD = "forward TCP port 7000 to 192.168.1.11";
    private static final NodeId OTHER = new NodeId(Bytes.wrap(new byte[20]));

    private final List<PeerView.Link> links = new ArrayList<>();
    private final List<Reachability.Unlinked> unlinked = new ArrayList<>();
    private Kind kind = Kind.OUTBOUND_ONLY;
    private int port = 7000;
    private boolean isPunching = true;
    private boolean isAmbiguous;
    private boolean isLoopbackOnly;
    private List<Endpoint> observed = List.of(new Endpoint("203.0.113.7", 7000));
    private Optional<IpAddress> lanAddress = IpAddress.parse("192.168.1.11");
    private Optional<PortMapping> mapping = Optional.empty();
    private List<String> introducers = List.of(TRACKER);
    private List<PeerView.Source> trackers = List.of(tracker(TRACKER, Standing.WORKS));
    private List<String> withoutUpgrade = List.of();
    private List<NodeId> cutPeers = List.of();

    @Test
    void failedPunchNamesTheRouterThePortAndThisMachine() {
        fails(Cause.BLOCKED, 1);

        assertThat(only(Reason.BEHIND_NAT)).contains("router (NAT)", FORWARD, "--map-port", "kindling host");
    }

    @Test
    void aProxyThatDropsWebSocketsIsNamedWhileThePeerHasNoOtherWay() {
        introducers = List.of();
        withoutUpgrade = List.of(TRACKER);
        assertThat(only(Reason.NO_INTRODUCER)).contains(TRACKER, "drops WebSockets", "proxy_set_header Upgrade");

        link(LinkOrigin.DIALLED, "198.51.100.2");
        assertThat(problems()).isEmpty();
    }

    @Test
    void aPeerThatNothingHasTestedIsNotCalledUnreachable() {
        lanAddress = Optional.empty();
        assertThat(situation().words()).contains("others cannot dial it");

        introducers = List.of();
        assertThat(situation().words()).contains("to test whether").doesNotContain("cannot", "firewall");
        assertThat(only(Reason.NO_INTRODUCER)).startsWith("this peer may be behind a firewall");
    }

    @Test
    void homesThatAreOffAreNoProblem() {
        fails(Cause.NO_ANSWER, 9);

        assertThat(problems()).isEmpty();
    }

    @Test
    void punchedPeerReportsOnlyAPeerThatFailsAgainAndAgainAndHasNoOtherWayIn() {
        kind = Kind.PUNCHED;
        link(LinkOrigin.PUNCHED_BY_TRACKER, "198.51.100.1");
        fails(Cause.BLOCKED, 1);
        assertThat(problems()).isEmpty();

        fails(Cause.BLOCKED, 3);
        assertThat(only(Reason.BEHIND_NAT)).contains(FORWARD);

        link(LinkOrigin.DIALLED, "198.51.100.2");
        assertThat(problems()).isEmpty();
    }

    @Test
    void linkInTheLocalNetworkDoesNotHideThatAllOthersFail() {
        link(LinkOrigin.LOCAL_NETWORK, "192.168.1.12");
        fails(Cause.BLOCKED, 1);

        assertThat(only(Reason.BEHIND_NAT)).contains(FORWARD);
    }

    @Test
    void remedyFollowsTheAnswerOfTheRouter() {
        fails(Cause.BLOCKED, 1);

        mapping = Optional.of(PortMapping.failed(Optional.empty(), "no answer"));
        assertThat(only(Reason.BEHIND_NAT)).contains(FORWARD, "switch on UPnP").doesNotContain("--map-port");

        mapping = Optional.of(PortMapping.failed(Optional.of(Protocol.NAT_PMP), "it is behind another router"));
        assertThat(only(Reason.BEHIND_NAT))
                .contains("behind another router", "another member")
                .doesNotContain("UPnP");

        mapping = Optional.of(PortMapping.granted(Protocol.PCP, new Endpoint("100.64.0.2", 7000)));
        assertThat(only(Reason.BEHIND_NAT))
                .contains("carrier-grade NAT", "another member")
                .doesNotContain(FORWARD);

        mapping = Optional.of(PortMapping.granted(Protocol.PCP, new Endpoint("203.0.113.7", 7000)));
        assertThat(only(Reason.BEHIND_NAT)).contains("firewall of this machine").doesNotContain(FORWARD);
    }

    @Test
    void machineWithAPublicAddressIsToldOfItsFirewall() {
        lanAddress = Optional.empty();
        fails(Cause.BLOCKED, 1);

        assertThat(only(Reason.BEHIND_NAT))
                .contains("let TCP port 7000 through")
                .doesNotContain("UPnP");
    }

    @Test
    void missingIntroducerIsExplainedByTheTrackers() {
        introducers = List.of();
        assertThat(only(Reason.NO_INTRODUCER)).contains(TRACKER, "update the tracker", "WebSockets", FORWARD);

        trackers = List.of(tracker(TRACKER, Standing.FAILS));
        assertThat(only(Reason.NO_INTRODUCER)).contains("start the tracker again", FORWARD);

        trackers = List.of(tracker("udp://tracker.example:6969/announce", Standing.WORKS));
        assertThat(only(Reason.NO_INTRODUCER)).contains("without a Kindling tracker", FORWARD);

        trackers = List.of();
        kind = Kind.UNKNOWN;
        observed = List.of();
        assertThat(only(Reason.NO_INTRODUCER)).contains("router (NAT)", "without a Kindling tracker", FORWARD);
    }

    @Test
    void peerThatDoesNotPunchIsToldSo() {
        isPunching = false;
        introducers = List.of();

        assertThat(only(Reason.BEHIND_NAT)).contains("--punch", FORWARD);
    }

    @Test
    void loopbackIsAProblemUnlessItIsHiddenOnPurposeOrHasEnoughLinks() {
        port = 0;
        assertThat(problems()).as("behind a proxy").isEmpty();

        isLoopbackOnly = true;
        assertThat(only(Reason.LOOPBACK_ONLY)).contains("--listen auto");

        link(LinkOrigin.DIALLED, "198.51.100.1");
        link(LinkOrigin.DIALLED, "198.51.100.2");
        assertThat(problems()).isEmpty();
    }

    @Test
    void memberBehindTheSameRouterGetsTheAddressToAdd() {
        fails(Cause.SAME_ROUTER, 1);

        assertThat(only(Reason.SAME_ROUTER)).contains("kindling peers add 192.168.1.11:7000");
    }

    @Test
    void starNeedsAnOpenPortAtAnotherPeerThanItsCentre() {
        link(LinkOrigin.DIALLED, "198.51.100.1");
        cutPeers = List.of(OTHER);
        assertThat(only(Reason.DEPENDS_ON_ONE_PEER)).contains(OTHER.shortHex(), FORWARD);

        kind = Kind.PUBLIC;
        assertThat(only(Reason.DEPENDS_ON_ONE_PEER)).contains("another member").doesNotContain(FORWARD);
    }

    @Test
    void theStatusClaimsNoMoreThanItsEvidence() {
        isAmbiguous = true;
        kind = Kind.PUBLIC;
        assertThat(situation().words()).startsWith("public so far: hosts that it has contacted");

        kind = Kind.PUNCHED;
        assertThat(situation().words()).endsWith("if its port is forwarded, add --advertise");
    }

    @Test
    void mappedPeerNamesTheProtocol() {
        kind = Kind.MAPPED;
        mapping = Optional.of(PortMapping.granted(Protocol.NAT_PMP, observed.get(0)));

        assertThat(situation().words()).isEqualTo("mapped by NAT-PMP: others can dial it at 203.0.113.7:7000");
    }

    @Test
    void logWarnsOnceOfALastingProblemAndAgainAfterALink() {
        fails(Cause.BLOCKED, 1);
        NatWarning warning = new NatWarning();

        for (int outage = 0; outage < 2; outage++) {
            assertThat(warning.unlinked(problems())).as("at the first check").isEmpty();
            assertThat(IntStream.range(0, 20)
                            .mapToObj(check -> warning.unlinked(problems()))
                            .flatMap(Optional::stream))
                    .singleElement()
                    .asString()
                    .contains(FORWARD)
                    .doesNotContain("\n");
            warning.linked();
        }
    }

    private void fails(Cause cause, int tries) {
        unlinked.clear();
        unlinked.add(new Reachability.Unlinked(OTHER, Optional.empty(), cause, tries));
    }

    private void link(LinkOrigin origin, String host) {
        links.add(new PeerView.Link(
                new LinkId(Direction.OUTBOUND, links.size()),
                OTHER,
                Direction.OUTBOUND,
                new Endpoint(host, 7000),
                "",
                Height.of(0),
                true,
                0,
                0,
                0,
                origin));
    }

    private static PeerView.Source tracker(String url, Standing standing) {
        return new PeerView.Source("tracker", url, standing, "", 0);
    }

    /** The words and remedies of the only problem. */
    private String only(Reason reason) {
        assertThat(problems()).extracting(NatProblem::reason).containsExactly(reason);
        return problems().get(0).words() + "\n" + problems().get(0).remedy("\n");
    }

    private List<NatProblem> problems() {
        return NatDiagnosis.of(situation());
    }

    private NatSituation situation() {
        Reachability reachability = new Reachability(
                kind,
                port,
                isPunching,
                observed,
                Reachability.Ports.KEPT,
                mapping,
                introducers,
                unlinked,
                withoutUpgrade,
                isAmbiguous);
        return new NatSituation(
                reachability,
                lanAddress,
                isLoopbackOnly,
                links,
                List.of(new Endpoint("198.51.100.9", 7000)),
                trackers,
                cutPeers);
    }
}
