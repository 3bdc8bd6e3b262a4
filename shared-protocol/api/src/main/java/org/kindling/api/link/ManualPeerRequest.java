package org.kindling.api.link;

/**
 * A peer that is dialled now, and again whenever its link ends.
 *
 * @param endpoint {@code host:port}
 */
public record ManualPeerRequest(String endpoint) {}
