package org.kindling.api.tracker;

import java.util.List;

/**
 * The recent announces of a tracker.
 *
 * @param version of the tracker; empty if it is unknown
 * @param stepSeconds the time that each count covers
 * @param signedAnnounces counts, oldest first
 * @param swarmAnnounces the same for BitTorrent clients
 */
public record AnnouncesAnswer(
        String version,
        int stepSeconds,
        List<Integer> signedAnnounces,
        List<Integer> swarmAnnounces,
        List<Client> clients) {
    /** One version of a program that announces. */
    public record Client(String program, String version, long announces) {}
}
