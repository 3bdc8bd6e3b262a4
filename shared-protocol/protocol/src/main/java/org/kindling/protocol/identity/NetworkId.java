package org.kindling.protocol.identity;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Domain;
import org.kindling.protocol.crypto.Hash;

/** The hash of a network spec. Wire magic, tracker swarm and LAN service name are derived from it. */
public record NetworkId(Hash hash) implements Comparable<NetworkId> {
    private static final int SWARM_BYTES = 20;
    private static final byte[] LAN = "lan".getBytes(StandardCharsets.US_ASCII);

    /** The first four bytes, big-endian; every frame starts with them. */
    public int magic() {
        return ByteBuffer.wrap(hash.bytes().toArray()).getInt();
    }

    /** The network's key in a tracker, as long as a BitTorrent info-hash (BEP 3). */
    public Bytes swarm() {
        return hash.bytes().slice(0, SWARM_BYTES);
    }

    /** The service name on a local network, 64 hexadecimal digits; it does not reveal the network id. */
    public String lan() {
        return Hash.tagged(Domain.NETWORK_NAME, LAN, hash.toArray()).hex();
    }

    /** All 64 hexadecimal digits. */
    public String hex() {
        return hash.hex();
    }

    @Override
    public int compareTo(NetworkId other) {
        return hash.compareTo(other.hash);
    }

    @Override
    public String toString() {
        return hash.shortHex();
    }

    /** Rationale: the generated method is slow without the optimising compiler. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NetworkId that && hash.equals(that.hash);
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }
}
