package org.kindling.peer.core.traversal;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.boundary.nat.SignalChannel;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.discovery.dial.ListeningPort;
import org.kindling.peer.core.discovery.selfaddress.LocalAddress;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.traversal.Signal;

/** Judges how this peer is reached, and keeps the endpoints of its record in step. */
final class OwnReachability {
    /** A peer is called outbound only when it has been in the internet for so long. */
    private static final long VERDICT_MILLIS = 8_000;

    private final int port;
    private final boolean isPunching;
    private final boolean hasGivenAddress;
    private final LocalAddress localAddress;
    private final ListeningPort listeningPort;
    private final Neighbours neighbours;
    private final InboundEvidence evidence = new InboundEvidence();
    private final PortTranslation translation;
    private Optional<IpAddress> address = Optional.empty();
    private long inInternetSinceMillis = Long.MAX_VALUE;
    /** Until then the router may have holes of an earlier run, to hosts that the address book need not have. */
    private long oldHolesUntilMillis = Long.MIN_VALUE;

    private boolean hasPunchedIpv4;
    private boolean hasPunchedIpv6;

    OwnReachability(PeerSetup setup, LocalAddress localAddress, ListeningPort listeningPort, Neighbours neighbours) {
        this.port = setup.openPort();
        this.isPunching = setup.isPunching();
        this.hasGivenAddress = setup.reachableAt().stream()
                .anyMatch(endpoint -> !endpoint.isLoopback()
                        && endpoint.ip().map(IpAddress::isPublic).orElse(true));
        this.localAddress = localAddress;
        this.listeningPort = listeningPort;
        this.neighbours = neighbours;
        this.translation = new PortTranslation(port);
    }

    void restarted(long nowMillis) {
        oldHolesUntilMillis = nowMillis + ListeningPort.HOLE_MILLIS;
    }

    PortTranslation translation() {
        return translation;
    }

    /** The address that most peers can use: IPv4 if there is one. */
    Optional<IpAddress> address() {
        return address;
    }

    /**
     * A connection has arrived that no punch explains. One from the caller's listening port proves nothing: it may have
     * passed through the hole of an earlier link, even one from before this peer's start.
     */
    void accepted(PeerRecord caller, Endpoint remote, long nowMillis) {
        if (caller.endpoints().contains(remote)
                || remote.ip()
                        .filter(from -> from.isPublic() && counts(from.isIpv4()))
                        .isEmpty()
                || remote.ip().filter(this::isInOwnHome).isPresent()) {
            return;
        }
        boolean isContacted = listeningPort.hasHole(hole -> hole.host().equals(remote.host()), nowMillis)
                || neighbours.all().stream()
                        .anyMatch(neighbour -> neighbour.isFromListeningPort()
                                && neighbour.address().equals(remote.ip()))
                || nowMillis < oldHolesUntilMillis;
        evidence.arrived(!isContacted, nowMillis);
    }

    /** With IPv6, each machine of a home has a public address of its own. */
    private boolean isInOwnHome(IpAddress caller) {
        return Stream.concat(address.stream(), localAddress.seen().stream())
                .anyMatch(own -> own.hostPrefix().equals(caller.hostPrefix()));
    }

    /** @param isRouterShared a tracker does not check who answers, so it may have reached another peer */
    void calledBack(SignalChannel channel, Signal.CalledBack result, boolean isRouterShared, long nowMillis) {
        boolean isOwnPort = result.port() == dialledPort()
                && (!isRouterShared || evidence.mappedEndpoint().isPresent());
        if (result.isReached() && isOwnPort && counts(!channel.isIpv6()) && isInInternet()) {
            evidence.arrived(/* isStrong= */ false, nowMillis);
        }
    }

    private boolean counts(boolean isIpv4) {
        return isIpv4 || address.filter(IpAddress::isIpv4).isEmpty();
    }

    void mapped(PortMapping mapping) {
        evidence.mapped(mapping);
    }

    void punched(Neighbour neighbour) {
        hasPunchedIpv4 |= !neighbour.isIpv6();
        hasPunchedIpv6 |= neighbour.isIpv6();
    }

    /** @return whether the address has changed */
    boolean update(List<Introducer> introducers, long nowMillis) {
        Optional<IpAddress> before = address;
        address = localAddress.seen().stream().findFirst().or(() -> before);
        boolean hasMoved = before.filter(IpAddress::isPublic).isPresent()
                && !before.equals(address)
                && before.get().isIpv4() == address.orElseThrow().isIpv4();
        if (hasMoved) {
            evidence.reset();
            hasPunchedIpv4 = false;
            hasPunchedIpv6 = false;
        }
        if (isInInternet()
                || introducers.stream().anyMatch(way -> way.seenAddress().isPublic())) {
            inInternetSinceMillis = Math.min(inInternetSinceMillis, nowMillis);
        }
        boolean getsCallBacks = !hasGivenAddress
                && neighbours.all().stream()
                        .anyMatch(neighbour -> neighbour.report().isPresent());
        if (!getsCallBacks
                && neighbours.all().stream()
                        .anyMatch(neighbour -> neighbour.origin() == LinkOrigin.ACCEPTED && neighbour.isInInternet())) {
            evidence.renew(nowMillis);
        }
        translation.update(introducers, address.filter(IpAddress::isIpv4));
        localAddress.behindRouter(evidence.mappedEndpoint(), translation.changedPort());
        listeningPort.wantObservations(needsPunching(nowMillis));
        return hasMoved;
    }

    private boolean isInInternet() {
        return address.filter(IpAddress::isPublic).isPresent()
                || neighbours.all().stream().anyMatch(Neighbour::isInInternet);
    }

    boolean needsPunching(long nowMillis) {
        return isPunching && !evidence.isConfirmed(nowMillis);
    }

    /** Whether others may be unable to dial this peer. */
    boolean isHidden(long nowMillis) {
        return !hasGivenAddress && !evidence.isConfirmed(nowMillis);
    }

    /** The port that others are asked to test; 0 if no test is needed. */
    int callBackPort(long nowMillis) {
        return !hasGivenAddress && evidence.wantsCallBack(nowMillis) ? dialledPort() : 0;
    }

    private int dialledPort() {
        return evidence.mappedEndpoint().map(Endpoint::port).orElse(port);
    }

    Reachability.Kind kind(long nowMillis) {
        if (evidence.isMapped(nowMillis)) {
            return Reachability.Kind.MAPPED;
        }
        if (evidence.isConfirmed(nowMillis)) {
            return Reachability.Kind.PUBLIC;
        }
        if (hasPunchedIpv6 || (hasPunchedIpv4 && translation.ports() != Reachability.Ports.RANDOM)) {
            return Reachability.Kind.PUNCHED;
        }
        if (evidence.isReached(nowMillis)) {
            return Reachability.Kind.PUBLIC;
        }
        if (inInternetSinceMillis == Long.MAX_VALUE) {
            boolean hasMetOthers = address.isPresent() || !neighbours.all().isEmpty();
            return hasMetOthers ? Reachability.Kind.LOCAL : Reachability.Kind.UNKNOWN;
        }
        boolean isOverdue = port == 0 || (!hasGivenAddress && nowMillis - inInternetSinceMillis >= VERDICT_MILLIS);
        return isOverdue ? Reachability.Kind.OUTBOUND_ONLY : Reachability.Kind.UNKNOWN;
    }

    Reachability view(TrackerChannels channels, List<Reachability.Unlinked> unlinked, long nowMillis) {
        List<Endpoint> observed = port == 0
                ? List.of()
                : localAddress.seen().stream()
                        .map(seen -> new Endpoint(seen.text(), seen.isIpv4() ? dialledPort() : port))
                        .toList();
        return new Reachability(
                kind(nowMillis),
                port,
                isPunching,
                observed,
                translation.ports(),
                evidence.mapping(),
                channels.trackers(),
                unlinked,
                channels.withoutUpgrade(),
                evidence.isReached(nowMillis) && isHidden(nowMillis));
    }
}
