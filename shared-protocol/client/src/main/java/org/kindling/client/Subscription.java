package org.kindling.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.kindling.api.event.PeerEvent;
import org.kindling.client.http.EventReader;
import org.kindling.protocol.internal.Wait;

/**
 * Passes the events of a peer to a listener, on a daemon thread, and connects again until it is closed.
 *
 * <p>An exception of the listener goes to the thread's handler of uncaught exceptions, and ends nothing.
 */
public final class Subscription implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    private final PeerClient peer;
    private final List<String> names;
    private final EventListener listener;
    private volatile boolean isClosed;

    private Subscription(PeerClient peer, List<String> names, EventListener listener) {
        this.peer = peer;
        this.names = List.copyOf(names);
        this.listener = listener;
    }

    static Subscription open(PeerClient peer, List<String> names, EventListener listener) throws IOException {
        Subscription subscription = new Subscription(peer, names, listener);
        EventReader<PeerEvent> first = peer.events(names);
        Thread thread = new Thread(() -> subscription.run(first), "kindling-events");
        thread.setDaemon(true);
        thread.start();
        return subscription;
    }

    private void run(EventReader<PeerEvent> first) {
        for (Optional<EventReader<PeerEvent>> next = Optional.of(first); next.isPresent(); next = reconnect()) {
            try (EventReader<PeerEvent> events = next.get()) {
                while (!isClosed) {
                    PeerClient.poll(events, names).ifPresent(event -> tell(() -> listener.onEvent(event)));
                }
            } catch (IOException e) {
                tell(() -> listener.onDisconnected(e));
            }
        }
    }

    /** Empty once the subscription is closed. */
    private Optional<EventReader<PeerEvent>> reconnect() {
        Wait backoff = Wait.endless(FIRST_PAUSE, PAUSE_MAX);
        while (!isClosed && !Thread.currentThread().isInterrupted()) {
            try {
                backoff.pause();
                EventReader<PeerEvent> events = peer.events(names);
                tell(listener::onReconnected);
                return Optional.of(events);
            } catch (IOException e) {
                tell(() -> listener.onDisconnected(e));
            }
        }
        return Optional.empty();
    }

    private void tell(Runnable call) {
        try {
            if (!isClosed) {
                call.run();
            }
        } catch (RuntimeException e) {
            Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
        }
    }

    /**
     * Returns at once, on any thread; a call of the listener that has begun still ends. The connection closes with the
     * peer's next event or sign of life, within ten seconds.
     */
    @Override
    public void close() {
        isClosed = true;
    }
}
