package org.kindling.api.tracker;

import org.kindling.protocol.identity.NetworkId;

/** The peers of a network that were removed from the directory. */
public record DroppedLeasesAnswer(NetworkId network, int droppedPeers, int droppedBarePeers) {}
