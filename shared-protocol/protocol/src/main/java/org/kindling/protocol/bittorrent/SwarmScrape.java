package org.kindling.protocol.bittorrent;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Check;

/**
 * A request for the sizes of swarms (BEP 48, BEP 15).
 *
 * <p>At least one swarm is required. Rationale: in BEP 48 a request without any returns all swarms, which turns a few
 * bytes into megabytes and reveals what the tracker serves.
 *
 * @param infoHashes 1 to {@link #SWARMS_MAX}
 */
public record SwarmScrape(List<InfoHash> infoHashes) {
    /** The maximum number in a BEP 15 datagram. */
    public static final int SWARMS_MAX = 74;

    private static final String ANNOUNCE = "announce";

    public SwarmScrape {
        infoHashes = List.copyOf(infoHashes);
        Check.argument(
                !infoHashes.isEmpty() && infoHashes.size() <= SWARMS_MAX,
                "asked about %s swarms, not 1..%s",
                infoHashes.size(),
                SWARMS_MAX);
    }

    /**
     * The scrape URL for an announce URL (BEP 48): {@code announce} directly after the last slash is replaced by {@code
     * scrape}. Empty for other URLs, whose trackers do not support scraping.
     */
    public static Optional<String> url(String announceUrl) {
        int part = announceUrl.lastIndexOf('/') + 1;
        if (part == 0 || !announceUrl.startsWith(ANNOUNCE, part)) {
            return Optional.empty();
        }
        return Optional.of(announceUrl.substring(0, part) + "scrape" + announceUrl.substring(part + ANNOUNCE.length()));
    }
}
