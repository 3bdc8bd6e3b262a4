package org.kindling.peer.core.discovery.selfaddress;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.core.session.Session;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.PeerRecord;

/**
 * The addresses at which other peers can dial this one: the configured ones, corrected by observations.
 *
 * <p>Configured addresses stay, except a wildcard, which cannot be dialled, and loopback while other peers see this one
 * elsewhere. A peer that listens on all interfaces and has no configured address uses the observed address. The port is
 * always its own. Rationale: the observed port belongs to one outbound connection and does not accept others.
 *
 * <p>A peer that punches holes names its observed address of each family, also beside private configured ones. Its IPv4
 * port is the one that the router has mapped; without a mapping its own, followed by the one that the router uses in
 * its
 * place.
 *
 * <p>{@link ObservedAddresses} weighs the observations. An accepted address is dropped when the observations no longer
 * agree, and kept while there are none. Rationale: a peer that lost all links has not moved.
 *
 * <p>If there was no inbound connection although four links have stood for ten minutes, {@link #source} names a remedy.
 */
public final class LocalAddress {
    private static final String CALLED = "others have called this peer";
    private static final int LINKS_MIN = 4;
    private static final long STOOD_MILLIS = 600_000;
    private static final long MINUTE_MILLIS = 60_000;

    private final List<Endpoint> configured;
    private final int openPort;
    private final Map<LinkId, Session> links = new LinkedHashMap<>();
    private final Map<Observer, Observation> trackers = new LinkedHashMap<>();
    private long calledSinceMillis = Long.MAX_VALUE;
    private final boolean isPunching;
    private @Nullable IpAddress seen;

    /** Only a peer that punches holes keeps the families apart; {@code seen} is then its IPv4 address. */
    private @Nullable IpAddress seenIpv6;

    private Optional<Endpoint> mapped = Optional.empty();
    private int changedPort;
    private List<Endpoint> advertised;

    private record Observer(String tracker, boolean isSecondFamily) {}

    /** The address that a tracker observed, and the source it counts for. */
    private record Observation(String source, IpAddress seen) {}

    /**
     * @param configured the configured addresses
     * @param openPort the port for connections from other machines; 0 if there is none, and observations are then
     *     ignored
     */
    public LocalAddress(List<Endpoint> configured, int openPort, boolean isPunching) {
        this.isPunching = isPunching;
        this.configured = List.copyOf(configured);
        this.openPort = openPort;
        this.advertised = withObservation();
    }

    /** The endpoints for this peer's record; empty if it cannot be dialled. */
    public List<Endpoint> advertised() {
        return advertised;
    }

    /** A handshake has completed. */
    public void established(Session session) {
        links.put(session.link(), session);
        if (!session.isOutbound()) {
            calledSinceMillis = Math.min(calledSinceMillis, session.sinceMillis());
        }
        update();
    }

    /** The handshake of a punched link has completed. It does not show that this peer can be dialled. */
    public void punched(Session session) {
        links.put(session.link(), session);
        update();
    }

    public void lost(Session session) {
        links.remove(session.link());
        update();
    }

    /** @param source the tracker, or one common name for all suspected trackers, which count as a single source */
    public void trackerSaw(String tracker, String source, String host) {
        Optional<IpAddress> address = IpAddress.parse(host);
        Observer observer =
                new Observer(tracker, address.filter(this::isSecondFamily).isPresent());
        trackers.remove(observer);
        address.ifPresent(known -> trackers.put(observer, new Observation(source, known)));
        update();
    }

    /** This tracker did not answer, or its answer was rejected: its observation is dropped. */
    public void trackerSilent(String tracker) {
        trackers.keySet().removeIf(observer -> observer.tracker().equals(tracker));
        update();
    }

    /**
     * This machine has other addresses than before: earlier observations no longer count. The advertised address stays
     * until there is a new one.
     */
    public void moved() {
        trackers.clear();
        seen = null;
        seenIpv6 = null;
        update();
    }

    /** The time of the first inbound connection since the start; {@link Long#MAX_VALUE} if there was none. */
    public long calledSinceMillis() {
        return calledSinceMillis;
    }

    private void update() {
        ObservedAddresses first = observations(/* isSecondFamily= */ false);
        ObservedAddresses second = observations(/* isSecondFamily= */ true);
        if (!first.isEmpty()) {
            seen = first.agreed(Optional.ofNullable(seen)).orElse(null);
        }
        if (!second.isEmpty()) {
            seenIpv6 = second.agreed(Optional.ofNullable(seenIpv6)).orElse(null);
        }
        if (!first.isEmpty() || !second.isEmpty()) {
            replace(withObservation());
        }
    }

    private ObservedAddresses observations(boolean isSecondFamily) {
        List<Session> outbound = links.values().stream()
                .filter(session -> session.isOutbound() && isOfFamily(session.remote(), isSecondFamily))
                .toList();
        List<Observation> told = trackers.values().stream()
                .filter(observation -> isSecondFamily(observation.seen()) == isSecondFamily)
                .toList();
        // Members behind the same router must not replace the address that the others need.
        boolean isPublicOnly = isPunching
                && Stream.of(
                                Stream.ofNullable(isSecondFamily ? seenIpv6 : seen),
                                told.stream().map(Observation::seen),
                                outbound.stream().flatMap(session -> session.remote().ip().stream()))
                        .flatMap(Function.identity())
                        .anyMatch(IpAddress::isPublic);
        ObservedAddresses observations = new ObservedAddresses();
        outbound.stream()
                .filter(session -> !isPublicOnly
                        || session.remote().ip().filter(IpAddress::isPublic).isPresent())
                .forEach(observations::link);
        told.stream()
                .filter(observation -> !isPublicOnly || observation.seen().isPublic())
                .forEach(observation -> observations.tracker(observation.source(), observation.seen()));
        return observations;
    }

    private boolean isOfFamily(Endpoint remote, boolean isSecondFamily) {
        return (isPunching && remote.ip().filter(this::isSecondFamily).isPresent()) == isSecondFamily;
    }

    private boolean isSecondFamily(IpAddress address) {
        return isPunching && !address.isIpv4();
    }

    /** The accepted observations, IPv4 first. */
    public List<IpAddress> seen() {
        return Stream.of(seen, seenIpv6).filter(Objects::nonNull).toList();
    }

    /**
     * @param external the public endpoint that the router has mapped
     * @param translated the port that the router uses in place of the listening port; 0 if there is none
     */
    public void behindRouter(Optional<Endpoint> external, int translated) {
        if (!external.equals(mapped) || translated != changedPort) {
            mapped = external;
            changedPort = translated;
            replace(withObservation());
        }
    }

    /**
     * Keeps the same list instance while nothing changes. Rationale: it is compared in every step, which costs nothing
     * for identical instances.
     */
    private void replace(List<Endpoint> endpoints) {
        if (!endpoints.equals(advertised)) {
            advertised = endpoints;
        }
    }

    private List<Endpoint> withObservation() {
        IpAddress observed = openPort > 0 ? seen : null;
        Set<Endpoint> endpoints = new LinkedHashSet<>();
        for (Endpoint endpoint : configured) {
            if (observed != null && isWrong(endpoint, observed)) {
                endpoints.add(new Endpoint(observed.text(), endpoint.port()));
            } else if (!isWildcard(endpoint)) {
                endpoints.add(endpoint);
            }
        }
        observedEndpoints().stream()
                .filter(endpoint -> configured.isEmpty()
                        || ((isPunching || mapped.isPresent())
                                && endpoint.ip().orElseThrow().isPublic()))
                .forEach(endpoints::add);
        return endpoints.stream().limit(PeerRecord.ENDPOINTS_MAX).toList();
    }

    private List<Endpoint> observedEndpoints() {
        List<Endpoint> endpoints = new ArrayList<>();
        if (mapped.isPresent()) {
            boolean isNewer = seen != null && seen.isIpv4() && seen.isPublic();
            endpoints.add(
                    isNewer
                            ? new Endpoint(
                                    Objects.requireNonNull(seen).text(),
                                    mapped.get().port())
                            : mapped.get());
        } else if (seen != null && openPort > 0) {
            endpoints.add(new Endpoint(seen.text(), openPort));
            if (changedPort != 0) {
                endpoints.add(new Endpoint(seen.text(), changedPort));
            }
        }
        if (seenIpv6 != null) {
            endpoints.add(new Endpoint(seenIpv6.text(), openPort));
        }
        return endpoints;
    }

    private static boolean isWrong(Endpoint endpoint, IpAddress seen) {
        return isWildcard(endpoint) || (endpoint.isLoopback() && !seen.isLoopback());
    }

    private static boolean isWildcard(Endpoint endpoint) {
        return endpoint.ip().filter(IpAddress::isUnspecified).isPresent();
    }

    // ------------------------------------------------------------------ status

    /** Whether this peer is reachable from outside, and a remedy if it seems not to be. */
    public PeerView.Source source(Reachability.Kind kind, long nowMillis) {
        String name = advertised.isEmpty()
                ? "no address"
                : String.join(", ", advertised.stream().map(Endpoint::toString).toList());
        if (kind == Reachability.Kind.PUNCHED || kind.isDialable()) {
            String state = kind.isDialable() ? CALLED : "others link to this peer by hole punching";
            return new PeerView.Source("reachability", name, PeerView.Standing.WORKS, state, 0);
        }
        return new PeerView.Source("reachability", name, status(nowMillis), state(nowMillis), 0);
    }

    private PeerView.Standing status(long nowMillis) {
        if (calledSinceMillis < Long.MAX_VALUE) {
            return PeerView.Standing.WORKS;
        }
        boolean isOverdue = nowMillis - fourthOldestSinceMillis(nowMillis) >= STOOD_MILLIS;
        return isOverdue ? PeerView.Standing.FAILS : PeerView.Standing.WAITING;
    }

    private String state(long nowMillis) {
        if (calledSinceMillis < Long.MAX_VALUE) {
            return CALLED;
        }
        long stoodMillis = nowMillis - fourthOldestSinceMillis(nowMillis);
        if (stoodMillis < STOOD_MILLIS) {
            return "no peer has connected to this one yet";
        }
        return "no peer has connected to this one for " + stoodMillis / MINUTE_MILLIS + " minutes, though "
                + links.size() + " links stand" + (seen == null ? "" : " and others see it at " + seen) + "; "
                + remedy();
    }

    private long fourthOldestSinceMillis(long nowMillis) {
        return links.values().stream()
                .map(Session::sinceMillis)
                .sorted()
                .skip(LINKS_MIN - 1L)
                .findFirst()
                .orElse(nowMillis);
    }

    private String remedy() {
        if (openPort == 0) {
            return "it accepts no connections from other machines; to change that, start it with --listen 0.0.0.0:PORT";
        }
        return "let TCP port " + openPort + " through the firewall and forward it in the router,"
                + " or name a reachable address with --advertise HOST:PORT";
    }
}
