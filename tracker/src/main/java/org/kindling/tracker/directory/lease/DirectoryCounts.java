package org.kindling.tracker.directory.lease;

import java.util.List;

/**
 * Totals of a directory, without any identity or address.
 *
 * @param networks networks with at least one peer
 * @param peers leases in all networks
 * @param vettedPeers peers among them that were reached at the address they announced
 * @param swarms swarms with at least one address-only peer
 * @param barePeers address-only peers in all swarms
 * @param recent the most recently announced networks, at most as many as requested
 */
public record DirectoryCounts(
        int networks, int peers, int vettedPeers, int swarms, int barePeers, List<Network> recent) {
    public DirectoryCounts {
        recent = List.copyOf(recent);
    }

    /** A copy with the totals of address-only peers. */
    public DirectoryCounts withBare(int inSwarms, int bare) {
        return new DirectoryCounts(networks, peers, vettedPeers, inSwarms, bare, recent);
    }

    /**
     * The totals of one network.
     *
     * @param network the first eight hexadecimal digits of its id. Rationale: sufficient for an operator to recognise
     *     it, not sufficient to announce in it
     */
    public record Network(String network, int peers, int vettedPeers) {}
}
