package org.kindling.http;

import io.vertx.core.Future;
import java.util.Optional;

/** A service that a {@link MetricsListener} reports on. Thread-safe. */
public interface Monitored {
    /** In the text format of Prometheus. */
    Future<String> metrics();

    /** Completes if the event loop of the service runs. */
    Future<?> live();

    /** Why the service is not ready, as a slug from a fixed list; empty if it is ready. */
    Future<Optional<String>> unready();
}
