package org.kindling.tracker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/**
 * Chooses the address under which other machines find this one, for links, invitations and advice: a stated one, else
 * the one of the default route. Nothing is remembered, so it is the present one.
 */
public final class OwnAddress {
    /** Addresses for documentation (RFC 5737, RFC 3849), which only a default route leads to. */
    private static final List<String> BEYOND = List.of("192.0.2.1", "2001:db8::1");

    private static final int ANY_PORT = 9;

    private OwnAddress() {}

    /** As {@link #forOthers(String, List)}, without further stated hosts. */
    public static Optional<String> forOthers(String listening) {
        return forOthers(listening, List.of());
    }

    /**
     * The host to name in a URL.
     *
     * @param listening what the server is bound to; it is the result unless it is a wildcard
     * @param stated hosts that the operator has named for another port. A name, or the public address of a router, does
     *     not count, because only that port may lead here
     * @return empty if this machine has no address for others
     */
    public static Optional<String> forOthers(String listening, List<String> stated) {
        return isWildcard(listening) ? choose(listening, stated, routed(), ofInterfaces()) : Optional.of(listening);
    }

    private static boolean isWildcard(String host) {
        return IpAddress.parse(host).filter(IpAddress::isUnspecified).isPresent();
    }

    /** IPv4 first. Rationale: more peers can reach it, and a laptop's IPv6 address changes daily (RFC 8981). */
    static Optional<String> choose(String wildcard, List<String> stated, List<IpAddress> routed, List<IpAddress> own) {
        Optional<IpAddress> named = stated.stream()
                .flatMap(host -> IpAddress.parse(host).stream())
                .filter(address -> fits(address, wildcard) && (own.contains(address) || !address.isPublic()))
                .findFirst();
        Comparator<IpAddress> bestFirst = Comparator.comparing(IpAddress::isIpv4)
                .thenComparing(routed::contains)
                .thenComparing(IpAddress::isPublic)
                .reversed();
        return named.or(() ->
                        own.stream().filter(address -> fits(address, wildcard)).min(bestFirst))
                .map(IpAddress::text);
    }

    private static boolean fits(IpAddress address, String wildcard) {
        return !address.isLoopback() && !address.isUnspecified() && (address.isIpv4() || wildcard.contains(":"));
    }

    /** The source address of the route to a target. Connecting a UDP socket sends nothing, and does not block. */
    public static InetAddress towards(InetAddress target) throws IOException {
        try (DatagramChannel unused = DatagramChannel.open()) {
            return unused.connect(new InetSocketAddress(target, ANY_PORT))
                    .socket()
                    .getLocalAddress();
        }
    }

    /** Without tunnels. Rationale: the phones beside a laptop cannot reach its address in a VPN. */
    private static List<IpAddress> routed() {
        return BEYOND.stream().flatMap(target -> routed(target).stream()).toList();
    }

    private static Optional<IpAddress> routed(String target) {
        try {
            InetAddress source = towards(InetAddress.getByName(target));
            NetworkInterface network = NetworkInterface.getByInetAddress(source);
            return network == null || network.isPointToPoint() ? Optional.empty() : Optional.of(ip(source));
        } catch (IOException | UnsupportedAddressTypeException none) {
            return Optional.empty();
        }
    }

    /** In the order of the interfaces, those with a link first. Rationale: bridges for containers often have none. */
    private static List<IpAddress> ofInterfaces() {
        try {
            List<NetworkInterface> networks = Collections.list(NetworkInterface.getNetworkInterfaces());
            networks.sort(Comparator.comparingInt(NetworkInterface::getIndex));
            List<IpAddress> linked = new ArrayList<>();
            List<IpAddress> others = new ArrayList<>();
            for (NetworkInterface network : networks) {
                network.inetAddresses()
                        .filter(address -> !address.isLinkLocalAddress())
                        .map(OwnAddress::ip)
                        .forEach((network.isUp() ? linked : others)::add);
            }
            linked.addAll(others);
            return List.copyOf(linked);
        } catch (SocketException e) {
            return List.of();
        }
    }

    private static IpAddress ip(InetAddress address) {
        return new IpAddress(Bytes.wrap(address.getAddress()));
    }
}
