package org.kindling.protocol.bittorrent;

import java.util.Arrays;
import java.util.Locale;

/** The reason for an announce: the {@code event} of BEP 3 (a word) and BEP 15 (a number). */
public enum SwarmEvent {
    /** The announce interval has passed; omitted in a query. */
    REGULAR(0),
    /** The download is complete. */
    COMPLETED(1),
    /** The peer has started. */
    STARTED(2),
    /** The peer is shutting down. */
    STOPPED(3),
    /** The peer needs no more data although its download is incomplete (BEP 21). */
    PAUSED(4);

    private final int code;

    SwarmEvent(int code) {
        this.code = code;
    }

    /** The number in a datagram. */
    public int code() {
        return code;
    }

    /** The word in a query; empty for a regular announce. */
    public String word() {
        return this == REGULAR ? "" : name().toLowerCase(Locale.ROOT);
    }

    /** The event with this number. Unknown events count as regular, since the peer is present in any case. */
    static SwarmEvent of(int code) {
        return Arrays.stream(values())
                .filter(event -> event.code == code)
                .findFirst()
                .orElse(REGULAR);
    }

    /** The event with this word; unknown ones count as regular. */
    static SwarmEvent of(String word) {
        return Arrays.stream(values())
                .filter(event -> event.word().equals(word))
                .findFirst()
                .orElse(REGULAR);
    }
}
