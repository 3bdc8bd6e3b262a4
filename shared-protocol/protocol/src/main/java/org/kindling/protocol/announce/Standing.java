package org.kindling.protocol.announce;

/** The listing status of a peer at a tracker. */
public enum Standing {
    /** Not listed. */
    ABSENT(0),
    /**
     * Listed but possibly never returned to others: its record has no endpoint, or the tracker returns fewer peers than
     * requested.
     */
    UNNAMED(1),
    /** Listed and returned to other peers. */
    NAMED(2);

    private final int code;

    Standing(int code) {
        this.code = code;
    }

    /** The number in the encoding, one decimal digit. */
    int code() {
        return code;
    }

    static Standing of(int code) {
        for (Standing standing : values()) {
            if (standing.code == code) {
                return standing;
            }
        }
        throw new IllegalArgumentException("unknown standing " + code);
    }
}
