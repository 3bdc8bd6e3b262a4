package org.kindling.api.tracker;

import java.util.List;

/** The totals of a tracker's directory, and the networks with the latest announces. */
public record RecentNetworksAnswer(int networks, int peers, int vettedPeers, List<Network> recent) {
    /**
     * One network.
     *
     * @param network the beginning of its id
     */
    public record Network(String network, int peers, int vettedPeers) {}
}
