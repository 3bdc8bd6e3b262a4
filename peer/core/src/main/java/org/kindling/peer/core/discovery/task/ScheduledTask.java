package org.kindling.peer.core.discovery.task;

import org.kindling.peer.boundary.step.Outbox;

/**
 * A part of discovery that acts at a deadline. {@link Discovery} holds all parts in one list and wakes them in its
 * order.
 */
public interface ScheduledTask {
    /** Does what is due at this moment; nothing if the deadline has not passed. */
    void wake(long nowMillis, DiscoveryContext context, Outbox out);

    /**
     * The next deadline as of the latest {@link #wake}, if nothing else happens; {@link Long#MAX_VALUE} if there is
     * none.
     */
    long nextDeadlineMillis();
}
