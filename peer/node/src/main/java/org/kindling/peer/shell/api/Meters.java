package org.kindling.peer.shell.api;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.kindling.api.file.FilesSummary;
import org.kindling.api.wallet.WalletsAnswer;
import org.kindling.peer.boundary.Attendance;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.boundary.nat.Reachability;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.FileStatusAnswers;
import org.kindling.tracker.process.ProcessMeters;

/**
 * The meters behind {@link Metrics}: a counter of facts by verb, and gauges of the peer's state.
 *
 * <p>No label has values that remote peers can choose. Rationale: each new value creates a time series.
 */
final class Meters {
    private static final long TIMEOUT_SECONDS = 5;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final PeerAccess peer;
    private final Map<String, AtomicLong> facts;
    private final AtomicLong height = gauge("kindling.chain.height", "height of the best chain");
    private final AtomicLong target = gauge("kindling.chain.target", "height of the heaviest header chain");
    private final AtomicLong finalised = gauge("kindling.chain.final", "height up to which the chain is final");
    private final AtomicLong justified = gauge("kindling.chain.justified", "height up to which the chain is justified");
    private final AtomicLong stalled =
            gauge("kindling.finality.stalled", "1 while no further blocks become final, else 0");
    private final AtomicLong indexed =
            gauge("kindling.index.height", "height up to which transactions and account histories are indexed");
    private final AtomicLong links = gauge("kindling.links", "established links");
    private final AtomicLong punched = gauge("kindling.links.punched", "established links through punched holes");
    private final AtomicLong dialable =
            gauge("kindling.nat.dialable", "1 while peers in the internet can dial this one, else 0");
    private final AtomicLong introducers = gauge("kindling.nat.introducers", "trackers that pass offers to this peer");
    private final AtomicLong cutPeers =
            gauge("kindling.discovery.cut.peers", "peers whose loss alone would split the network");
    private final AtomicLong mempool = gauge("kindling.mempool.transactions", "pending transactions");
    private final AtomicLong known = gauge("kindling.discovery.known", "peers in the address book");
    private final AtomicLong files = gauge("kindling.files", "files of the ledger that are not removed");
    private final AtomicLong scarceFiles = gauge("kindling.files.scarce", "files with too few copies");
    private final AtomicLong fileBytes = gauge("kindling.files.used.bytes", "what files take of the quota");
    private final AtomicLong fileQuota = gauge("kindling.files.quota.bytes", "what files may take");
    private final AtomicLong filesFine =
            gauge("kindling.files.fine", "1 while files find room and the disk takes them, else 0");
    private final AtomicLong filesSent = counter("kindling.files.sent.bytes", "contents sent to other peers");
    private final AtomicLong filesReceived =
            counter("kindling.files.received.bytes", "contents received from other peers");
    private final AtomicLong auditsPassed =
            counter("kindling.files.audits.passed", "audits that linked peers have passed");
    private final AtomicLong auditsFailed =
            counter("kindling.files.audits.failed", "audits that linked peers have failed");
    private final AtomicLong filesDamaged = counter("kindling.files.damaged", "stored files found damaged or missing");
    private final AtomicLong keyMissing =
            gauge("kindling.own.key.missing", "1 if this peer lacks the key of a validator that the network misses");
    private final AtomicLong hindered =
            gauge("kindling.own.validator.hindered", "1 if the key of this peer is a validator and could not vote now");
    private final AtomicLong conflict = gauge("kindling.finality.conflict", "1 if contradicting blocks are final");
    private final AtomicLong resting = gauge("kindling.chain.resting", "1 while the network rests");
    private final AtomicLong outdated =
            gauge("kindling.update.needed", "1 if the network has rules that this release does not know");
    private final FinalityMeters finalityMeters;
    private final Vertx vertx;
    private final Set<String> registeredVerbs = ConcurrentHashMap.newKeySet();
    private final AtomicLong calls = new AtomicLong();
    private final AtomicLong needed = new AtomicLong();

    /** @param facts number of facts by verb; the caller keeps it up to date */
    Meters(Vertx vertx, PeerAccess peer, Map<String, AtomicLong> facts) {
        this.facts = facts;
        this.peer = peer;
        this.vertx = vertx;
        this.finalityMeters = new FinalityMeters(peer, registry);
        ProcessMeters.addTo(registry);
        addSurroundings();
        counter("kindling.discovery.tracker.calls", calls, AtomicLong::get, "announces to trackers");
        counter(
                "kindling.discovery.tracker.calls.needed",
                needed,
                AtomicLong::get,
                "announces to trackers because there was no other source of peers");
        counter(
                "kindling.gossip.dropped",
                peer,
                access -> access.vitals().gossipDropped(),
                "messages dropped because the mailbox was full");
        counter(
                "kindling.strangers.refused",
                peer,
                access -> access.vitals().strangersRefused(),
                "connections that never became links");
        counter(
                "kindling.links.slow",
                peer,
                access -> access.vitals().slowReadersClosed(),
                "links closed because the other end did not read");
        counter(
                "kindling.disk.reports",
                peer,
                access ->
                        access.diskHealth().map(disk -> disk.reports().count()).orElse(0L),
                "repairs and failed writes in the data directory");
        counter("kindling.steps", peer, access -> access.vitals().steps(), "events processed");
        Gauge.builder("kindling.mailbox", peer, access -> access.vitals().waiting())
                .description("events waiting for the peer")
                .register(registry);
        Gauge.builder("kindling.storage.fine", peer, access -> access.vitals().isStorageFine() ? 1 : 0)
                .description("1 while disk writes succeed, else 0")
                .register(registry);
    }

    private void addSurroundings() {
        peer.directory().map(Path::toFile).ifPresent(directory -> {
            gauge("kindling.disk.free.bytes", directory::getUsableSpace, "room on the disk of the data directory");
            gauge("kindling.disk.size.bytes", directory::getTotalSpace, "size of the disk of the data directory");
        });
        gauge(
                "kindling.certificate.expiry.timestamp.seconds",
                () -> peer.publicListener()
                        .flatMap(WalletsAnswer.Listener::certifiedUntil)
                        .map(end -> (double) end.getEpochSecond())
                        .orElse(Double.POSITIVE_INFINITY),
                "end of the certificate for wallets; +Inf without one");
        gauge(
                "kindling.certificate.fine",
                () -> peer.publicListener()
                                .flatMap(WalletsAnswer.Listener::warning)
                                .isEmpty()
                        ? 1
                        : 0,
                "0 if the listener for wallets lacks a valid certificate or a URL, now or soon, else 1");
    }

    private void gauge(String name, Supplier<Number> value, String description) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    private AtomicLong gauge(String name, String description) {
        AtomicLong value = new AtomicLong();
        Gauge.builder(name, value, AtomicLong::get).description(description).register(registry);
        return value;
    }

    private AtomicLong counter(String name, String description) {
        AtomicLong value = new AtomicLong();
        counter(name, value, AtomicLong::get, description);
        return value;
    }

    private <T> void counter(String name, T of, ToDoubleFunction<T> count, String description) {
        FunctionCounter.builder(name, of, count).description(description).register(registry);
    }

    /** Asks the file system. */
    private synchronized String text(Attendance attendance) {
        finalityMeters.show(attendance);
        facts.forEach((verb, count) -> {
            if (registeredVerbs.add(verb)) {
                FunctionCounter.builder("kindling.facts", count, AtomicLong::get)
                        .tag("verb", verb)
                        .description("events that the peer has reported")
                        .register(registry);
            }
        });
        return registry.scrape();
    }

    /** In the text format of Prometheus. */
    Future<String> scrape() {
        return peer.ask(this::measure)
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .compose(attendance -> vertx.executeBlocking(() -> text(attendance), false));
    }

    void close() {
        finalityMeters.close();
        registry.close();
    }

    private Attendance measure(PeerView view) {
        PeerView.Neighbourhood neighbourhood = view.neighbourhood();
        height.set(view.head().height().value());
        target.set(view.sync().target().value());
        PeerView.Finality finality = view.finality();
        finalised.set(finality.lastHeight().value());
        justified.set(finality.justifiedHeight().value());
        stalled.set(finality.isStalled() ? 1 : 0);
        peer.diskHealth().ifPresent(disk -> indexed.set(disk.index().height().value()));
        List<PeerView.Link> established = view.links();
        links.set(established.size());
        punched.set(
                established.stream().filter(link -> link.origin().isPunched()).count());
        Reachability reachability = view.reachability();
        dialable.set(reachability.kind().isDialable() ? 1 : 0);
        introducers.set(reachability.introducers().size());
        cutPeers.set(view.independence().cutPeers().size());
        mempool.set(view.mempoolSize());
        known.set(neighbourhood.known());
        calls.set(neighbourhood.trackerCalls());
        needed.set(neighbourhood.trackerCallsNeeded());
        view.files().map(FileStatusAnswers::summary).ifPresent(this::measureFiles);
        keyMissing.set(peer.absentKey().flatMap(key -> key.report(view)).isPresent() ? 1 : 0);
        conflict.set(finality.hasConflict() ? 1 : 0);
        RuleStatus rules = view.rules();
        resting.set(rules.isResting() ? 1 : 0);
        outdated.set(rules.versionNeeded() > 0 ? 1 : 0);
        finalityMeters.timeBlocks(view);
        Attendance attendance = view.attendance();
        hindered.set(attendance.isOwnHindered() ? 1 : 0);
        return attendance;
    }

    private void measureFiles(FilesSummary summary) {
        files.set(summary.count());
        scarceFiles.set(summary.tooFew());
        fileBytes.set(summary.usedBytes());
        fileQuota.set(summary.quotaBytes());
        filesFine.set(summary.problem().isEmpty() ? 1 : 0);
        filesSent.set(summary.activity().sentBytes());
        filesReceived.set(summary.activity().receivedBytes());
        auditsPassed.set(summary.activity().auditsPassed());
        auditsFailed.set(summary.activity().auditsFailed());
        filesDamaged.set(summary.activity().damaged());
    }
}
