package org.kindling.client;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.HistoryAnswer.Kind;
import org.kindling.protocol.Check;

/**
 * Selects one page of the history of an address.
 *
 * @param since of the blocks, included
 * @param until of the blocks, included
 * @param count lines on a page, at most {@link #COUNT_MAX}
 * @param before the position at which the page starts; empty for the newest line
 */
public record HistoryQuery(
        Optional<Kind> kind, Optional<Instant> since, Optional<Instant> until, int count, Optional<String> before) {
    public static final int COUNT_MAX = 100;

    /** The newest page of all lines. */
    public static final HistoryQuery ALL =
            new HistoryQuery(Optional.empty(), Optional.empty(), Optional.empty(), COUNT_MAX, Optional.empty());

    public HistoryQuery {
        Check.argument(count >= 1 && count <= COUNT_MAX, "a page has 1 to %s lines, not %s", COUNT_MAX, count);
    }

    public HistoryQuery withKind(Kind only) {
        return new HistoryQuery(Optional.of(only), since, until, count, before);
    }

    public HistoryQuery withSince(Instant first) {
        return new HistoryQuery(kind, Optional.of(first), until, count, before);
    }

    public HistoryQuery withUntil(Instant last) {
        return new HistoryQuery(kind, since, Optional.of(last), count, before);
    }

    public HistoryQuery withCount(int lines) {
        return new HistoryQuery(kind, since, until, lines, before);
    }

    /** @param position {@link HistoryAnswer#next} of the page before */
    public HistoryQuery withBefore(String position) {
        return new HistoryQuery(kind, since, until, count, Optional.of(position));
    }
}
