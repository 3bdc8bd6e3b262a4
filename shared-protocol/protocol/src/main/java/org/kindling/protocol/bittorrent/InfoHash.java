package org.kindling.protocol.bittorrent;

import org.kindling.protocol.Bytes;
import org.kindling.protocol.Check;
import org.kindling.protocol.identity.NetworkId;

/**
 * The key of a swarm in a BitTorrent tracker: 20 bytes (BEP 3's {@code info_hash}; a SHA-1 there, any 20 bytes here).
 */
public record InfoHash(Bytes bytes) implements Comparable<InfoHash> {
    /** The length of every info-hash, in bytes. */
    public static final int SIZE = 20;

    public InfoHash {
        Check.argument(bytes.size() == SIZE, "an info-hash has %s bytes, not %s", SIZE, bytes.size());
    }

    /**
     * The swarm of a network: {@link NetworkId#swarm}.
     *
     * <p>Rationale: it is a prefix of the network id, so a tracker finds the network of a swarm among those it knows.
     * Creating a network for a given swarm takes 2^160 attempts, but any peer can announce an id with the same prefix.
     */
    public static InfoHash of(NetworkId network) {
        return new InfoHash(network.swarm());
    }

    @Override
    public int compareTo(InfoHash other) {
        return bytes.compareTo(other.bytes);
    }

    /** All 40 hexadecimal digits. */
    @Override
    public String toString() {
        return bytes.hex();
    }
}
