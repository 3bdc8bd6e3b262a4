package org.kindling.api.link;

/**
 * A capsule, with which a new peer joins the network. Without bootstrap peers and trackers it is of no use.
 *
 * @param doors number of bootstrap peers
 * @param trackers number of trackers
 */
public record CapsuleAnswer(String capsule, int doors, int trackers) {}
