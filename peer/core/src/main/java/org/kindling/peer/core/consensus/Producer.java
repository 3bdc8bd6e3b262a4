package org.kindling.peer.core.consensus;

import java.util.Optional;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.protocol.ledger.Block;

/** Produces blocks according to the consensus of the network. */
public interface Producer {
    boolean isRunning();

    /** Starts production with the next {@link #wake}. */
    void start();

    /** Stops production. */
    void stop();

    /** Suspends production until {@link #resume}. Rationale: a block on top of an outdated head is useless. */
    void pause();

    /** Ends a {@link #pause}. */
    void resume();

    /** Time of the next {@link #wake}, Unix milliseconds; {@link Long#MAX_VALUE} if none is needed. */
    long nextDeadline();

    /**
     * Does the work that is due.
     *
     * @return the block, if one was produced
     */
    Optional<Block> wake(long nowMillis, Outbox outbox);
}
