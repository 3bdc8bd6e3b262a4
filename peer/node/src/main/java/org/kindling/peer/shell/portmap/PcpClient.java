package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/** The Port Control Protocol (RFC 6887): a mapping for IPv4, a pinhole in the firewall for IPv6. */
final class PcpClient implements MappingClient {
    static final int NONCE_BYTES = 12;

    private static final byte VERSION = 2;
    private static final byte ANNOUNCE = 0;
    private static final byte MAP = 1;
    private static final int RESPONSE = 0x80;
    private static final byte TCP = 6;
    private static final int HEADER_BYTES = 24;
    private static final int MAP_BYTES = 60;
    private static final int PROTOCOL_AT = 36;

    private static final int INTERNAL_PORT_AT = 40;
    private static final int EXTERNAL_PORT_AT = 42;
    private static final int EXTERNAL_ADDRESS_AT = 44;
    private static final Bytes MAPPED_IPV4 = Bytes.fromHex("00000000000000000000ffff");

    private final Gateway gateway;
    private final int port;
    private final Bytes nonce;
    private final Timing timing;
    private int externalPort;
    private Epoch epoch = Epoch.now(0);

    /** @param nonce proves to the router that a request comes from the owner of the mapping */
    PcpClient(Gateway gateway, int port, Bytes nonce, Timing timing) {
        this.gateway = gateway;
        this.port = port;
        this.nonce = nonce;
        this.timing = timing;
        this.externalPort = port;
    }

    @Override
    public Protocol protocol() {
        return Protocol.PCP;
    }

    @Override
    public MappingGrant map() throws IOException {
        ByteBuffer answer = ask(mapRequest(timing.lifetime(), externalPort));
        MappingGrant grant = grant(answer);
        externalPort = grant.external().port();
        epoch = epoch(answer);
        return grant;
    }

    @Override
    public boolean isIntact() throws IOException {
        Epoch earlier = epoch;
        epoch = epoch(ask(header(HEADER_BYTES, ANNOUNCE, Duration.ZERO).array()));
        return epoch.continues(earlier);
    }

    @Override
    public void unmap() throws IOException {
        ask(mapRequest(Duration.ZERO, 0));
    }

    private ByteBuffer ask(byte[] request) throws IOException {
        return gateway.ask(request, timing, datagram -> answer(request, datagram));
    }

    private ByteBuffer header(int size, byte opcode, Duration lifetime) {
        return ByteBuffer.allocate(size)
                .put(VERSION)
                .put(opcode)
                .putShort((short) 0)
                .putInt((int) lifetime.toSeconds())
                .put(wide(gateway.local().getAddress()));
    }

    /** The router takes another external port if the suggested one is in use (§11.3). */
    byte[] mapRequest(Duration lifetime, int suggestedPort) {
        byte[] anyAddress = new byte[gateway.local().getAddress().length];
        return header(MAP_BYTES, MAP, lifetime)
                .put(nonce.toArray())
                .put(PROTOCOL_AT, TCP)
                .putShort(INTERNAL_PORT_AT, (short) port)
                .putShort(EXTERNAL_PORT_AT, (short) suggestedPort)
                .put(EXTERNAL_ADDRESS_AT, wide(anyAddress))
                .array();
    }

    private static byte[] wide(byte[] address) {
        return address.length == Integer.BYTES
                ? MAPPED_IPV4.concat(Bytes.wrap(address)).toArray()
                : address;
    }

    /** The successful answer to this request; empty if the datagram is something else. */
    static Optional<ByteBuffer> answer(byte[] request, byte[] datagram) throws IOException {
        if (datagram.length >= Integer.BYTES && datagram[0] != VERSION) {
            throw new IOException("the router speaks version " + datagram[0] + ", not PCP");
        }
        if (datagram.length < HEADER_BYTES || datagram[1] != (byte) (RESPONSE | request[1])) {
            return Optional.empty();
        }
        boolean isComplete = datagram.length >= request.length;
        if (isComplete && request[1] == MAP && !isSameMapping(request, datagram)) {
            return Optional.empty();
        }
        int result = Byte.toUnsignedInt(datagram[3]);
        if (result != 0) {
            throw refusal(result);
        }
        return isComplete ? Optional.of(ByteBuffer.wrap(datagram)) : Optional.empty();
    }

    private static boolean isSameMapping(byte[] request, byte[] answer) {
        return Arrays.equals(request, HEADER_BYTES, PROTOCOL_AT + 1, answer, HEADER_BYTES, PROTOCOL_AT + 1)
                && Arrays.equals(
                        request, INTERNAL_PORT_AT, EXTERNAL_PORT_AT, answer, INTERNAL_PORT_AT, EXTERNAL_PORT_AT);
    }

    /** §7.4. */
    private static MappingRefusal refusal(int result) {
        return switch (result) {
            case 2 -> new MappingRefusal("its settings do not allow it");
            case 7 -> MappingRefusal.noExternalAddress();
            case 8, 10, 11 -> new MappingRefusal("it has no free port");
            case 12 -> new MappingRefusal("another router is between it and this machine");
            default -> new MappingRefusal("PCP error " + result);
        };
    }

    static MappingGrant grant(ByteBuffer answer) throws MappingRefusal {
        byte[] address = new byte[MAP_BYTES - EXTERNAL_ADDRESS_AT];
        answer.get(EXTERNAL_ADDRESS_AT, address);
        return MappingGrant.of(
                new IpAddress(Bytes.wrap(address)),
                Short.toUnsignedInt(answer.getShort(EXTERNAL_PORT_AT)),
                Duration.ofSeconds(Integer.toUnsignedLong(answer.getInt(4))));
    }

    private static Epoch epoch(ByteBuffer answer) {
        return Epoch.now(Integer.toUnsignedLong(answer.getInt(8)));
    }
}
