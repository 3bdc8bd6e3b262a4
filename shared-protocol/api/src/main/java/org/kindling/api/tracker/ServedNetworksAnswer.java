package org.kindling.api.tracker;

import java.util.List;
import org.kindling.protocol.identity.NetworkId;

/**
 * The networks on the whitelist, then those with the latest announces.
 *
 * @param listed networks on the whitelist
 * @param present networks in the directory
 */
public record ServedNetworksAnswer(TrackerMode mode, int listed, int present, List<Network> networks) {
    /** One network. */
    public record Network(
            NetworkId network, boolean isListed, int peers, int vettedPeers, int barePeers, long announces) {}
}
