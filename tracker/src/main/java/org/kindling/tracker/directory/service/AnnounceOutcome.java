package org.kindling.tracker.directory.service;

import java.util.function.Function;
import org.kindling.protocol.announce.AnnounceReply;
import org.kindling.tracker.directory.lease.AnnounceRejection;

/** The result of an announce. */
public sealed interface AnnounceOutcome {
    default <R> R fold(Function<Welcome, R> welcome, Function<Refused, R> refused) {
        return this instanceof Welcome answer ? welcome.apply(answer) : refused.apply((Refused) this);
    }

    /** The announce was processed: the peer is listed, must wait for a place, or was removed at its own request. */
    record Welcome(AnnounceReply reply) implements AnnounceOutcome {}

    /**
     * The announce changed nothing.
     *
     * @param retryAfterMillis the earliest useful time for another attempt
     */
    record Refused(AnnounceRejection reason, long retryAfterMillis) implements AnnounceOutcome {}
}
