package org.kindling.peer.core.discovery.task;

import java.util.List;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.step.Outbox;

/**
 * A way of finding peers: trackers, seeds, peer exchange, the ledger, the address book, a capsule.
 *
 * <p>A new source is one class that implements this interface and one line in the list of {@link Discovery}. A source
 * that queries other machines overrides {@link #wake}, one that reads local data overrides {@link #offer}.
 */
public interface PeerSource extends ScheduledTask {
    /** Adds peers from local data to the address book, before the same step chooses the contacts to dial. */
    default void offer(long nowMillis, DiscoveryContext context) {}

    @Override
    default void wake(long nowMillis, DiscoveryContext context, Outbox out) {}

    @Override
    default long nextDeadlineMillis() {
        return Long.MAX_VALUE;
    }

    /** The state of this source, with one entry per queried machine. */
    List<PeerView.Source> status();
}
