package org.kindling.peer.shell.portmap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/** A router on loopback that speaks UPnP and one preferred protocol, with the defects that a test asks for. */
final class StubRouter implements AutoCloseable {
    static final String SERVICE = "urn:schemas-upnp-org:service:WANIPConnection:1";

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** @param owner the nonce for PCP, the description for UPnP */
    record Entry(String client, int port, String owner, long leaseSeconds) {}

    /** How real routers depart from UPnP. */
    enum Oddity {
        DISCONNECTED_FIRST_SERVICE,
        FIRST_SERVICE_WITH_PRIVATE_ADDRESS,
        UNESCAPED_NAME,
        LINES_WITHOUT_CR,
        ONLY_ROOT_DEVICE,
        ONLY_PERMANENT_LEASES_WITH_501,
        EMPTY_ERRORS,
        HIDDEN_ENTRIES,
        OWN_DESCRIPTIONS,
        NO_RENEWAL
    }

    final Set<Oddity> oddities = ConcurrentHashMap.newKeySet();
    final Map<Integer, Entry> entries = new ConcurrentHashMap<>();
    final AtomicInteger writes = new AtomicInteger();
    final AtomicInteger additions = new AtomicInteger();
    final AtomicInteger requests = new AtomicInteger();
    final List<String> paths = new CopyOnWriteArrayList<>();

    volatile byte[] address = {60, 0, 1, 2};
    volatile int lifetimeSecondsMax = Integer.MAX_VALUE;
    volatile boolean isSilent;
    volatile boolean isRefusing;
    volatile boolean hasOnlyPermanentLeases;
    volatile boolean isRedirecting;

    private final Protocol protocol;
    private final DatagramSocket pcp = new DatagramSocket(0, LOOPBACK);
    private final DatagramSocket ssdp = new DatagramSocket(0, LOOPBACK);
    private final ServerSocket http = new ServerSocket(0, 10, LOOPBACK);
    private volatile long startNanos = System.nanoTime() - TimeUnit.HOURS.toNanos(1);

    StubRouter(Protocol protocol) throws IOException {
        this.protocol = protocol;
        serve(() -> answer(pcp, this::binary));
        serve(() -> answer(ssdp, this::location));
        serve(this::answerHttp);
    }

    /** Has no multicast address, so nothing leaves loopback. */
    Gateway gateway(Gateway.Family family) throws IOException {
        if (family != Gateway.Family.IPV4) {
            throw new IOException("no IPv6");
        }
        return new Gateway(
                LOOPBACK, LOOPBACK, pcp.getLocalPort(), List.of(new InetSocketAddress(LOOPBACK, ssdp.getLocalPort())));
    }

    void restart() {
        entries.clear();
        startNanos = System.nanoTime();
    }

    private interface Step {
        void run() throws IOException;
    }

    private void serve(Step step) {
        Thread thread = new Thread(() -> {
            while (!http.isClosed()) {
                try {
                    step.run();
                } catch (IOException closedByEitherEnd) {
                    // The loop decides.
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void answer(DatagramSocket socket, UnaryOperator<byte[]> answers) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1_100], 1_100);
        socket.receive(packet);
        requests.incrementAndGet();
        if (!isSilent) {
            byte[] answer = answers.apply(Arrays.copyOf(packet.getData(), packet.getLength()));
            if (answer.length > 0) {
                socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
            }
        }
    }

    private byte[] binary(byte[] request) {
        int epoch = (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
        ByteBuffer in = ByteBuffer.wrap(request);
        ByteBuffer out = ByteBuffer.allocate(60);
        out.put((byte) (protocol == Protocol.PCP ? 2 : 0)).put((byte) (0x80 | request[1]));
        if (protocol == Protocol.UPNP || request[0] != out.get(0)) {
            // "Unsupported version", in a version that spares the client its time-outs.
            out.put(0, protocol == Protocol.UPNP ? 1 : out.get(0))
                    .putShort((short) 1)
                    .putInt(epoch);
        } else if (isRefusing) {
            out.putShort((short) 2).position(24);
        } else if (protocol == Protocol.PCP) {
            int lifetime = Math.min(in.getInt(4), lifetimeSecondsMax);
            out.putShort((short) 0).putInt(lifetime).putInt(epoch).position(24);
            if (request[1] == 1) {
                int external =
                        map(in.getChar(40), in.getChar(42), HexFormat.of().formatHex(request, 24, 36), lifetime);
                out.put(request, 24, 18)
                        .putChar((char) external)
                        .putLong(0)
                        .putInt(0xffff)
                        .put(address);
            }
        } else if (request[1] == 0) {
            out.putShort((short) 0).putInt(epoch).put(address);
        } else {
            int lifetime = Math.min(in.getInt(8), lifetimeSecondsMax);
            out.putShort((short) 0).putInt(epoch).putChar(in.getChar(4));
            out.putChar((char) map(in.getChar(4), in.getChar(6), "", lifetime)).putInt(lifetime);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    private int map(int port, int suggested, String owner, int lifetime) {
        Entry entry = new Entry(LOOPBACK.getHostAddress(), port, owner, 0);
        if (lifetime == 0) {
            entries.values().remove(entry);
            return 0;
        }
        int external = suggested;
        while (!entries.computeIfAbsent(external, free -> entry).equals(entry)) {
            external++;
        }
        writes.incrementAndGet();
        return external;
    }

    private byte[] location(byte[] search) {
        if (oddities.contains(Oddity.ONLY_ROOT_DEVICE) && !new String(search, UTF_8).contains("ST: upnp:rootdevice")) {
            return new byte[0];
        }
        return http("200 OK\r\nLocation: http://127.0.0.1:" + http.getLocalPort() + "/root.xml\r\n\r\n");
    }

    private byte[] http(String response) {
        return ("HTTP/1.1 " + (oddities.contains(Oddity.LINES_WITHOUT_CR) ? response.replace("\r", "") : response))
                .getBytes(UTF_8);
    }

    private void answerHttp() throws IOException {
        try (Socket socket = http.accept()) {
            String request = "";
            while (!request.endsWith(request.startsWith("GET") ? "\r\n\r\n" : "</s:Envelope>\r\n")) {
                byte[] buffer = new byte[2_048];
                int count = socket.getInputStream().read(buffer);
                if (count < 0) {
                    return;
                }
                request += new String(buffer, 0, count, UTF_8);
            }
            requests.incrementAndGet();
            paths.add(request.split(" ", 3)[1]);
            if (isSilent) {
                socket.getInputStream().read();
            } else {
                socket.getOutputStream().write(http(response(request)));
            }
        }
    }

    private String response(String request) {
        if (isRedirecting) {
            return "302 Found\r\nLocation: /moved.xml\r\n\r\n";
        }
        if (request.startsWith("GET")) {
            String name = oddities.contains(Oddity.UNESCAPED_NAME) ? "Box & Co <home> <3 \1" : "Box";
            return "200 OK\r\n\r\n<root><friendlyName>" + name + "</friendlyName><serviceList>" + service("/offline")
                    + service("control") + "</serviceList></root>";
        }
        boolean isOnline = request.startsWith("POST /control ");
        if (request.contains("#GetStatusInfo")) {
            boolean isConnected = isOnline || !oddities.contains(Oddity.DISCONNECTED_FIRST_SERVICE);
            return success(
                    "<NewConnectionStatus>" + (isConnected ? "Connected" : "Disconnected") + "</NewConnectionStatus>");
        }
        if (request.contains("#GetExternalIPAddress")) {
            String text = isOnline ? new IpAddress(Bytes.of(address)).text() : addressOfFirstService();
            return success("<NewExternalIPAddress>" + text + "</NewExternalIPAddress>");
        }
        int external = Integer.parseInt(field(request, "NewExternalPort"));
        if (request.contains("#DeletePortMapping")) {
            entries.remove(external);
            return success("");
        }
        if (request.contains("#AddPortMapping")) {
            return add(external, request);
        }
        Entry entry = entries.get(external);
        return entry == null || oddities.contains(Oddity.HIDDEN_ENTRIES)
                ? fault(714)
                : success("<NewInternalPort>" + entry.port() + "</NewInternalPort><NewInternalClient>" + entry.client()
                        + "</NewInternalClient><NewPortMappingDescription>" + entry.owner()
                        + "</NewPortMappingDescription>");
    }

    private String addressOfFirstService() {
        if (oddities.contains(Oddity.DISCONNECTED_FIRST_SERVICE)) {
            return "60.9.9.9";
        }
        return oddities.contains(Oddity.FIRST_SERVICE_WITH_PRIVATE_ADDRESS) ? "10.20.30.40" : "";
    }

    /** Replaces the entry of another host without complaint, as some routers do. */
    private String add(int external, String request) {
        additions.incrementAndGet();
        long lease = Long.parseLong(field(request, "NewLeaseDuration"));
        if (isRefusing || (hasOnlyPermanentLeases && lease != 0)) {
            return fault(isRefusing ? 606 : 725);
        }
        if (oddities.contains(Oddity.ONLY_PERMANENT_LEASES_WITH_501) && lease != 0) {
            return fault(501);
        }
        if (oddities.contains(Oddity.NO_RENEWAL) && entries.containsKey(external)) {
            return fault(718);
        }
        entries.put(
                external,
                new Entry(
                        field(request, "NewInternalClient"),
                        Integer.parseInt(field(request, "NewInternalPort")),
                        oddities.contains(Oddity.OWN_DESCRIPTIONS)
                                ? "UPnP"
                                : field(request, "NewPortMappingDescription"),
                        lease));
        writes.incrementAndGet();
        return success("");
    }

    static String service(String control) {
        return "<service><serviceType>" + SERVICE + "</serviceType><controlURL>" + control + "</controlURL></service>";
    }

    private static String success(String fields) {
        return "200 OK\r\n\r\n<s:Envelope><s:Body><u:Response>" + fields + "</u:Response></s:Body></s:Envelope>";
    }

    private String fault(int code) {
        if (oddities.contains(Oddity.EMPTY_ERRORS)) {
            return "500 Error\r\n\r\n";
        }
        return "500 Error\r\n\r\n<s:Fault><UPnPError><errorCode>" + code + "</errorCode></UPnPError></s:Fault>";
    }

    private static String field(String request, String name) {
        return request.substring(request.indexOf("<" + name + ">") + name.length() + 2, request.indexOf("</" + name));
    }

    @Override
    public void close() throws IOException {
        http.close();
        pcp.close();
        ssdp.close();
    }
}
