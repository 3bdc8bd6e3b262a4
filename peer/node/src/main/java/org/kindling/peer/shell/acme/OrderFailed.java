package org.kindling.peer.shell.acme;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.Printable;

/** An order that brought no certificate. The message says why, for people. */
final class OrderFailed extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int CHARACTERS_MAX = 600;

    private final Reason reason;
    private final @Nullable Instant retryAt;

    enum Reason {
        UNREACHABLE,
        /** The authority's own certificate is not trusted. */
        UNTRUSTED,
        /** The authority did not find this peer under the name. */
        NOT_VALIDATED,
        REFUSED,
        STORAGE
    }

    OrderFailed(Reason reason, String message) {
        this(reason, message, null);
    }

    /** @param message may quote the authority */
    OrderFailed(Reason reason, String message, @Nullable Instant retryAt) {
        super(Printable.of(message, CHARACTERS_MAX));
        this.reason = reason;
        this.retryAt = retryAt;
    }

    Reason reason() {
        return reason;
    }

    /** The time that the authority has named for the next order. */
    Optional<Instant> retryAt() {
        return Optional.ofNullable(retryAt);
    }
}
