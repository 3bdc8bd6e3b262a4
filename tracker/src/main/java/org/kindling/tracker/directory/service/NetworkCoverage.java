package org.kindling.tracker.directory.service;

import org.kindling.protocol.identity.NetworkId;

/**
 * The number of peers of one network. For the operator only, because a full network id is all that is needed to
 * announce in a network.
 *
 * @param peers leases
 * @param vettedPeers peers among them that were reached at the address they announced
 * @param barePeers address-only peers of the same swarm
 * @param announces announces with a record that were answered with peers, since the network was last empty
 */
public record NetworkCoverage(NetworkId network, int peers, int vettedPeers, int barePeers, long announces) {}
