package org.kindling.peer.core.dht;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.kindling.protocol.BoundedMap;
import org.kindling.protocol.Shuffle;
import org.kindling.protocol.bittorrent.DhtKey;
import org.kindling.protocol.identity.Endpoint;

/** Peers that have announced themselves to this node, by info-hash. */
final class StoredPeers {
    private static final int SWARMS_MAX = 1_000;
    private static final int PEERS_MAX = 200;
    private static final long LIFETIME_MILLIS = 30 * 60_000L;

    private final Map<DhtKey, BoundedMap<Endpoint, Long>> swarms = new BoundedMap<>(SWARMS_MAX);

    void add(DhtKey swarm, Endpoint peer, long nowMillis) {
        swarms.computeIfAbsent(swarm, added -> new BoundedMap<>(PEERS_MAX)).renew(peer, nowMillis);
    }

    /** Up to {@code most} random peers whose announce has not expired. */
    List<Endpoint> some(DhtKey swarm, int most, RandomGenerator random, long nowMillis) {
        BoundedMap<Endpoint, Long> stored = swarms.get(swarm);
        if (stored == null) {
            return List.of();
        }
        stored.values().removeIf(announced -> nowMillis - announced > LIFETIME_MILLIS);
        List<Endpoint> peers = new ArrayList<>(stored.keySet());
        Shuffle.inPlace(peers, random);
        return peers.subList(0, Math.min(most, peers.size()));
    }
}
