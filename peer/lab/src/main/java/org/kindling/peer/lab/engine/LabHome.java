package org.kindling.peer.lab.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.kindling.peer.boundary.nat.PortMapping;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.lab.nat.HomeKind;
import org.kindling.peer.lab.nat.Passage;
import org.kindling.peer.lab.nat.Router;
import org.kindling.peer.lab.nat.RouterKind;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.IpAddress;

/** One simulated home: its routers, its LAN and the peers in it. Peers whose plans name one host share a home. */
public final class LabHome {
    private static final String LAN = "192.168.1.";
    private static final int FIRST_HOST = 10;

    /** The outer address of a router behind another one (RFC 6598). */
    private static final String BETWEEN = "100.64.0.2";

    private static final Duration MAPPING_ANSWER = Duration.ofMillis(300);

    /** A lost or changed port mapping is noticed only when it is renewed. */
    public static final Duration MAPPING_RENEWAL = Duration.ofMinutes(2);

    private final Simulation simulation;
    private final HomeKind kind;
    private final int site;
    private final List<Router> routers = new ArrayList<>();
    private final Router firewall;
    private final Map<LabPeer, Integer> hostNumbers = new LinkedHashMap<>();
    private int hosts;
    private String address;

    LabHome(Simulation simulation, HomeKind kind, String address, int site) {
        this.simulation = simulation;
        this.kind = kind;
        this.address = address;
        this.site = site;
        SplittableRandom random = simulation.random().stream("router " + address);
        for (RouterKind router : kind.routers()) {
            boolean isOutermost = routers.size() == kind.routers().size() - 1;
            routers.add(new Router(router, isOutermost ? address : BETWEEN, random, simulation.eventQueue()::nanos));
        }
        this.firewall = new Router(RouterKind.USUAL, null, random, simulation.eventQueue()::nanos);
    }

    public HomeKind kind() {
        return kind;
    }

    /** The public IPv4 address. */
    public String address() {
        return address;
    }

    /** Its peers, running or stopped. */
    public List<LabPeer> peers() {
        return List.copyOf(hostNumbers.keySet());
    }

    /** The index of its first peer, which determines the latency to other places. */
    int site() {
        return site;
    }

    void add(LabPeer peer) {
        hostNumbers.put(peer, FIRST_HOST + hosts++);
        if (kind == HomeKind.FORWARDED) {
            routers.get(0).forward(lanEndpoint(peer));
        }
    }

    void remove(LabPeer peer) {
        hostNumbers.remove(peer);
    }

    // ------------------------------------------------------------------ addresses

    Endpoint lanEndpoint(LabPeer peer) {
        return new Endpoint(LAN + hostNumbers.get(peer), peer.plan().endpoint().port());
    }

    /** The prefix follows from the IPv4 address, so that both change together and have a network group each. */
    Optional<Endpoint> ipv6Endpoint(LabPeer peer) {
        if (!kind.hasIpv6()) {
            return Optional.empty();
        }
        String hex = IpAddress.parse(address).orElseThrow().bytes().hex();
        String host = "2a" + hex.substring(0, 2) + ":" + hex.substring(2, 4) + ":" + hex.substring(4) + "::"
                + Objects.requireNonNull(hostNumbers.get(peer));
        return Optional.of(new Endpoint(host, peer.plan().endpoint().port()));
    }

    static boolean isInLan(Endpoint endpoint) {
        return endpoint.host().startsWith(LAN);
    }

    static boolean isIpv6(Endpoint endpoint) {
        return endpoint.host().indexOf(':') >= 0;
    }

    /** The peer whose machine has the host of this endpoint. */
    Optional<LabPeer> machineAt(Endpoint inner) {
        return hostNumbers.keySet().stream()
                .filter(peer -> (isIpv6(inner) ? ipv6Endpoint(peer) : Optional.of(lanEndpoint(peer)))
                        .filter(own -> own.host().equals(inner.host()))
                        .isPresent())
                .findFirst();
    }

    // ------------------------------------------------------------------ packets

    /** A packet of a handshake leaves a machine of this home. */
    Passage leave(Endpoint local, Endpoint remote) {
        List<Router.Tracked> passed = new ArrayList<>();
        Endpoint source = local;
        for (Router router : machineAt(remote).isPresent() ? List.<Router>of() : routersTo(remote)) {
            Router.Tracked tracked = router.leave(source, remote);
            passed.add(tracked);
            source = tracked.outer();
        }
        return new Passage(local, passed);
    }

    /** A packet of a handshake arrives from the internet. @return its inner destination, if it is admitted */
    Optional<Endpoint> enter(Endpoint remote, Endpoint outer) {
        Optional<Endpoint> to = Optional.of(outer);
        List<Router> way = routersTo(outer);
        for (int i = way.size() - 1; i >= 0 && to.isPresent(); i--) {
            to = way.get(i).enter(remote, to.get()).map(Router.Tracked::inner);
        }
        return to;
    }

    /** The peer at whose port a new connection from the internet would arrive; changes nothing. */
    Optional<LabPeer> listenerFor(Endpoint remote, Endpoint outer) {
        Optional<Endpoint> to = Optional.of(outer);
        List<Router> way = routersTo(outer);
        for (int i = way.size() - 1; i >= 0 && to.isPresent(); i--) {
            to = way.get(i).admits(remote, to.get());
        }
        return to.flatMap(
                inner -> machineAt(inner).filter(peer -> peer.plan().endpoint().port() == inner.port()));
    }

    private List<Router> routersTo(Endpoint endpoint) {
        return isIpv6(endpoint) ? List.of(firewall) : routers;
    }

    /** Whether a packet to this endpoint that is not admitted gets RST. */
    boolean isResetting(Endpoint outer) {
        return !isIpv6(outer) && routers.getLast().kind().isResetting();
    }

    // ------------------------------------------------------------------ port mapping and faults

    /** A peer has started or moved in, and asks for a port mapping if the router grants any. */
    void started(LabPeer peer) {
        if (kind.mapsPorts()) {
            mapPort(peer, peer.incarnation(), MAPPING_ANSWER, "");
        }
    }

    private void mapPort(LabPeer peer, int incarnation, Duration delay, String reported) {
        simulation.after(delay, () -> {
            if (peer.isAlive() && peer.incarnation() == incarnation && hostNumbers.containsKey(peer)) {
                int port = routers.get(0).forward(lanEndpoint(peer));
                Endpoint granted = new Endpoint(routers.size() == 1 ? address : BETWEEN, port);
                if (!granted.toString().equals(reported)) {
                    peer.deliver(new Event.PortMapped(PortMapping.granted(PortMapping.Protocol.PCP, granted)));
                }
                mapPort(peer, incarnation, MAPPING_RENEWAL, granted.toString());
            }
        });
    }

    /** The routers restart: they forget all connections and the ports that peers have mapped. No peer is told. */
    public void restartRouters() {
        routers.forEach(Router::forgetConnections);
        firewall.forgetConnections();
        if (kind.mapsPorts()) {
            routers.get(0).stopForwarding();
        }
        simulation.faultCounts().count("mappings-lost");
    }

    /** The provider assigns another address, and another IPv6 prefix. No peer is told. */
    public void changeAddress() {
        List<LabPeer> peers = peers();
        String other = simulation.network().vacate(this);
        address = other;
        routers.getLast().changeAddress(other);
        firewall.forgetConnections();
        peers.forEach(peer -> peer.readdress(other));
        peers.forEach(peer -> simulation.network().list(this, peer));
        simulation.faultCounts().count("home-address-changed");
    }
}
