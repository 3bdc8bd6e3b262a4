package org.kindling.tracker.front;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.Slug;
import org.kindling.protocol.bittorrent.PeerId;
import org.kindling.tracker.directory.lease.AnnounceRejection;
import org.kindling.tracker.directory.lease.DirectoryCounts;
import org.kindling.tracker.directory.signalling.Dismissal;
import org.kindling.tracker.directory.signalling.OfferFate;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.kindling.tracker.process.ProcessMeters;

/**
 * Counts events once, for the Prometheus metrics and for the statistics.
 *
 * <p>No label has values that remote input can choose, such as networks or addresses. Rationale: each new value creates
 * a permanent time series.
 *
 * <p>Announces are counted, and their history is read, on the event loop that owns the directory.
 */
public final class TrackerMetrics {
    private static final String REFUSALS = "Requests that were refused";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Counter announces = counter("announces", "Well-formed announces whose record has a valid signature");
    private final Counter waits = counter("waits", "Announces of new peers that must wait for a place");
    private final Counter welcomes = counter("welcomes", "Announces that were answered with peers");
    private final Timer verification = Timer.builder("kindling.tracker.verification")
            .description("Parsing an announce and verifying its signature")
            .register(registry);
    private final Map<String, Counter> refusals = new LinkedHashMap<>();
    private final Map<String, Counter> probes = new LinkedHashMap<>();
    private final Map<Carrier, Counter> swarmAnnounces = new EnumMap<>(Carrier.class);
    private final Map<Carrier, Counter> scrapes = new EnumMap<>(Carrier.class);
    private final Map<Ignored, Counter> ignored = new EnumMap<>(Ignored.class);
    private final Map<Dismissal, Counter> dismissals = new EnumMap<>(Dismissal.class);
    private final AnnounceHistory signedHistory = new AnnounceHistory();
    private final AnnounceHistory bareHistory = new AnnounceHistory();
    private final ClientTally clients = new ClientTally();
    private final PeerVersions versions = new PeerVersions();
    private final AtomicInteger networks = gauge("networks", "Networks with at least one peer");
    private final AtomicInteger peers = gauge("peers", "Peers listed in all networks");
    private final AtomicInteger vettedPeers = gauge("peers.vetted", "Listed peers that answered a dial-back");
    private final AtomicInteger connections = gauge("connections", "Open HTTP connections");
    private final AtomicInteger swarms = gauge("swarms", "Swarms with at least one address-only peer");
    private final AtomicInteger barePeers = gauge("peers.bare", "Address-only peers");
    private boolean hasJvmMetrics;

    /** The BitTorrent tracker protocol of a request. */
    public enum Carrier {
        HTTP,
        UDP
    }

    /** Why a datagram was not answered as requested. */
    public enum Ignored {
        /** It could not be decoded. */
        MALFORMED,
        /** Its source address exceeds the rate limit. */
        TOO_FAST,
        /** Its connection id was not issued to its source address, or has expired. */
        UNKNOWN_CONNECTION,
        /** Earlier replies are still waiting to be sent. */
        BUSY,
        /** An internal error, which is logged with a stack trace. */
        OUR_MISTAKE
    }

    /** @param errorSlugs names of the additional reasons for refusals: lower case, words joined by hyphens */
    public TrackerMetrics(List<String> errorSlugs) {
        for (AnnounceRejection reason : AnnounceRejection.values()) {
            refusals.put(reason.slug(), counter("refusals", REFUSALS, "reason", reason.slug()));
        }
        errorSlugs.forEach(slug -> refusals.put(slug, counter("refusals", REFUSALS, "reason", slug)));
        for (Carrier carrier : Carrier.values()) {
            String protocol = Slug.of(carrier);
            swarmAnnounces.put(
                    carrier,
                    counter("swarm.announces", "Well-formed announces by BitTorrent clients", "protocol", protocol));
            scrapes.put(carrier, counter("scrapes", "Well-formed scrapes", "protocol", protocol));
        }
        for (Ignored reason : Ignored.values()) {
            ignored.put(
                    reason,
                    counter(
                            "datagrams.ignored",
                            "Datagrams that were not answered as requested",
                            "reason",
                            Slug.of(reason)));
        }
        for (Dismissal reason : Dismissal.values()) {
            dismissals.put(
                    reason,
                    counter(
                            "signalling.dismissals",
                            "Signalling channels that were closed by this tracker",
                            "reason",
                            reason.slug()));
        }
        for (String result : List.of("reached", "missed")) {
            probes.put(result, counter("probes", "Dial-backs to check whether peers are reachable", "result", result));
        }
        for (ClientProgram program : ClientProgram.values()) {
            FunctionCounter.builder("kindling.tracker.client.announces", clients, tally -> tally.count(program))
                    .description("Announces by client program, as stated in the peer id")
                    .tag("program", program.slug())
                    .register(registry);
        }
    }

    /** Counts a well-formed announce whose record has a valid signature. */
    public void announced(long nowMillis) {
        announces.increment();
        signedHistory.count(nowMillis);
        clients.announcedRecord();
    }

    /** Counts an announce that was answered with peers. */
    public void welcomed() {
        welcomes.increment();
    }

    /** Counts an announce that was answered with peers and a waiting time. */
    public void toldToWait() {
        welcomed();
        waits.increment();
    }

    /** @param slug the name of an {@link AnnounceRejection} or of an HTTP error */
    public void refused(String slug) {
        counted(refusals, slug).increment();
    }

    /** Counts a well-formed announce by a BitTorrent client. */
    public void swarmAnnounced(Carrier carrier, PeerId id, long nowMillis) {
        count(swarmAnnounces.get(carrier));
        bareHistory.count(nowMillis);
        clients.announced(id);
    }

    /** Counts a well-formed scrape. */
    public void scraped(Carrier carrier) {
        count(scrapes.get(carrier));
    }

    /** Counts a datagram that was not answered as requested. */
    public void ignored(Ignored reason) {
        count(ignored.get(reason));
    }

    /** Adds the channels and offers of a switchboard to the metrics. */
    public void watch(Switchboard switchboard) {
        Gauge.builder("kindling.tracker.signalling.channels", switchboard, Switchboard::size)
                .description("Open signalling channels")
                .register(registry);
        for (OfferFate fate : OfferFate.values()) {
            FunctionCounter.builder(
                            "kindling.tracker.signalling.offers", switchboard, board -> (double) board.offers(fate))
                    .description("Offers of peers that punch holes")
                    .tag("result", Slug.of(fate))
                    .register(registry);
        }
    }

    /** Counts a signalling channel that this tracker has closed. */
    public void dismissed(Dismissal reason) {
        count(dismissals.get(reason));
    }

    /** Counts a successful dial-back. */
    public void reached() {
        counted(probes, "reached").increment();
    }

    /** Counts a failed dial-back. */
    public void missed() {
        counted(probes, "missed").increment();
    }

    /** Records how long it took to parse an announce and verify its signature. */
    public void verifiedInNanos(long nanos) {
        verification.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Sets the number of open HTTP connections. */
    public void connections(int open) {
        connections.set(open);
    }

    public void counted(DirectoryCounts directoryCounts) {
        networks.set(directoryCounts.networks());
        peers.set(directoryCounts.peers());
        vettedPeers.set(directoryCounts.vettedPeers());
        swarms.set(directoryCounts.swarms());
        barePeers.set(directoryCounts.barePeers());
    }

    /** The current values as a record. */
    public TrackerStats stats(long uptimeSeconds) {
        Map<String, Long> refused = new LinkedHashMap<>();
        refusals.forEach((slug, counter) -> refused.put(slug, (long) counter.count()));
        return new TrackerStats(
                uptimeSeconds,
                networks.get(),
                peers.get(),
                vettedPeers.get(),
                connections.get(),
                (long) announces.count(),
                (long) welcomes.count(),
                (long) waits.count(),
                swarms.get(),
                barePeers.get(),
                total(swarmAnnounces),
                total(scrapes),
                ignoredDatagrams(),
                refused);
    }

    /** The announces of the last hour and the client programs. */
    public TrackerActivity activity(long nowMillis) {
        return new TrackerActivity(
                AnnounceHistory.STEP_SECONDS,
                signedHistory.counts(nowMillis),
                bareHistory.counts(nowMillis),
                clients.versions());
    }

    public PeerVersions versions() {
        return versions;
    }

    /** The registry, for components with metrics of their own. */
    public MeterRegistry registry() {
        return registry;
    }

    /**
     * All metrics in the text format of Prometheus, including those of the JVM.
     *
     * <p>The JVM metrics are registered at the first call. Rationale: this takes time and memory, and most trackers are
     * never scraped.
     */
    public String scrape() {
        if (!hasJvmMetrics) {
            addJvmMetrics();
        }
        return registry.scrape();
    }

    private void addJvmMetrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        ProcessMeters.addTo(registry);
        hasJvmMetrics = true;
    }

    public void close() {
        registry.close();
    }

    private Map<String, Long> ignoredDatagrams() {
        Map<String, Long> counts = new LinkedHashMap<>();
        ignored.forEach((reason, counter) -> counts.put(Slug.of(reason), (long) counter.count()));
        return counts;
    }

    private static long total(Map<Carrier, Counter> counters) {
        return (long) counters.values().stream().mapToDouble(Counter::count).sum();
    }

    private static void count(@Nullable Counter counter) {
        if (counter == null) {
            throw new InvariantBroken("there is no counter for this value");
        }
        counter.increment();
    }

    /** @param tags keys and values in turn */
    private Counter counter(String name, String description, String... tags) {
        return Counter.builder("kindling.tracker." + name)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    private AtomicInteger gauge(String name, String description) {
        AtomicInteger value = new AtomicInteger();
        Gauge.builder("kindling.tracker." + name, value, AtomicInteger::get)
                .description(description)
                .strongReference(true)
                .register(registry);
        return value;
    }

    private static Counter counted(Map<String, Counter> counters, String name) {
        Counter counter = counters.get(name);
        if (counter == null) {
            throw new InvariantBroken("there is no counter for " + name);
        }
        return counter;
    }
}
