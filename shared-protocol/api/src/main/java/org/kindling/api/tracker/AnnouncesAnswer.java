package org.kindling.api.tracker;

import java.util.List;
import java.util.Optional;

/**
 * The recent announces of a tracker.
 *
 * @param version of the tracker; empty if it is unknown
 * @param stepSeconds the time that each count covers
 * @param signedAnnounces counts, oldest first
 * @param swarmAnnounces the same for BitTorrent clients
 * @param peerVersions of the peers that have announced here in the last five minutes; absent from earlier trackers
 */
public record AnnouncesAnswer(
        String version,
        int stepSeconds,
        List<Integer> signedAnnounces,
        List<Integer> swarmAnnounces,
        List<Client> clients,
        Optional<List<PeerVersion>> peerVersions) {
    /** Without the versions of peers. */
    public AnnouncesAnswer(
            String version,
            int stepSeconds,
            List<Integer> signedAnnounces,
            List<Integer> swarmAnnounces,
            List<Client> clients) {
        this(version, stepSeconds, signedAnnounces, swarmAnnounces, clients, Optional.empty());
    }

    /**
     * How many peers run one version.
     *
     * @param version empty for those that state none, as earlier releases
     */
    public record PeerVersion(String version, int peers) {}

    /** One version of a program that announces. */
    public record Client(String program, String version, long announces) {}
}
