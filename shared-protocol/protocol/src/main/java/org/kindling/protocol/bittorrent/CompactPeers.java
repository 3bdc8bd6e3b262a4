package org.kindling.protocol.bittorrent;

import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.IpAddress;

/**
 * A list of peers in compact form: consecutive addresses and ports, big-endian, 6 bytes each for IPv4 (BEP 23) or 18
 * for IPv6 (BEP 7).
 *
 * <p>In an IPv6 list, IPv4 addresses are written in mapped form (RFC 4291 §2.5.5.2) and read as IPv4. Entries with port
 * 0 are skipped: opentracker lists peers that announced no port, and they cannot be dialled.
 *
 * <p>Immutable, without peer ids. Rationale: a tracker answers a hundred thousand announces per second with fifty peers
 * each, and copies these bytes without decoding them.
 */
public final class CompactPeers extends AbstractList<SwarmPeer> implements RandomAccess {
    private static final Bytes MAPPED_IPV4 = Bytes.fromHex("00000000000000000000ffff");

    private final Bytes bytes;
    private final AddressFamily family;

    /**
     * A list over encoded peers.
     *
     * @param bytes peers in compact form, none with port 0
     */
    public CompactPeers(Bytes bytes, AddressFamily family) {
        Check.argument(
                bytes.size() % family.peerBytes() == 0,
                "%s bytes are no whole number of %s peers",
                bytes.size(),
                family);
        this.bytes = bytes;
        this.family = family;
    }

    /** An immutable copy; a compact list is returned as it is. */
    public static List<SwarmPeer> copyOf(List<SwarmPeer> peers) {
        return peers instanceof CompactPeers ? peers : List.copyOf(peers);
    }

    @Override
    public SwarmPeer get(int index) {
        Objects.checkIndex(index, size());
        int start = index * family.peerBytes();
        int port = start + family.addressBytes();
        return new SwarmPeer(
                new IpAddress(bytes.slice(start, port)),
                Byte.toUnsignedInt(bytes.at(port)) << Byte.SIZE | Byte.toUnsignedInt(bytes.at(port + 1)));
    }

    @Override
    public int size() {
        return bytes.size() / family.peerBytes();
    }

    static void write(List<SwarmPeer> peers, AddressFamily family, ByteBuffer out) {
        if (peers instanceof CompactPeers compact && compact.family == family) {
            compact.bytes.writeTo(out);
            return;
        }
        for (SwarmPeer peer : peers) {
            boolean isMapped = peer.address().isIpv4() && family == AddressFamily.IPV6;
            int length = peer.address().bytes().size() + (isMapped ? MAPPED_IPV4.size() : 0);
            Check.argument(length == family.addressBytes(), "%s is not an %s address", peer.address(), family);
            if (isMapped) {
                MAPPED_IPV4.writeTo(out);
            }
            peer.address().bytes().writeTo(out);
            out.putShort((short) peer.port());
        }
    }

    static Bytes write(List<SwarmPeer> peers, AddressFamily family) {
        byte[] out = new byte[family.peerBytes() * peers.size()];
        write(peers, family, ByteBuffer.wrap(out));
        return Bytes.wrap(out);
    }

    /**
     * Decodes the remaining bytes of the buffer, at most {@link SwarmReply#PEERS_MAX} peers. Bytes after the last whole
     * peer are ignored, as by BitTorrent clients.
     */
    static List<SwarmPeer> read(ByteBuffer in, AddressFamily family) {
        List<SwarmPeer> peers = new ArrayList<>();
        while (in.remaining() >= family.peerBytes() && peers.size() < SwarmReply.PEERS_MAX) {
            byte[] address = new byte[family.addressBytes()];
            in.get(address);
            int port = Short.toUnsignedInt(in.getShort());
            if (SwarmPeer.isPort(port)) {
                peers.add(new SwarmPeer(new IpAddress(Bytes.wrap(address)), port));
            }
        }
        return peers;
    }
}
