package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.kindling.api.link.CapsuleAnswer;
import org.kindling.api.link.ConnectError;
import org.kindling.api.link.DiscoveryAnswer;
import org.kindling.api.link.FailedDial;
import org.kindling.api.link.KnownPeersAnswer;
import org.kindling.api.link.PeersAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.nat.LinkOrigin;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.shell.diagnosis.NatDiagnosis;
import org.kindling.peer.shell.diagnosis.NatSituation;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Capsule;

/**
 * Links, known peers and sources of peers.
 *
 * <p>{@code failures} is the latest connection failure of each endpoint, tracker and seed that cannot be reached.
 */
public final class LinkAnswers {
    private LinkAnswers() {}

    public static CapsuleAnswer capsule(Capsule capsule, PeerView view) {
        return new CapsuleAnswer(
                capsule.text(),
                capsule.doors().size(),
                capsule.trackers().size(),
                view.renewedSecret()
                        .map(renewed -> new CapsuleAnswer.Secret(
                                renewed.number(), renewed.secret().bytes().hex())));
    }

    public static PeersAnswer.Link link(PeerView.Link link, long sentBytes) {
        PeersAnswer.Direction direction = switch (link.direction()) {
            case INBOUND -> PeersAnswer.Direction.INBOUND;
            case OUTBOUND -> PeersAnswer.Direction.OUTBOUND;
        };
        return new PeersAnswer.Link(
                link.node(),
                direction,
                link.remote().toString(),
                link.agent(),
                link.height().value(),
                link.isInMesh(),
                Instant.ofEpochMilli(link.sinceMillis()),
                Optional.of(link.receivedBytes()),
                Optional.of(sentBytes),
                link.pingMillis() == Long.MAX_VALUE ? Optional.empty() : Optional.of(link.pingMillis()),
                Optional.of(origin(link.origin())));
    }

    private static PeersAnswer.Origin origin(LinkOrigin origin) {
        return switch (origin) {
            case DIALLED -> PeersAnswer.Origin.DIALLED;
            case ACCEPTED -> PeersAnswer.Origin.ACCEPTED;
            case LOCAL_NETWORK -> PeersAnswer.Origin.LOCAL_NETWORK;
            case PUNCHED_BY_TRACKER -> PeersAnswer.Origin.PUNCHED_BY_TRACKER;
            case PUNCHED_BY_NEIGHBOUR -> PeersAnswer.Origin.PUNCHED_BY_NEIGHBOUR;
            case PUNCHED_BY_CLOCK -> PeersAnswer.Origin.PUNCHED_BY_CLOCK;
        };
    }

    public static DiscoveryAnswer discovery(PeerView view, Map<String, ConnectionFailure> failures) {
        PeerView.Neighbourhood discovery = view.neighbourhood();
        PeerView.Independence independence = view.independence();
        NatSituation situation = NatSituation.of(view, discovery, independence.cutPeers());
        return new DiscoveryAnswer(
                discovery.sources().stream()
                        .map(source -> source(source, situation.reachability(), failures))
                        .toList(),
                discovery.refusals().stream()
                        .map(refusal -> failedDial(refusal, failures))
                        .toList(),
                discovery.known(),
                discovery.remembered(),
                discovery.worthACall(),
                discovery.trackerCalls(),
                discovery.trackerCallsNeeded(),
                Times.ifSet(discovery.trackerNeededMillis()),
                independence(independence),
                Optional.of(ReachabilityAnswers.of(situation)));
    }

    private static DiscoveryAnswer.Independence independence(PeerView.Independence independence) {
        return new DiscoveryAnswer.Independence(
                independence.isIndependent(),
                Optional.of(Slug.of(independence.reason())),
                independence.words(),
                List.copyOf(independence.waysBack()),
                independence.peers(),
                new DiscoveryAnswer.Survival(independence.own(), independence.ownByGroup(), independence.network()),
                Optional.of(independence.cutPeers()));
    }

    private static DiscoveryAnswer.Source source(
            PeerView.Source source, Reachability own, Map<String, ConnectionFailure> failures) {
        boolean isUpgradeLost = source.standing() == PeerView.Standing.WORKS
                && own.withoutUpgrade().stream()
                        .map(TrackerUrl::withoutKey)
                        .anyMatch(TrackerUrl.withoutKey(source.name())::equals);
        DiscoveryAnswer.Status status = switch (source.standing()) {
            case WORKS -> isUpgradeLost ? DiscoveryAnswer.Status.FAILS : DiscoveryAnswer.Status.WORKS;
            case WAITING -> DiscoveryAnswer.Status.WAITING;
            case FAILS -> DiscoveryAnswer.Status.FAILS;
            case SUSPECT -> DiscoveryAnswer.Status.SUSPECT;
            case OFF -> DiscoveryAnswer.Status.OFF;
        };
        return new DiscoveryAnswer.Source(
                source.kind(),
                TrackerUrl.withoutKey(source.name()),
                status,
                isUpgradeLost ? NatDiagnosis.UPGRADE_LOST : source.state(),
                source.fault().map(fault -> Slug.of(fault.kind())),
                source.fault().map(fault -> fault.refusal()).filter(refusal -> !refusal.isEmpty()),
                source.cause().map(Slug::of),
                source.standing() == PeerView.Standing.WORKS ? Optional.empty() : connectError(source.name(), failures),
                Times.ifSet(source.nextTryMillis()));
    }

    private static FailedDial failedDial(PeerView.Refusal refusal, Map<String, ConnectionFailure> failures) {
        String endpoint = refusal.endpoint().toString();
        return new FailedDial(
                endpoint,
                Instant.ofEpochMilli(refusal.atMillis()),
                refusal.reason(),
                refusal.remedy(),
                Optional.of(Slug.of(refusal.end().kind())),
                refusal.end().fault().map(Fault::slug),
                connectError(endpoint, failures));
    }

    public static KnownPeersAnswer knownPeers(List<PeerView.KnownPeer> peers, Map<String, ConnectionFailure> failures) {
        return new KnownPeersAnswer(peers.stream()
                .map(known -> new KnownPeersAnswer.KnownPeer(
                        known.endpoint().toString(),
                        known.isManual(),
                        known.isLinked(),
                        known.failures(),
                        known.node(),
                        Times.ifSet(known.lastLinkedMillis()),
                        Times.ifSet(known.lastTriedMillis()),
                        known.refusal().map(refusal -> failedDial(refusal, failures))))
                .toList());
    }

    private static Optional<ConnectError> connectError(String target, Map<String, ConnectionFailure> failures) {
        return Optional.ofNullable(failures.get(target))
                .map(failure -> new ConnectError(
                        failure.reason().code(), failure.host(), failure.proxy().map(Object::toString)));
    }
}
