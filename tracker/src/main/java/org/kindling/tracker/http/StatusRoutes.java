package org.kindling.tracker.http;

import io.micrometer.core.instrument.Gauge;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.api.json.Json;
import org.kindling.api.status.ProbeAnswer;
import org.kindling.api.tracker.AnnouncesAnswer;
import org.kindling.api.tracker.RecentNetworksAnswer;
import org.kindling.api.tracker.StatsAnswer;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.Page;
import org.kindling.tracker.directory.lease.DirectoryCounts;
import org.kindling.tracker.directory.signalling.OfferFate;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.kindling.tracker.front.TrackerActivity;
import org.kindling.tracker.front.TrackerStats;
import org.kindling.tracker.tls.RenewedCertificate;

/**
 * The status endpoints: a page for users, health checks, statistics and Prometheus metrics. They contain only totals
 * and names from fixed lists.
 */
final class StatusRoutes {
    /** The version of the jar; empty if the classes do not come from a jar. */
    private static final String VERSION =
            Objects.requireNonNullElse(StatusRoutes.class.getPackage().getImplementationVersion(), "");

    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    /** Networks listed individually; the totals include all. */
    private static final int NETWORKS_SHOWN_MAX = 100;

    private final HttpContext httpContext;
    private final ConnectionLimiter connections;
    private final HttpReply httpReply;
    private final long startMillis;
    private boolean isClosing;
    private @Nullable Page page;

    StatusRoutes(HttpContext httpContext, ConnectionLimiter connections) {
        this.httpContext = httpContext;
        this.connections = connections;
        this.httpReply = new HttpReply(httpContext.metrics());
        this.startMillis = httpContext.now();
        httpContext.certificate().ifPresent(this::measure);
    }

    private void measure(RenewedCertificate certificate) {
        Gauge.builder(
                        "kindling.tracker.certificate.expiry.timestamp.seconds",
                        () -> certificate
                                .hosts()
                                .map(hosts -> hosts.until().getEpochSecond())
                                .orElse(0L))
                .description("End of the TLS certificate")
                .register(httpContext.metrics().registry());
        Gauge.builder(
                        "kindling.tracker.certificate.fine",
                        () -> certificate
                                        .warnings(Instant.ofEpochMilli(httpContext.now()))
                                        .isEmpty()
                                ? 1
                                : 0)
                .description("0 once the renewal of the TLS certificate is overdue, else 1")
                .register(httpContext.metrics().registry());
    }

    void closing() {
        isClosing = true;
    }

    /** The status page. Loaded at the first request, because most trackers never receive one. */
    void page(HttpServerRequest request) {
        Page shown = page == null ? Page.of(StatusRoutes.class, "tracker.html") : page;
        page = shown;
        request.response().putHeader("Content-Security-Policy", shown.policy());
        httpReply.send(request, Page.MEDIA_TYPE, Buffer.buffer(shown.html()));
    }

    /** The process responds. */
    void live(HttpServerRequest request) {
        answer(request, new ProbeAnswer("live"));
    }

    /** Announces are accepted. */
    void ready(HttpServerRequest request) {
        if (isClosing) {
            httpReply.refuse(request, HttpError.BUSY);
        } else {
            answer(request, new ProbeAnswer("ready"));
        }
    }

    void networks(HttpServerRequest request) {
        DirectoryCounts counts = directoryCounts();
        List<RecentNetworksAnswer.Network> recent = counts.recent().stream()
                .map(network ->
                        new RecentNetworksAnswer.Network(network.network(), network.peers(), network.vettedPeers()))
                .toList();
        answer(request, new RecentNetworksAnswer(counts.networks(), counts.peers(), counts.vettedPeers(), recent));
    }

    void stats(HttpServerRequest request) {
        TrackerStats stats = stats();
        Optional<Switchboard> switchboard = Optional.of(httpContext.switchboard())
                .filter(board -> httpContext.limits().signalling().isOn());
        answer(
                request,
                new StatsAnswer(
                        stats.uptimeSeconds(),
                        stats.networks(),
                        stats.peers(),
                        stats.vettedPeers(),
                        stats.connections(),
                        stats.announces(),
                        stats.welcomes(),
                        stats.waits(),
                        stats.swarms(),
                        stats.barePeers(),
                        stats.swarmAnnounces(),
                        stats.scrapes(),
                        stats.datagramsIgnored(),
                        stats.refusals(),
                        Optional.of(warnings()),
                        switchboard.map(Switchboard::size),
                        switchboard.map(board -> board.offers(OfferFate.DELIVERED))));
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(httpContext.clients().warnings(httpContext.now()));
        httpContext
                .certificate()
                .ifPresent(
                        certificate -> warnings.addAll(certificate.warnings(Instant.ofEpochMilli(httpContext.now()))));
        Optional.ofNullable(httpContext
                        .metrics()
                        .registry()
                        .find("kindling.tracker.cluster.missing.members")
                        .gauge())
                .map(missing -> (int) missing.value())
                .filter(missing -> missing > 0)
                .ifPresent(missing -> warnings.add("Missing replicas of this tracker: " + missing + "."));
        return warnings;
    }

    void activity(HttpServerRequest request) {
        TrackerActivity activity = httpContext.metrics().activity(httpContext.now());
        List<AnnouncesAnswer.Client> clients = activity.clients().stream()
                .map(client -> new AnnouncesAnswer.Client(client.program(), client.version(), client.announces()))
                .toList();
        answer(
                request,
                new AnnouncesAnswer(
                        VERSION,
                        activity.stepSeconds(),
                        activity.signed(),
                        activity.bare(),
                        clients,
                        Optional.of(httpContext.metrics().versions().all(httpContext.now()))));
    }

    private void answer(HttpServerRequest request, Record answer) {
        httpReply.json(request, Buffer.buffer(Json.writeBytes(answer)));
    }

    void metrics(HttpServerRequest request) {
        directoryCounts();
        httpReply.send(request, PROMETHEUS, Buffer.buffer(httpContext.metrics().scrape()));
    }

    TrackerStats stats() {
        directoryCounts();
        long upMillis = Math.max(0, httpContext.now() - startMillis);
        return httpContext.metrics().stats(upMillis / 1_000);
    }

    private DirectoryCounts directoryCounts() {
        DirectoryCounts directoryCounts =
                httpContext.directory().directoryCounts(NETWORKS_SHOWN_MAX, httpContext.now());
        httpContext.metrics().counted(directoryCounts);
        httpContext.metrics().connections(connections.size());
        return directoryCounts;
    }
}
