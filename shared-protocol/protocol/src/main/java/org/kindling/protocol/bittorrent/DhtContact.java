package org.kindling.protocol.bittorrent;

import org.kindling.protocol.identity.Endpoint;

/** A node of the distributed hash table and the UDP endpoint at which it is said to answer. */
public record DhtContact(DhtKey id, Endpoint endpoint) {}
