package org.kindling.protocol.bittorrent;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.kindling.protocol.Check;

/**
 * A BitTorrent tracker's reply to a scrape over HTTP (BEP 48), with the requested swarms that it knows.
 *
 * @param counts at most {@link SwarmScrape#SWARMS_MAX}
 * @param minIntervalSeconds the requested minimum time between scrapes ({@code flags}, {@code min_request_interval}); 0
 *     if absent
 */
public record ScrapeReply(SortedMap<InfoHash, SwarmCounts> counts, int minIntervalSeconds) {
    public ScrapeReply {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
        Check.argument(
                counts.size() <= SwarmScrape.SWARMS_MAX,
                "%s swarms, at most %s",
                counts.size(),
                SwarmScrape.SWARMS_MAX);
        Check.argument(
                minIntervalSeconds >= 0 && minIntervalSeconds <= SwarmReply.INTERVAL_SECONDS_MAX,
                "minimum interval %s s is outside a day",
                minIntervalSeconds);
    }
}
