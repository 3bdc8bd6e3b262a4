package org.kindling.tracker.directory.swarm;

import java.nio.ByteBuffer;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.tracker.directory.SeenHost;

/**
 * An IP address and a port in 18 bytes; IPv4 addresses are mapped (RFC 4291 §2.5.5.2).
 *
 * @param high the first eight bytes of the address
 * @param low the last eight bytes of the address
 */
record PackedAddress(long high, long low, int port) {
    private static final long MAPPED_IPV4 = 0xffffL;

    static PackedAddress of(IpAddress ip, int port) {
        Bytes bytes = ip.bytes();
        return ip.isIpv4()
                ? new PackedAddress(0, mapped(bytes.intAt(0)), port)
                : new PackedAddress(bytes.longAt(0), bytes.longAt(Long.BYTES), port);
    }

    static long mapped(int ipv4) {
        return MAPPED_IPV4 << Integer.SIZE | Integer.toUnsignedLong(ipv4);
    }

    IpAddress ip() {
        if (isIpv4()) {
            return new IpAddress(
                    Bytes.wrap(new byte[] {(byte) (low >> 24), (byte) (low >> 16), (byte) (low >> 8), (byte) low}));
        }
        return new IpAddress(Bytes.wrap(
                ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array()));
    }

    /** Appends the compact form (BEP 7, BEP 23). */
    void writeTo(ByteBuffer out) {
        if (isIpv4()) {
            out.putInt((int) low);
        } else {
            out.putLong(high).putLong(low);
        }
        out.putShort((short) port);
    }

    boolean isIpv4() {
        return high == 0 && low >>> 32 == MAPPED_IPV4;
    }

    /**
     * A key that is equal for addresses of one {@link SeenHost#host}. For public addresses IPv4 keys differ from
     * IPv6 keys.
     */
    long hostKey() {
        return isIpv4() ? low : high;
    }

    /** A key that is equal for addresses of one {@link SeenHost#neighbourhood}. */
    long subnetKey() {
        return isIpv4() ? low >>> 8 : high >>> 16;
    }
}
