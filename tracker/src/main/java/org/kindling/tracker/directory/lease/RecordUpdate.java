package org.kindling.tracker.directory.lease;

import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.directory.SeenHost;

/**
 * An update about a peer with a signed record, exchanged between directories.
 *
 * @param record has a valid signature, which is not checked again
 * @param seen the source address of the announce
 * @param atMillis Unix time of the event
 */
public record RecordUpdate(PeerRecord record, SeenHost seen, Presence presence, long atMillis) {
    /** The state of the peer. */
    public enum Presence {
        /** Listed. */
        LISTED,
        /** Listed, and reached by a dial-back. */
        VETTED,
        /** Removed at its own request. */
        LEFT
    }

    /** A copy with the time shifted. */
    public RecordUpdate later(long millis) {
        return new RecordUpdate(record, seen, presence, atMillis + millis);
    }
}
