package org.kindling.tracker.cluster;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.kindling.protocol.InvariantBroken;

/** The metrics of a cluster member. */
final class ClusterMeters {
    private final MeterRegistry registry;
    private final Counter published;
    private final Counter dropped;
    private final Counter applied;
    private final Counter lostNotices;
    private final Map<Refused, Counter> refused = new EnumMap<>(Refused.class);
    private final AtomicInteger members = new AtomicInteger(1);
    private final AtomicInteger expected = new AtomicInteger(1);
    private final AtomicInteger batches = new AtomicInteger();

    /** Why a batch, a record or a notice from the cluster is ignored. */
    enum Refused {
        /** The writer does not know the secret, or the batch was moved to another key. */
        UNSEALED,
        /** The batch is sealed but cannot be decoded. */
        UNREADABLE,
        /** The signature of the record is invalid. */
        FORGED
    }

    ClusterMeters(MeterRegistry registry) {
        this.registry = registry;
        this.published = counter("sightings.told", "Updates published to the other trackers");
        this.dropped = counter("sightings.untold", "Updates dropped because too many were waiting");
        this.applied = counter("sightings.learned", "Updates of other trackers that changed the directory");
        this.lostNotices =
                counter("notices.lost", "Offers and other notices that could not be sent to the other trackers");
        for (Refused reason : Refused.values()) {
            refused.put(
                    reason,
                    Counter.builder("kindling.tracker.cluster.refused")
                            .description("Ignored batches, records and notices of other trackers")
                            .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        gauge("members", "Trackers that share the directory, including this one", members::get);
        gauge(
                "missing.members",
                "Trackers that the list of members names and that are not in the cluster",
                () -> Math.max(0, expected.get() - members.get()));
        gauge("batches", "Batches kept for trackers that join", batches::get);
    }

    void published(int updates) {
        published.increment(updates);
    }

    void dropped(long updates) {
        dropped.increment((double) updates);
    }

    void applied(int updates) {
        applied.increment(updates);
    }

    void noticeLost() {
        lostNotices.increment();
    }

    void refused(Refused reason) {
        Counter counter = refused.get(reason);
        if (counter == null) {
            throw new InvariantBroken("there is no counter for this reason");
        }
        counter.increment();
    }

    void members(int now) {
        members.set(now);
    }

    void expected(int now) {
        expected.set(now);
    }

    void batches(int now) {
        batches.set(now);
    }

    private Counter counter(String name, String description) {
        return Counter.builder("kindling.tracker.cluster." + name)
                .description(description)
                .register(registry);
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder("kindling.tracker.cluster." + name, value)
                .description(description)
                .strongReference(true)
                .register(registry);
    }
}
