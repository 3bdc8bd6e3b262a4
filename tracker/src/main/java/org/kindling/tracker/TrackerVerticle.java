package org.kindling.tracker;

import io.netty.channel.unix.Errors;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import java.io.IOException;
import java.net.BindException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.kindling.http.ListenAddress;
import org.kindling.protocol.InvariantBroken;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.admin.AdminFront;
import org.kindling.tracker.admin.AdminOptions;
import org.kindling.tracker.cluster.Cluster;
import org.kindling.tracker.directory.BlockedTorrents;
import org.kindling.tracker.directory.ServedNetworks;
import org.kindling.tracker.directory.lease.ReplySigner;
import org.kindling.tracker.directory.service.Directory;
import org.kindling.tracker.directory.signalling.Switchboard;
import org.kindling.tracker.front.TrackerMetrics;
import org.kindling.tracker.front.TrackerStats;
import org.kindling.tracker.http.Doorway;
import org.kindling.tracker.http.HttpFront;
import org.kindling.tracker.tls.InvalidCertificate;
import org.kindling.tracker.tls.RenewedCertificate;
import org.kindling.tracker.udp.UdpFront;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one directory and its servers on one event loop. */
final class TrackerVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(TrackerVerticle.class);

    private final TrackerOptions options;
    private final Directory directory;
    private final Switchboard switchboard;
    private @Nullable TrackerMetrics metrics;
    private @Nullable HttpFront front;
    private @Nullable UdpFront udp;
    private @Nullable AdminFront admin;
    private @Nullable Cluster cluster;
    private boolean isClosed;

    TrackerVerticle(TrackerOptions options) {
        this.options = options;
        this.directory = new Directory(
                options.directoryLimits(),
                options.groups(),
                new SplittableRandom(new SecureRandom().nextLong()),
                new ReplySigner(options.key(), options.clock().millis()));
        this.switchboard = new Switchboard(
                options.httpLimits().signalling(), options.directoryLimits().networks(), new SecureRandom());
    }

    @Override
    public Future<?> start() {
        return vertx.executeBlocking(() -> new TrackerMetrics(HttpFront.errorSlugs()))
                .compose(meters -> {
                    metrics = meters;
                    meters.watch(switchboard);
                    return joinCluster(meters)
                            .compose(joined -> openHttp(meters, options.doorway()))
                            .compose(opened -> openUdp(meters, options.doorway().host(), opened.port()))
                            .onSuccess(opened -> loadSignatureProvider());
                })
                .recover(cause -> closeAll().transform(closed -> Future.failedFuture(cause)));
    }

    @Override
    public Future<?> stop() {
        return closeAll();
    }

    /**
     * Loads the native signature code, which takes a moment. Starts after the tracker listens and ends before most
     * announces arrive.
     */
    private void loadSignatureProvider() {
        vertx.executeBlocking(() -> SignatureRule.best().providerName())
                .onSuccess(provider -> LOG.debug("verifying signatures with provider={}", provider));
    }

    /**
     * Joins the cluster before any request is served, so that the first reply contains the peers the other trackers
     * know. A tracker without a cluster loads no class of Hazelcast.
     */
    private Future<?> joinCluster(TrackerMetrics meters) {
        return options.cluster().isAlone()
                ? Future.succeededFuture()
                : Cluster.join(vertx, directory, switchboard, meters.registry(), options.cluster(), options.clock())
                        .onSuccess(joined -> cluster = joined);
    }

    private Future<HttpFront> openHttp(TrackerMetrics meters, Doorway doorway) {
        return HttpFront.open(vertx, directory, switchboard, meters, options.httpLimits(), options.clock(), doorway)
                .onSuccess(opened -> front = opened)
                .recover(cause -> Future.failedFuture(
                        cause instanceof InvalidCertificate
                                ? cause
                                : bindFailure("", options.doorway().port(), cause)));
    }

    /**
     * Prefers the port number of the HTTP server. If another program uses that UDP port and any port is allowed, takes
     * another one.
     */
    private Future<?> openUdp(TrackerMetrics meters, String host, int port) {
        if (!options.isUdpServed()) {
            return Future.succeededFuture();
        }
        return openUdpAt(meters, host, port)
                .recover(cause ->
                        options.doorway().port() == 0 ? openUdpAt(meters, host, 0) : Future.failedFuture(cause))
                .recover(cause -> Future.failedFuture(bindFailure(" for UDP", port, cause)));
    }

    private Future<UdpFront> openUdpAt(TrackerMetrics meters, String host, int port) {
        return ListenAddress.bind(
                        vertx,
                        host,
                        address -> {
                            UdpFront earlier = udp;
                            return UdpFront.open(
                                            vertx,
                                            directory,
                                            meters,
                                            options.udpLimits(),
                                            options.clock(),
                                            address,
                                            earlier == null ? port : earlier.port())
                                    .compose(opened -> {
                                        udp = opened;
                                        return earlier == null ? Future.<Void>succeededFuture() : earlier.close();
                                    });
                        },
                        () -> isClosed)
                .map(bound -> Objects.requireNonNull(udp));
    }

    /** Starts the admin API; it is closed together with the tracker. */
    Future<AdminFront> administer(AdminOptions adminOptions) {
        Promise<AdminFront> opened = Promise.promise();
        Context loop = context;
        loop.runOnContext(now -> AdminFront.open(vertx, directory, options.clock(), adminOptions)
                .onSuccess(served -> admin = served)
                .onComplete(opened));
        return opened.future();
    }

    private Future<Void> closeAll() {
        isClosed = true;
        AdminFront adminFront = admin;
        HttpFront httpFront = front;
        UdpFront udpFront = udp;
        Cluster sharedCluster = cluster;
        TrackerMetrics meters = metrics;
        Future<Void> httpClosed = httpFront == null ? Future.succeededFuture() : httpFront.close();
        return httpClosed
                .eventually(() -> adminFront == null ? Future.succeededFuture() : adminFront.close())
                .eventually(() -> udpFront == null ? Future.succeededFuture() : udpFront.close())
                .eventually(() -> sharedCluster == null ? Future.succeededFuture() : sharedCluster.close())
                .onComplete(closed -> {
                    if (meters != null) {
                        meters.close();
                    }
                });
    }

    int port() {
        return opened().port();
    }

    Optional<Integer> udpPort() {
        return Optional.ofNullable(udp).map(UdpFront::port);
    }

    Future<TrackerStats> stats() {
        Promise<TrackerStats> stats = Promise.promise();
        Context loop = context;
        loop.runOnContext(now -> stats.complete(opened().stats()));
        return stats.future();
    }

    /** The statistics come first, because they renew the gauges. */
    Future<String> metrics() {
        Promise<String> text = Promise.promise();
        Context loop = context;
        stats().onSuccess(counted -> loop.runOnContext(
                now -> text.complete(Objects.requireNonNull(metrics).scrape())));
        return text.future();
    }

    Future<Void> serve(ServedNetworks served, ServedNetworks.Choice choice) {
        Promise<Void> changed = Promise.promise();
        Context loop = context;
        loop.runOnContext(now -> {
            served.choose(choice);
            directory.dropUnserved();
            changed.complete();
        });
        return changed.future();
    }

    Future<Void> block(ServedNetworks served, BlockedTorrents torrents) {
        Promise<Void> changed = Promise.promise();
        Context loop = context;
        loop.runOnContext(now -> {
            served.block(torrents);
            directory.dropUnserved();
            changed.complete();
        });
        return changed.future();
    }

    Optional<String> certifiedName() {
        return opened().certificate().flatMap(RenewedCertificate::name);
    }

    Future<Optional<String>> renewCertificate() {
        Promise<Optional<String>> renewed = Promise.promise();
        Context loop = context;
        loop.runOnContext(now -> opened().certificate()
                .map(certificate -> certificate.renew().map(Optional::of))
                .orElseGet(() -> Future.succeededFuture(Optional.empty()))
                .onComplete(renewed));
        return renewed.future();
    }

    Future<Void> known(List<PeerRecord> reached) {
        Promise<Void> taken = Promise.promise();
        Context loop = context;
        loop.runOnContext(now -> {
            directory.known(reached, options.clock().millis());
            taken.complete();
        });
        return taken.future();
    }

    private HttpFront opened() {
        HttpFront opened = front;
        if (opened == null) {
            throw new InvariantBroken("the tracker has not started");
        }
        return opened;
    }

    /**
     * Translates the exception of Netty's epoll transport for an address that cannot be bound into the JDK's, which
     * callers expect.
     */
    private IOException bindFailure(String kind, int port, Throwable cause) {
        Throwable translated =
                cause instanceof Errors.NativeIoException ? new BindException(cause.getMessage()) : cause;
        return new IOException(
                "the tracker cannot listen on " + options.doorway().host() + " port " + port + kind + " ("
                        + cause.getMessage() + "); choose another port, or 0 for any free one",
                translated);
    }
}
