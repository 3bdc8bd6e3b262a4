package org.kindling.tracker.directory.swarm;

import java.util.List;
import java.util.function.Function;
import org.kindling.protocol.bittorrent.CompactPeers;
import org.kindling.protocol.bittorrent.SwarmCounts;
import org.kindling.protocol.bittorrent.SwarmPeer;
import org.kindling.tracker.directory.lease.AnnounceRejection;

/** The result of an announce by a BitTorrent client. */
public sealed interface SwarmAnswer {
    default <R> R fold(Function<Introduction, R> introduction, Function<Refused, R> refused) {
        return this instanceof Introduction answer ? introduction.apply(answer) : refused.apply((Refused) this);
    }

    /**
     * The peer is listed, or was removed at its own request.
     *
     * @param peers in random order, with peer ids if requested
     */
    record Introduction(int intervalSeconds, int minIntervalSeconds, SwarmCounts counts, List<SwarmPeer> peers)
            implements SwarmAnswer {
        public Introduction {
            peers = CompactPeers.copyOf(peers);
        }
    }

    /** The announce changed nothing. */
    record Refused(AnnounceRejection reason) implements SwarmAnswer {}
}
