package org.kindling.peer.shell.acme;

import java.time.Duration;
import org.kindling.protocol.Printable;

/** An order that brought no certificate. The message says why, for people. */
final class OrderFailed extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int CHARACTERS_MAX = 600;

    private final Reason reason;
    private final Duration retryAfter;

    enum Reason {
        UNREACHABLE,
        /** The authority's own certificate is not trusted. */
        UNTRUSTED,
        /** The authority did not find this peer under the name. */
        NOT_VALIDATED,
        REFUSED,
        /** The authority still works on the order, or the peer has ended meanwhile. */
        UNFINISHED,
        STORAGE
    }

    OrderFailed(Reason reason, String message) {
        this(reason, message, Duration.ZERO);
    }

    /** @param message may quote the authority */
    OrderFailed(Reason reason, String message, Duration retryAfter) {
        super(Printable.of(message, CHARACTERS_MAX));
        this.reason = reason;
        this.retryAfter = retryAfter;
    }

    Reason reason() {
        return reason;
    }

    /** The pause that the authority has demanded. */
    Duration retryAfter() {
        return retryAfter;
    }
}
