package org.kindling.peer.shell.disk;

import java.time.Instant;
import java.util.Optional;

/**
 * Selects lines of a history.
 *
 * @param kind empty for all kinds
 * @param since the earliest block time, included
 * @param until the latest block time, included
 */
public record HistoryFilter(Optional<HistoryLine.Kind> kind, Instant since, Instant until) {
    /** Selects every line. */
    public static final HistoryFilter ALL = new HistoryFilter(Optional.empty(), Instant.MIN, Instant.MAX);

    public boolean selects(HistoryLine line) {
        return kind.map(line.kind()::equals).orElse(true)
                && !line.time().isBefore(since)
                && !line.time().isAfter(until);
    }
}
