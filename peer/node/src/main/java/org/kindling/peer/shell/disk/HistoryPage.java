package org.kindling.peer.shell.disk;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.ledger.Height;

/**
 * A part of the history of an address, newest first.
 *
 * @param indexedTo the height up to which the history is complete
 * @param next the next page has the lines before this position; empty on the last page
 */
public record HistoryPage(Height indexedTo, List<HistoryLine> lines, Optional<ChainPosition> next) {
    public HistoryPage {
        lines = List.copyOf(lines);
    }
}
