package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.OwnAddress;

/**
 * The default gateway of one address family, and this machine as it sees it.
 *
 * @param local the address to which the router is to forward; all requests are sent from it
 * @param pcpPort for PCP and NAT-PMP
 * @param ssdp where UPnP searches are sent
 */
record Gateway(InetAddress address, InetAddress local, int pcpPort, List<InetSocketAddress> ssdp) {
    private static final int PCP_PORT = 5351;
    private static final int SSDP_PORT = 1900;
    private static final int DATAGRAM_BYTES_MAX = 2_048;

    /** The address families, each with an address for documentation, which has only the default route. */
    enum Family {
        IPV4("192.0.2.1"),
        IPV6("2001:db8::1");

        private final String beyond;

        Family(String beyond) {
            this.beyond = beyond;
        }

        static Family of(InetAddress address) {
            return address instanceof Inet4Address ? IPV4 : IPV6;
        }
    }

    /**
     * Finds the gateway of this machine. Sends nothing.
     *
     * @param listening the address of the peer port, or the wildcard
     * @throws IOException with the reason, for people, why there is no router to ask
     */
    static Gateway find(Family family, InetAddress listening) throws IOException {
        if (listening.isLoopbackAddress()) {
            throw new IOException("the peer listens only on loopback");
        }
        if (!listening.isAnyLocalAddress() && Family.of(listening) != family) {
            throw new IOException("the peer listens only on " + ip(listening));
        }
        InetAddress router = DefaultRoute.gateway(family);
        InetAddress outbound = OwnAddress.towards(InetAddress.getByName(family.beyond));
        InetAddress local = listening.isAnyLocalAddress() ? outbound : listening;
        // With a VPN, a mapping would reveal the address that the VPN hides.
        if (!Objects.equals(
                NetworkInterface.getByInetAddress(local),
                NetworkInterface.getByInetAddress(OwnAddress.towards(router)))) {
            throw new IOException("the peer's address " + ip(local) + " is not in the network of the router "
                    + ip(router) + ", as with a VPN");
        }
        // Most routers answer only the multicast search, and some networks pass only the other.
        return new Gateway(
                router,
                local,
                PCP_PORT,
                List.of(new InetSocketAddress(router, SSDP_PORT), new InetSocketAddress(Ssdp.GROUP, SSDP_PORT)));
    }

    static IpAddress ip(InetAddress address) {
        return new IpAddress(Bytes.wrap(address.getAddress()));
    }

    /** A socket at the local address, whose operations an interrupt ends. */
    DatagramSocket openDatagrams() throws IOException {
        DatagramChannel channel = DatagramChannel.open(
                Family.of(local) == Family.IPV4 ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
        try {
            return channel.bind(new InetSocketAddress(local, 0)).socket();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** The next datagram from the router; empty at the deadline. Those of other hosts are dropped. */
    Optional<byte[]> receive(DatagramSocket socket, Deadline deadline) throws IOException {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[DATAGRAM_BYTES_MAX], DATAGRAM_BYTES_MAX);
                socket.setSoTimeout(deadline.leftMillis());
                socket.receive(packet);
                if (packet.getAddress().equals(address)) {
                    return Optional.of(Arrays.copyOf(packet.getData(), packet.getLength()));
                }
            }
        } catch (SocketTimeoutException silence) {
            return Optional.empty();
        }
    }

    /** Reads a datagram; empty if it is no answer to the request. */
    @FunctionalInterface
    interface Reader<T> {
        Optional<T> read(byte[] datagram) throws IOException;
    }

    /** Sends a request of PCP or NAT-PMP until it is answered. */
    <T> T ask(byte[] request, Timing timing, Reader<T> reader) throws IOException {
        try (DatagramSocket socket = openDatagrams()) {
            socket.connect(new InetSocketAddress(address, pcpPort));
            for (int sent = 0; sent < Timing.SENDS; sent++) {
                socket.send(new DatagramPacket(request, request.length));
                Deadline deadline = Deadline.after(timing.resend().multipliedBy(1L << sent));
                for (Optional<byte[]> datagram = receive(socket, deadline);
                        datagram.isPresent();
                        datagram = receive(socket, deadline)) {
                    Optional<T> answer = reader.read(datagram.get());
                    if (answer.isPresent()) {
                        return answer.get();
                    }
                }
            }
            throw new SocketTimeoutException("no answer in time");
        }
    }
}
