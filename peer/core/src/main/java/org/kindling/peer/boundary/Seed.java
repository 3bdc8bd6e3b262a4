package org.kindling.peer.boundary;

import java.util.Locale;
import org.kindling.protocol.Check;

/**
 * A source of peer addresses that needs no announce.
 *
 * @param name domain name of a DNS seed in lower case, with an optional {@code :port}; empty for the other kinds
 */
public record Seed(Kind kind, String name) implements Comparable<Seed> {
    private static final int NAME_CHARACTERS_MAX = 253 + 6;

    /** The local network: peers that answer a multicast query (RFC 6762, RFC 6763). */
    public static final Seed LAN = new Seed(Kind.LAN, "");

    /** The BitTorrent distributed hash table (BEP 5). */
    public static final Seed DHT = new Seed(Kind.DHT, "");

    /** Query protocol. */
    public enum Kind {
        /** Multicast DNS on the local link. */
        LAN("local-network"),
        /** DNS query for a domain. */
        DNS("dns-seed"),
        /** Iterative search among the nodes of a distributed hash table. */
        DHT("distributed-hash-table");

        private final String source;

        Kind(String source) {
            this.source = source;
        }

        /** The kind of such a source in {@link PeerView.Source}. */
        public String source() {
            return source;
        }
    }

    public Seed {
        Check.argument(
                switch (kind) {
                    case LAN, DHT -> name.isEmpty();
                    case DNS -> name.length() <= NAME_CHARACTERS_MAX && name.matches("[a-z0-9._-]+(:[0-9]{1,5})?");
                },
                "'%s' is not the name of a DNS seed",
                name);
    }

    /** A DNS seed; {@code :port} is the default port of addresses without one. */
    public static Seed dns(String name) {
        return new Seed(Kind.DNS, name.toLowerCase(Locale.ROOT));
    }

    @Override
    public int compareTo(Seed other) {
        return toString().compareTo(other.toString());
    }

    /** Name of this source in facts, views and the address book. */
    @Override
    public String toString() {
        return switch (kind) {
            case LAN -> "lan";
            case DNS -> "dns:" + name;
            case DHT -> "dht";
        };
    }
}
