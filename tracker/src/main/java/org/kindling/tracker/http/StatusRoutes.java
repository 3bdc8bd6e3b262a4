package org.kindling.tracker.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.kindling.http.ConnectionLimiter;
import org.kindling.http.Page;
import org.kindling.tracker.directory.lease.DirectoryCounts;
import org.kindling.tracker.front.TrackerActivity;
import org.kindling.tracker.front.TrackerStats;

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
        httpReply.json(request, new JsonObject().put("status", "live").toBuffer());
    }

    /** Announces are accepted. */
    void ready(HttpServerRequest request) {
        if (isClosing) {
            httpReply.refuse(request, HttpError.BUSY);
        } else {
            httpReply.json(request, new JsonObject().put("status", "ready").toBuffer());
        }
    }

    void networks(HttpServerRequest request) {
        DirectoryCounts directoryCounts = directoryCounts();
        JsonArray recent = new JsonArray();
        for (DirectoryCounts.Network network : directoryCounts.recent()) {
            recent.add(new JsonObject()
                    .put("network", network.network())
                    .put("peers", network.peers())
                    .put("vettedPeers", network.vettedPeers()));
        }
        JsonObject json = new JsonObject()
                .put("networks", directoryCounts.networks())
                .put("peers", directoryCounts.peers())
                .put("vettedPeers", directoryCounts.vettedPeers())
                .put("recent", recent);
        httpReply.json(request, json.toBuffer());
    }

    void stats(HttpServerRequest request) {
        TrackerStats stats = stats();
        JsonObject refusals = new JsonObject();
        stats.refusals().forEach(refusals::put);
        JsonObject ignored = new JsonObject();
        stats.datagramsIgnored().forEach(ignored::put);
        JsonObject json = new JsonObject()
                .put("uptimeSeconds", stats.uptimeSeconds())
                .put("networks", stats.networks())
                .put("peers", stats.peers())
                .put("vettedPeers", stats.vettedPeers())
                .put("connections", stats.connections())
                .put("announces", stats.announces())
                .put("welcomes", stats.welcomes())
                .put("waits", stats.waits())
                .put("swarms", stats.swarms())
                .put("barePeers", stats.barePeers())
                .put("swarmAnnounces", stats.swarmAnnounces())
                .put("scrapes", stats.scrapes())
                .put("datagramsIgnored", ignored)
                .put("refusals", refusals)
                .put("warnings", new JsonArray(warnings()));
        httpReply.json(request, json.toBuffer());
    }

    private List<String> warnings() {
        List<String> warnings = new ArrayList<>(httpContext.clients().warnings(httpContext.now()));
        httpContext
                .certificate()
                .ifPresent(
                        certificate -> warnings.addAll(certificate.warnings(Instant.ofEpochMilli(httpContext.now()))));
        return warnings;
    }

    void activity(HttpServerRequest request) {
        TrackerActivity activity = httpContext.metrics().activity(httpContext.now());
        JsonArray clients = new JsonArray();
        for (TrackerActivity.Client client : activity.clients()) {
            clients.add(new JsonObject()
                    .put("program", client.program())
                    .put("version", client.version())
                    .put("announces", client.announces()));
        }
        JsonObject json = new JsonObject()
                .put("version", VERSION)
                .put("stepSeconds", activity.stepSeconds())
                .put("signedAnnounces", new JsonArray(activity.signed()))
                .put("swarmAnnounces", new JsonArray(activity.bare()))
                .put("clients", clients);
        httpReply.json(request, json.toBuffer());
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
