package org.kindling.tracker.directory.lease;

import org.kindling.protocol.Slug;

/** Every reason why the directory rejects an announced record. */
public enum AnnounceRejection {
    TOO_EARLY("this record was announced too recently; observe the interval"),
    STALE_SEQUENCE(
            "a record with the same key and a higher sequence number is listed: another machine may run a copy of this"
                    + " peer's data directory, or this clock was set back"),
    RECORD_OF_ANOTHER_NETWORK("the record is for another network than the announce"),
    NETWORK_NOT_SERVED("this network is not served here; ask a tracker or a peer of your own network"),
    SWARM_NOT_SERVED("this swarm is not served here"),
    RECORD_EXPIRED("the record has expired; sign a new one, and check the clock if it was new"),
    RECORD_TOO_LONG_LIVED("the record expires more than a day ahead; sign a shorter one, and check the clock"),
    TOO_MANY_OF_ONE_HOST("too many peers are listed from this address"),
    TOO_MANY_OF_ONE_NEIGHBOURHOOD("too many peers are listed from neighbouring addresses");

    private final String text;

    AnnounceRejection(String text) {
        this.text = text;
    }

    /** What is wrong and how to correct it, for operators. */
    public String text() {
        return text;
    }

    /** The name in the API and in metrics: lower case, words joined by hyphens. */
    public String slug() {
        return Slug.of(this);
    }
}
