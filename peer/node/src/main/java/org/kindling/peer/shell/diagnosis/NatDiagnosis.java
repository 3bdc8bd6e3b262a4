package org.kindling.peer.shell.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.shell.diagnosis.NatProblem.Reason;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;

/**
 * Names the routers that keep a peer from its links, and the remedies; the same for {@code doctor}, the page and the
 * log.
 *
 * <p>Failed dials and unanswered offers are no problem by themselves. Rationale: between homes ordinary dials always
 * fail, and members switch their machines off.
 */
public final class NatDiagnosis {
    /** Said of a tracker. */
    public static final String UPGRADE_LOST =
            "answers, but introduces no peers behind routers: its reverse proxy drops WebSockets";

    private static final String PASS_UPGRADE = "let the proxy pass WebSockets at /v1/signalling; for nginx, add this"
            + " beside proxy_pass and reload it: proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade;"
            + " proxy_set_header Connection $http_connection;";

    /** With so many links, the loss of one is harmless. */
    private static final int LINKS_ENOUGH = 2;

    /** A punch may fail by chance; a peer that has links reports only repeated failures. */
    private static final int TRIES_CERTAIN = 3;

    private static final String HOST = "on a machine with a public address, run a peer beside the tracker, in place of"
            + " 'kindling tracker': kindling host --join INVITATION"
            + " (if that cannot fetch the spec, add --network with a copy of the file network.spec of this peer)";
    private static final String SECOND_HOST =
            "run one more peer on another machine with a public address: kindling host --join INVITATION";
    private static final String OTHER_MEMBER =
            "have another member forward a port: 'kindling doctor' on that member's machine names it";

    private final NatSituation situation;
    private final Reachability reachability;

    private NatDiagnosis(NatSituation situation) {
        this.situation = situation;
        this.reachability = situation.reachability();
    }

    /** The most severe first; empty for a healthy peer. */
    public static List<NatProblem> of(NatSituation situation) {
        NatDiagnosis diagnosis = new NatDiagnosis(situation);
        return Stream.of(diagnosis.loopback(), diagnosis.missingLinks(), diagnosis.sameRouter(), diagnosis.star())
                .flatMap(Optional::stream)
                .toList();
    }

    // ------------------------------------------------------------------ problems

    private Optional<NatProblem> loopback() {
        boolean isInInternet = reachability.kind() == Reachability.Kind.OUTBOUND_ONLY
                || !situation.failedDials().isEmpty();
        if (!situation.isLoopbackOnly()
                || !isInInternet
                || situation.internetLinks().size() >= LINKS_ENOUGH) {
            return Optional.empty();
        }
        return Optional.of(new NatProblem(
                Reason.LOOPBACK_ONLY,
                "its network is in the internet, but it listens only on loopback, so it cannot link to members behind"
                        + " routers (NAT)",
                List.of("start it again with --listen auto --remember")));
    }

    private Optional<NatProblem> missingLinks() {
        if (lacksUpgrade()) {
            List<String> trackers = reachability.withoutUpgrade().stream()
                    .map(TrackerUrl::withoutKey)
                    .toList();
            return Optional.of(new NatProblem(
                    Reason.NO_INTRODUCER,
                    "the tracker " + String.join(", ", trackers) + " " + UPGRADE_LOST,
                    situation.isHidden() ? waysIn(Stream.of(PASS_UPGRADE)) : List.of(PASS_UPGRADE)));
        }
        if (!situation.isHidden()) {
            return Optional.empty();
        }
        List<PeerView.Link> links = situation.internetLinks();
        if (!links.isEmpty()) {
            // A peer that can be dialled would also serve the blocked ones.
            boolean isAllPunched = links.stream().allMatch(link -> link.origin().isPunched());
            return isAllPunched ? blocked(TRIES_CERTAIN) : Optional.empty();
        }
        if (!reachability.introducers().isEmpty()) {
            return blocked(1);
        }
        if (situation.failedDials().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(reachability.isPunching() ? noIntroducer() : notPunching());
    }

    /** Needs no failed dial: the first member of a club knows no other, and none can reach it. */
    private boolean lacksUpgrade() {
        return !reachability.withoutUpgrade().isEmpty()
                && reachability.introducers().isEmpty()
                && situation.internetLinks().isEmpty()
                && (situation.isHidden() || situation.links().isEmpty());
    }

    private Optional<NatProblem> blocked(int tries) {
        List<NodeId> blocked = unlinked(Reachability.Cause.BLOCKED, tries);
        if (blocked.isEmpty()) {
            return Optional.empty();
        }
        String cause = reachability.ports() == Reachability.Ports.RANDOM
                ? "its router chooses a random port for each connection"
                : "a router at one end lets nothing through";
        return Optional.of(new NatProblem(
                Reason.BEHIND_NAT,
                behind() + ", and so "
                        + (blocked.size() == 1
                                ? "is 1 other peer that runs"
                                : "are " + blocked.size() + " other peers that run")
                        + "; hole punching fails, because " + cause,
                waysIn(Stream.empty())));
    }

    private NatProblem notPunching() {
        return new NatProblem(
                Reason.BEHIND_NAT,
                behind() + ", no other peer accepts its dials, and hole punching is off",
                waysIn(Stream.of("start all peers at home with --punch, and without --advertise")));
    }

    private NatProblem noIntroducer() {
        List<PeerView.Source> own = situation.trackers().stream()
                .filter(tracker -> TrackerUrl.swarm(tracker.name()).isEmpty())
                .toList();
        List<PeerView.Source> working = own.stream()
                .filter(tracker -> tracker.standing() == PeerView.Standing.WORKS)
                .toList();
        String lead = behind() + ", and no other peer accepts its dials; ";
        if (!working.isEmpty()) {
            return new NatProblem(
                    Reason.NO_INTRODUCER,
                    lead + "the tracker " + names(working) + " answers, but does not introduce peers for hole punching",
                    waysIn(
                            Stream.of(
                                    "update the tracker, run it without --no-signalling, and start the peers again",
                                    "if it is behind a reverse proxy, let that pass WebSockets at /v1/signalling, and start the peers again")));
        }
        if (!own.isEmpty()) {
            return new NatProblem(
                    Reason.NO_INTRODUCER,
                    lead + "hole punching needs the tracker " + names(own) + ", which does not work",
                    waysIn(Stream.of("check the URL of the tracker, and start the tracker again")));
        }
        return new NatProblem(
                Reason.NO_INTRODUCER,
                lead + "if they are at home too, they cannot meet without a Kindling tracker or one open port",
                waysIn(
                        Stream.of("run 'kindling host' on a machine with a public address, and start each peer with"
                                + " the --tracker URL that it prints"),
                        Stream.empty()));
    }

    private Optional<NatProblem> sameRouter() {
        List<NodeId> housemates = unlinked(Reachability.Cause.SAME_ROUTER, 1);
        if (housemates.isEmpty()
                || (situation.links().size() >= LINKS_ENOUGH
                        && situation.cutPeers().isEmpty())) {
            return Optional.empty();
        }
        List<String> remedies = new ArrayList<>();
        remedies.add("connect both machines to the same network, not to a guest Wi-Fi, and let TCP port "
                + reachability.port() + " and UDP port 5353 (multicast DNS) through their firewalls");
        situation
                .lanAddress()
                .ifPresent(address -> remedies.add("run on the other machine: kindling peers add "
                        + new Endpoint(address.text(), reachability.port()) + " --data DIR"));
        return Optional.of(new NatProblem(
                Reason.SAME_ROUTER,
                "peer " + shortIds(housemates, ", ") + " is behind the same router (NAT), but is not found in the local"
                        + " network",
                remedies));
    }

    private Optional<NatProblem> star() {
        if (situation.cutPeers().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new NatProblem(
                Reason.DEPENDS_ON_ONE_PEER,
                "routers (NAT) keep members from linking directly, so the network splits if peer "
                        + shortIds(situation.cutPeers(), " or ") + " is lost",
                situation.isHidden()
                        ? waysIn(Stream.empty(), Stream.of(SECOND_HOST))
                        : List.of(OTHER_MEMBER, SECOND_HOST)));
    }

    private List<NodeId> unlinked(Reachability.Cause cause, int tries) {
        return reachability.unlinked().stream()
                .filter(peer -> peer.cause() == cause && peer.tries() >= tries)
                .map(Reachability.Unlinked::node)
                .toList();
    }

    private String behind() {
        boolean isCertain = situation.lanAddress().isPresent() || situation.isTested();
        return "this peer " + (isCertain ? "is" : "may be") + " behind " + situation.obstacle();
    }

    private static String names(List<PeerView.Source> trackers) {
        return trackers.stream()
                .map(tracker -> TrackerUrl.withoutKey(tracker.name()))
                .collect(Collectors.joining(", "));
    }

    private static String shortIds(List<NodeId> nodes, String separator) {
        return nodes.stream().map(NodeId::shortHex).collect(Collectors.joining(separator));
    }

    // ------------------------------------------------------------------ remedies

    private List<String> waysIn(Stream<String> first) {
        return waysIn(first, Stream.of(HOST));
    }

    private List<String> waysIn(Stream<String> first, Stream<String> last) {
        return Stream.concat(Stream.concat(first, openPort().stream()), last).toList();
    }

    /** How this peer becomes one that others can dial. */
    private List<String> openPort() {
        String port = "TCP port " + reachability.port();
        Optional<Endpoint> granted = reachability.mapping().flatMap(PortMapping::external);
        if (granted.isPresent()
                && granted.get().ip().filter(IpAddress::isPublic).isEmpty()) {
            return List.of(
                    OTHER_MEMBER + "; here that does not help: the router has the private address "
                            + granted.get().host() + ", so a second router or carrier-grade NAT is in front of it",
                    "if the second router is yours, forward TCP port "
                            + granted.get().port() + " to " + granted.get().host()
                            + " there; if not, ask the provider for a public IPv4 address");
        }
        if (granted.isPresent()) {
            return List.of("let " + port + " through the firewall of this machine; the router has mapped it already");
        }
        if (situation.lanAddress().isEmpty()) {
            return List.of("let " + port + " through the firewalls of this machine and of its router");
        }
        String forward = "in the router, forward " + port + " to "
                + situation.lanAddress().get().text() + secondRouterHint();
        if (reachability.mapping().isEmpty()) {
            return List.of(forward, "start this peer with --map-port, and switch on UPnP in the router");
        }
        PortMapping refused = reachability.mapping().get();
        return refused.protocol().isEmpty()
                ? List.of(forward, "switch on UPnP in the router, and start this peer again")
                : List.of(OTHER_MEMBER + "; here " + refused.problem(), forward);
    }

    /** Without a mapping, only the user can see the external address of the router. */
    private String secondRouterHint() {
        return reachability.observed().stream()
                .flatMap(endpoint -> endpoint.ip().stream())
                .filter(address -> address.isIpv4() && address.isPublic())
                .findFirst()
                .map(address -> " (if the router shows another internet address than " + address.text()
                        + ", a second router or carrier-grade NAT is in front of it, and this does not help)")
                .orElse("");
    }
}
