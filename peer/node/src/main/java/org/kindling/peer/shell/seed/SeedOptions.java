package org.kindling.peer.shell.seed;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.kindling.peer.boundary.Seed;
import org.kindling.protocol.identity.Endpoint;

/**
 * Sources of peer addresses besides trackers.
 *
 * @param seeds in order of trust
 * @param dnsServer a host and a port; if empty, the DNS servers configured on this machine
 * @param dhtNodes known nodes of the distributed hash table, for {@link Seed#DHT}
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record SeedOptions(List<Seed> seeds, Optional<Endpoint> dnsServer, List<Endpoint> dhtNodes) {
    public static final SeedOptions NONE = new SeedOptions(List.of(), Optional.empty());

    public SeedOptions {
        seeds = List.copyOf(seeds);
        dhtNodes = List.copyOf(dhtNodes);
    }

    /** Without nodes of a hash table. */
    public SeedOptions(List<Seed> seeds, Optional<Endpoint> dnsServer) {
        this(seeds, dnsServer, List.of());
    }

    /** These seeds, with the DNS servers of this machine. */
    public static SeedOptions of(Seed... seeds) {
        return new SeedOptions(List.of(seeds), Optional.empty());
    }

    /** The same seeds, with another DNS server. */
    public SeedOptions through(Endpoint server) {
        return new SeedOptions(seeds, Optional.of(server), dhtNodes);
    }

    /** The same, with more nodes of the hash table. */
    public SeedOptions withDhtNodes(List<Endpoint> nodes) {
        return new SeedOptions(
                seeds,
                dnsServer,
                Stream.concat(dhtNodes.stream(), nodes.stream()).distinct().toList());
    }
}
