package org.kindling.client.file;

import java.io.IOException;
import java.util.List;

/** Work on files has stopped; the message says why, and what to do. */
public final class FileException extends IOException {

    private static final long serialVersionUID = 1L;

    /** Why it has stopped. */
    public enum Reason {
        /** The peer is of a release without files. */
        PEER_TOO_OLD,
        /** The peer would not store the files; nothing was sent. */
        NO_ROOM,
        /** The free bytes of today do not suffice for all records; a repetition continues. */
        FREE_BYTES_USED_UP,
        /** A local file cannot be added: its name, its kind or its size. */
        UNSUITABLE,
        /** The bytes are not those that the ledger lists. */
        WRONG_CONTENT,
        /** The ledger does not list the file, or it is erased. */
        UNLISTED,
        /** The account may not change the file in this way; nothing was sent, or its record had no effect. */
        NOT_PERMITTED,
        /** The target has other content, is a link, or is being written by another program. */
        TARGET_TAKEN,
        /** Another program writes the target, or a link is in the way. */
        TARGET_BLOCKED,
        /** The time is over, and too few peers have passed an audit. */
        TOO_FEW_COPIES
    }

    private final Reason reason;
    private final transient List<String> leftOut;

    FileException(Reason reason, String message) {
        this(reason, message, List.of());
    }

    FileException(Reason reason, String message, List<String> leftOut) {
        super(message);
        this.reason = reason;
        this.leftOut = leftOut;
    }

    /** With {@link Reason#FREE_BYTES_USED_UP}: the names of the files that are still to do. */
    public List<String> leftOut() {
        return leftOut;
    }

    public Reason reason() {
        return reason;
    }
}
