package org.kindling.peer.shell.portmap;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.nat.PortMapping.Protocol;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;

/** The NAT Port Mapping Protocol (RFC 6886), the predecessor of PCP. */
final class NatPmpClient implements MappingClient {
    private static final byte VERSION = 0;
    private static final byte ADDRESS = 0;
    private static final byte MAP_TCP = 2;
    private static final int RESPONSE = 0x80;
    private static final int MAP_REQUEST_BYTES = 12;
    private static final int ADDRESS_ANSWER_BYTES = 12;
    private static final int MAP_ANSWER_BYTES = 16;
    private static final int BODY_AT = 8;

    private final Gateway gateway;
    private final int port;
    private final Timing timing;
    private int externalPort;
    private @Nullable IpAddress externalAddress;
    private Epoch epoch = Epoch.now(0);

    NatPmpClient(Gateway gateway, int port, Timing timing) {
        this.gateway = gateway;
        this.port = port;
        this.timing = timing;
        this.externalPort = port;
    }

    @Override
    public Protocol protocol() {
        return Protocol.NAT_PMP;
    }

    @Override
    public MappingGrant map() throws IOException {
        IpAddress address = askAddress();
        if (address.isUnspecified()) {
            throw MappingRefusal.noExternalAddress();
        }
        MappingGrant grant = grant(address, ask(mapRequest(port, externalPort, timing.lifetime())));
        externalAddress = address;
        externalPort = grant.external().port();
        return grant;
    }

    @Override
    public boolean isIntact() throws IOException {
        Epoch earlier = epoch;
        return askAddress().equals(externalAddress) && epoch.continues(earlier);
    }

    @Override
    public void unmap() throws IOException {
        ask(mapRequest(port, 0, Duration.ZERO));
    }

    private IpAddress askAddress() throws IOException {
        ByteBuffer answer = ask(new byte[] {VERSION, ADDRESS});
        epoch = Epoch.now(Integer.toUnsignedLong(answer.getInt(4)));
        byte[] address = new byte[Integer.BYTES];
        answer.get(BODY_AT, address);
        return new IpAddress(Bytes.wrap(address));
    }

    private ByteBuffer ask(byte[] request) throws IOException {
        return gateway.ask(request, timing, datagram -> answer(request, datagram));
    }

    /** The router takes another external port if the suggested one is in use (§3.3). */
    static byte[] mapRequest(int port, int suggestedPort, Duration lifetime) {
        return ByteBuffer.allocate(MAP_REQUEST_BYTES)
                .put(VERSION)
                .put(MAP_TCP)
                .putShort((short) 0)
                .putShort((short) port)
                .putShort((short) suggestedPort)
                .putInt((int) lifetime.toSeconds())
                .array();
    }

    /** The successful answer to this request; empty if the datagram is something else. */
    static Optional<ByteBuffer> answer(byte[] request, byte[] datagram) throws IOException {
        if (datagram.length < Integer.BYTES) {
            return Optional.empty();
        }
        if (datagram[0] != VERSION) {
            throw new IOException("the router speaks version " + datagram[0] + ", not NAT-PMP");
        }
        if (datagram[1] != (byte) (RESPONSE | request[1])) {
            return Optional.empty();
        }
        ByteBuffer answer = ByteBuffer.wrap(datagram);
        int result = Short.toUnsignedInt(answer.getShort(2));
        if (result != 0) {
            throw refusal(result);
        }
        boolean isAnswer = request[1] == ADDRESS
                ? datagram.length >= ADDRESS_ANSWER_BYTES
                : datagram.length >= MAP_ANSWER_BYTES
                        && answer.getShort(BODY_AT) == ByteBuffer.wrap(request).getShort(4);
        return isAnswer ? Optional.of(answer) : Optional.empty();
    }

    /** §3.5. */
    private static MappingRefusal refusal(int result) {
        return switch (result) {
            case 2 -> new MappingRefusal("its settings do not allow it");
            case 3 -> MappingRefusal.noExternalAddress();
            case 4 -> new MappingRefusal("it has no free port");
            default -> new MappingRefusal("NAT-PMP error " + result);
        };
    }

    static MappingGrant grant(IpAddress address, ByteBuffer answer) throws MappingRefusal {
        return MappingGrant.of(
                address,
                Short.toUnsignedInt(answer.getShort(BODY_AT + Short.BYTES)),
                Duration.ofSeconds(Integer.toUnsignedLong(answer.getInt(BODY_AT + Integer.BYTES))));
    }
}
