package org.kindling.peer.shell.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.kindling.peer.boundary.LinkEnd;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.OwnAddress;

/**
 * What a peer knows about the routers between itself and the other peers.
 *
 * @param lanAddress of this machine; empty unless a router translates it
 * @param isLoopbackOnly whether it names only loopback addresses, unlike a peer behind a proxy or tunnel
 * @param failedDials the endpoints in the internet that did not accept the latest dial
 * @param cutPeers as in {@link PeerView.Independence}
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record NatSituation(
        Reachability reachability,
        Optional<IpAddress> lanAddress,
        boolean isLoopbackOnly,
        List<PeerView.Link> links,
        List<Endpoint> failedDials,
        List<PeerView.Source> trackers,
        List<NodeId> cutPeers) {

    /** The neighbourhood and the cut peers are arguments, because the caller may have computed them already. */
    public static NatSituation of(PeerView view, PeerView.Neighbourhood around, List<NodeId> cutPeers) {
        Reachability reachability = view.reachability();
        List<Endpoint> own = view.self().endpoints();
        List<Endpoint> failedDials = around.refusals().stream()
                .filter(refusal -> refusal.end().kind() == LinkEnd.Kind.NOT_CONNECTED)
                .map(PeerView.Refusal::endpoint)
                .filter(NatSituation::isInInternet)
                .toList();
        return new NatSituation(
                reachability,
                reachability.port() == 0
                        ? Optional.empty()
                        : lanAddress(view, Stream.concat(reachability.observed().stream(), failedDials.stream())),
                !own.isEmpty() && own.stream().allMatch(Endpoint::isLoopback),
                view.links(),
                failedDials,
                around.sources().stream()
                        .filter(source -> source.kind().equals("tracker"))
                        .toList(),
                cutPeers);
    }

    /** The address to which the router must forward, if the peer has to do with public IPv4 addresses at all. */
    private static Optional<IpAddress> lanAddress(PeerView view, Stream<Endpoint> seen) {
        if (seen.flatMap(endpoint -> endpoint.ip().stream()).noneMatch(ip -> ip.isIpv4() && ip.isPublic())) {
            return Optional.empty();
        }
        List<String> stated =
                view.configuredEndpoints().stream().map(Endpoint::host).toList();
        return OwnAddress.forOthers("0.0.0.0", stated).flatMap(IpAddress::parse).filter(own -> !own.isPublic());
    }

    private static boolean isInInternet(Endpoint endpoint) {
        return endpoint.ip().map(IpAddress::isPublic).orElseGet(() -> !endpoint.isLoopback());
    }

    /** The links that leave the local network. */
    List<PeerView.Link> internetLinks() {
        return links.stream().filter(link -> isInInternet(link.remote())).toList();
    }

    /** Whether it listens, but cannot be dialled. Without any contact only its private address shows that. */
    boolean isHidden() {
        return reachability.port() != 0
                && switch (reachability.kind()) {
                    case PUBLIC, MAPPED -> false;
                    case PUNCHED, OUTBOUND_ONLY -> true;
                    case UNKNOWN, LOCAL ->
                        lanAddress.isPresent()
                                && reachability.observed().stream().noneMatch(NatSituation::isInInternet);
                };
    }

    /** How this peer is reachable, as one line. */
    public String words() {
        String at = reachability.observed().isEmpty()
                ? ""
                : " at "
                        + reachability.observed().stream()
                                .map(Endpoint::toString)
                                .collect(Collectors.joining(", "));
        return switch (reachability.kind()) {
            case UNKNOWN ->
                isLoopbackOnly
                        ? "only from this machine"
                        : "not known yet" + (isHidden() ? "; it is behind " + obstacle() : "");
            case LOCAL ->
                isLoopbackOnly ? "only from this machine" : "local network: it has met no peer in the internet";
            case PUBLIC ->
                (reachability.isAmbiguous()
                                ? "public so far: hosts that it has contacted can dial it"
                                : "public: others can dial it")
                        + at;
            case MAPPED -> "mapped" + byProtocol() + ": others can dial it" + at;
            case PUNCHED ->
                "punched: it is behind " + obstacle() + ", and links to others by hole punching"
                        + (reachability.isAmbiguous()
                                ? "; some can also dial it, so if its port is forwarded, add --advertise"
                                : "");
            case OUTBOUND_ONLY -> outboundOnly(at);
        };
    }

    private String outboundOnly(String at) {
        if (reachability.port() == 0) {
            return "outbound only: it accepts no connections from other machines";
        }
        return isTested()
                ? "outbound only: it is behind " + obstacle() + ", so others cannot dial it"
                : "outbound only so far: " + (lanAddress.isPresent() ? "it is behind " + obstacle() + ", and " : "")
                        + "no tracker or peer is there to test whether others can dial it" + at;
    }

    /** Whether a tracker or neighbour could have called back. Without one, an open port looks like a closed one. */
    boolean isTested() {
        return !reachability.introducers().isEmpty() || !internetLinks().isEmpty();
    }

    /** What keeps others from dialling a hidden peer. */
    String obstacle() {
        return lanAddress.isPresent() ? "a router (NAT)" : "a firewall";
    }

    private String byProtocol() {
        return reachability
                .mapping()
                .flatMap(PortMapping::protocol)
                .map(protocol -> switch (protocol) {
                    case PCP -> " by PCP";
                    case NAT_PMP -> " by NAT-PMP";
                    case UPNP -> " by UPnP";
                })
                .orElse("");
    }
}
