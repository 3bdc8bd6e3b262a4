package org.kindling.cli.tracker;

import io.vertx.core.Future;
import java.util.Optional;
import org.kindling.http.Monitored;
import org.kindling.tracker.Tracker;

/** The metrics and probes of a tracker. It is ready while it answers, also without its replicas. */
record MonitoredTracker(Tracker tracker) implements Monitored {
    @Override
    public Future<String> metrics() {
        return tracker.metrics();
    }

    @Override
    public Future<?> live() {
        return tracker.stats();
    }

    @Override
    public Future<Optional<String>> unready() {
        return live().map(Optional.<String>empty());
    }
}
