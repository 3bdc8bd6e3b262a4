package org.kindling.peer.shell.portmap;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the UPnP services with which the router maps ports (UPnP Device Architecture 1.1, §1.3 and §2). */
final class Ssdp {
    static final String GROUP = "239.255.255.250";

    private static final int LOCATIONS_MAX = 4;
    private static final int SERVICES_MAX = 4;
    private static final String LOCATION = "LOCATION:";
    private static final String SEARCH =
            "M-SEARCH * HTTP/1.1\r\nHOST: " + GROUP + ":1900\r\nMAN: \"ssdp:discover\"\r\n" + "MX: 1\r\nST: ";
    private static final List<String> GATEWAYS = List.of(
            "urn:schemas-upnp-org:device:InternetGatewayDevice:1",
            "urn:schemas-upnp-org:device:InternetGatewayDevice:2");

    /**
     * Some routers answer only one of these. They are sent last, because the other devices of a router answer too, and
     * would use up {@link #LOCATIONS_MAX}.
     */
    private static final List<String> LAST_RESORT = List.of(
            "urn:schemas-upnp-org:service:WANIPConnection:1",
            "urn:schemas-upnp-org:service:WANPPPConnection:1",
            "upnp:rootdevice");

    private static final Pattern SERVICE = Pattern.compile("urn:schemas-upnp-org:service:WAN(IP|PPP)Connection:[12]");

    private Ssdp() {}

    /** A connection of the router to the internet; it may be unused. */
    record Service(String type, URI control) {}

    /** At least one service. */
    static List<Service> search(RouterHttp http, Timing timing) throws IOException {
        Gateway gateway = http.gateway();
        Set<URI> tried = new HashSet<>();
        try (DatagramSocket socket = gateway.openDatagrams()) {
            for (int sent = 0; sent < Timing.SENDS; sent++) {
                send(socket, gateway, GATEWAYS);
                if (sent == Timing.SENDS - 1) {
                    send(socket, gateway, LAST_RESORT);
                }
                // Longer than for PCP: a router may wait for MX seconds.
                Deadline deadline = Deadline.after(timing.resend().multipliedBy(2L << sent));
                for (Optional<byte[]> answer = gateway.receive(socket, deadline);
                        answer.isPresent() && tried.size() < LOCATIONS_MAX;
                        answer = gateway.receive(socket, deadline)) {
                    List<Service> services = location(gateway.address(), answer.get())
                            .filter(tried::add)
                            .map(location -> describe(http, location))
                            .orElse(List.of());
                    if (!services.isEmpty()) {
                        return services;
                    }
                }
            }
        }
        throw new IOException("the router offers no UPnP gateway");
    }

    private static void send(DatagramSocket socket, Gateway gateway, List<String> types) throws IOException {
        for (InetSocketAddress target : gateway.ssdp()) {
            if (target.getAddress().isMulticastAddress()) {
                NetworkInterface lan = NetworkInterface.getByInetAddress(gateway.local());
                if (lan == null || !lan.supportsMulticast()) {
                    continue;
                }
                socket.setOption(StandardSocketOptions.IP_MULTICAST_IF, lan);
            }
            for (String type : types) {
                byte[] search = (SEARCH + type + "\r\n\r\n").getBytes(ISO_8859_1);
                socket.send(new DatagramPacket(search, search.length, target));
            }
        }
    }

    /** The URL of the description that an answer names, if it is on the router. */
    static Optional<URI> location(InetAddress router, byte[] answer) {
        return new String(answer, ISO_8859_1)
                .lines()
                .filter(line -> line.regionMatches(true, 0, LOCATION, 0, LOCATION.length()))
                .findFirst()
                .flatMap(line -> RouterHttp.onRouter(
                        router,
                        URI.create(""),
                        line.substring(LOCATION.length()).strip()));
    }

    private static List<Service> describe(RouterHttp http, URI location) {
        try {
            return services(
                    http.gateway().address(), location, http.get(location).body());
        } catch (IOException anotherDevice) {
            return List.of();
        }
    }

    /** The services of a description whose control URL is on the router. */
    static List<Service> services(InetAddress router, URI location, String description) throws IOException {
        List<Map<String, String>> records = Xml.records(description);
        URI base = records.stream()
                .flatMap(record ->
                        RouterHttp.onRouter(router, URI.create(""), record.getOrDefault("URLBase", "")).stream())
                .findFirst()
                .orElse(location);
        List<Service> services = new ArrayList<>();
        for (Map<String, String> record : records) {
            String type = record.getOrDefault("serviceType", "");
            String control = record.get("controlURL");
            if (control != null && SERVICE.matcher(type).matches() && services.size() < SERVICES_MAX) {
                RouterHttp.onRouter(router, base, control).ifPresent(url -> services.add(new Service(type, url)));
            }
        }
        return services;
    }
}
