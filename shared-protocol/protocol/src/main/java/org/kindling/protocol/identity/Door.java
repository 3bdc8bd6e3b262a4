package org.kindling.protocol.identity;

/** A bootstrap peer in a capsule. The peer at the endpoint must prove that it is this node. */
public record Door(NodeId node, Endpoint endpoint) {}
