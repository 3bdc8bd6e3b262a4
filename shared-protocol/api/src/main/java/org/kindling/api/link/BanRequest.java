package org.kindling.api.link;

/**
 * A ban of a node or a host.
 *
 * @param whom a node id, an IP address or a full host name
 */
public record BanRequest(String whom, long seconds, String reason) {}
