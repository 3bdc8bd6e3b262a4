package org.kindling.client;

import java.io.IOException;
import org.kindling.api.event.PeerEvent;

/** Receives the events of a {@link Subscription}, in their order, on its thread. */
@FunctionalInterface
public interface EventListener {
    /** Must return soon: a peer disconnects a slow reader. */
    void onEvent(PeerEvent event);

    /** The connection has ended, or an attempt to restore it has failed. The subscription keeps trying. */
    default void onDisconnected(IOException cause) {}

    /** The connection is back. The events in between are lost, so read again the state that they concern. */
    default void onReconnected() {}
}
