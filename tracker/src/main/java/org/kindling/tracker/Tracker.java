package org.kindling.tracker;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.identity.IpAddress;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.admin.AdminFront;
import org.kindling.tracker.admin.AdminOptions;
import org.kindling.tracker.directory.BlockedTorrents;
import org.kindling.tracker.directory.ServedNetworks;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.front.TrackerStats;
import org.kindling.tracker.gate.HostNames;
import org.kindling.tracker.http.Doorway;

/**
 * A running tracker. Several can share a JVM and a Vert.x instance; each has its own directory, event loop and port.
 *
 * <p>Thread-safe.
 */
public final class Tracker {
    private static final String LOOPBACK = "127.0.0.1";

    private final Vertx vertx;
    private final TrackerVerticle verticle;
    private final String deployment;
    private final String host;
    private final String url;
    private @Nullable Future<Void> closed;

    private Tracker(Vertx vertx, TrackerVerticle verticle, String deployment, Doorway doorway) {
        this.vertx = vertx;
        this.verticle = verticle;
        this.deployment = deployment;
        this.host = OwnAddress.forOthers(doorway.host()).orElse(LOOPBACK);
        this.url = doorway.certificate().isEmpty()
                ? url("http", host, verticle.port())
                : url("https", certifiedHost(host, verticle.certifiedName()), verticle.port());
    }

    /**
     * Starts a tracker. The future fails with a message for the operator if the tracker cannot listen on its address.
     */
    public static Future<Tracker> start(Vertx vertx, TrackerOptions options) {
        TrackerVerticle verticle = new TrackerVerticle(options);
        return vertx.deployVerticle(verticle)
                .map(deployment -> new Tracker(vertx, verticle, deployment, options.doorway()));
    }

    /**
     * The base URL for announces, without a trailing slash. If the tracker listens on all addresses, it contains one
     * that other machines can reach, or a loopback address if this machine has no other. For HTTPS it contains a name
     * of the certificate.
     */
    public String url() {
        return url;
    }

    /** The URL for announces over UDP (BEP 15), without a path; empty if UDP is not served. */
    public Optional<String> udpUrl() {
        return verticle.udpPort().map(port -> url("udp", host, port));
    }

    /** The TCP port the tracker listens on. */
    public int port() {
        return verticle.port();
    }

    /**
     * Lists peers that a trusted source has connected to just now, as {@link Directory#known} describes.
     *
     * @param reached records with valid signatures
     * @return completes when the records are in the directory
     */
    public Future<Void> known(List<PeerRecord> reached) {
        return verticle.known(List.copyOf(reached));
    }

    /**
     * Starts the admin API, which runs until the tracker is closed.
     *
     * @return the URL of the API, without a trailing slash; fails if the address cannot be bound
     */
    public Future<String> administer(AdminOptions options) {
        return verticle.administer(options).map(AdminFront::url);
    }

    /**
     * Serves these networks and torrents from now on, and drops the peers of all others.
     *
     * @param served the instance that this tracker was started with
     */
    public Future<Void> serve(ServedNetworks served, ServedNetworks.Choice choice) {
        return verticle.serve(served, choice);
    }

    /**
     * Refuses these torrents from now on, and drops their peers.
     *
     * @param served the instance that this tracker was started with
     * @param torrents replace those of the last call
     */
    public Future<Void> block(ServedNetworks served, BlockedTorrents torrents) {
        return verticle.block(served, torrents);
    }

    /**
     * Reads the files of the certificate now; they are also read after each change. Open connections continue.
     *
     * @return a description of the certificate in use, empty without HTTPS; fails with a message for the operator if
     *     the new one is invalid and the old one stays
     */
    public Future<Optional<String>> renewCertificate() {
        return verticle.renewCertificate();
    }

    /** The counters since the start. */
    public Future<TrackerStats> stats() {
        return verticle.stats();
    }

    /** All metrics, in the text format of Prometheus. */
    public Future<String> metrics() {
        return verticle.metrics();
    }

    /** Stops listening, closes all connections and drops the directory. Idempotent. */
    public synchronized Future<Void> close() {
        Future<Void> closing = closed;
        if (closing == null) {
            boolean isDeployed = vertx.deploymentIDs().contains(deployment);
            closing = isDeployed ? vertx.undeploy(deployment) : Future.succeededFuture();
            closed = closing;
        }
        return closing;
    }

    /** Rationale: clients accept the certificate only for its own names. */
    private static String certifiedHost(String host, Optional<String> name) {
        boolean isHere = IpAddress.parse(host).filter(IpAddress::isLoopback).isPresent();
        return isHere ? host : name.orElse(host);
    }

    private static String url(String scheme, String host, int port) {
        return scheme + "://" + HostNames.bracketed(host) + ":" + port;
    }
}
