package org.kindling.peer.lab.search;

import java.util.List;
import java.util.Map;

/**
 * The result of one history.
 *
 * @param broken the first failure of each property
 * @param log events, commands and remedies with their virtual times
 * @param steps of all peers together
 * @param counts how often each fault, remedy and check occurred
 */
public record HistoryReport(
        ClubHistory history, Map<ClubProperty, String> broken, List<String> log, long steps, Map<String, Long> counts) {

    public boolean isOk() {
        return broken.isEmpty();
    }
}
