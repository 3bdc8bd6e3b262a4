package org.kindling.peer.shell.tracker;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.shell.net.ConnectionFailureText;
import org.kindling.peer.shell.net.Transport;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tracker that a peer runs at its own port while its network has no other. It does all that a tracker does, and
 * signs with the peer's own key.
 *
 * <p>It listens on a loopback port and is reached through the peer's {@link Transport}. Rationale: other peers know
 * only one port of this peer, and its router forwards only that one; a separate event loop keeps announces from
 * delaying gossip.
 *
 * <p>It starts with the peers that this peer has connected to. Rationale: a new peer needs addresses at once, not one
 * announce interval later.
 *
 * <p>Used on the event loop context of the peer. Starting takes a while; the last call made meanwhile takes effect
 * afterwards.
 */
public final class StandInTracker {
    private static final Logger LOG = LoggerFactory.getLogger(StandInTracker.class);

    private final Vertx vertx;
    private final Transport transport;
    private final TrackerOptions options;
    private List<PeerRecord> reached = List.of();
    private @Nullable Tracker running;
    private Future<Void> starting = Future.succeededFuture();
    private Future<Void> stopping = Future.succeededFuture();
    private boolean isWanted;
    private boolean hasLoggedFailure;
    private boolean isClosed;

    /**
     * Creates a tracker that does not serve yet.
     *
     * @param transport whose port it is reached at
     * @param network the only one it serves
     * @param key the peer's own, signs replies
     */
    public StandInTracker(Vertx vertx, Transport transport, NetworkId network, KeyPair key) {
        this(vertx, transport, TrackerOptions.standIn(network, key));
    }

    StandInTracker(Vertx vertx, Transport transport, TrackerOptions options) {
        this.vertx = vertx;
        this.transport = transport;
        this.options = options;
    }

    /**
     * Starts serving if it does not yet, and lists these peers. Call it again well before
     * {@code DirectoryLimits.Rhythm.leaseMillis} has passed: a peer that neither announces nor is listed here for that
     * long is dropped.
     *
     * @param reached records with a valid signature, of peers that this peer has connected to
     */
    public void serve(List<PeerRecord> reached) {
        if (isClosed) {
            return;
        }
        this.reached = List.copyOf(reached);
        isWanted = true;
        if (running != null) {
            running.known(this.reached);
        } else if (starting.isComplete()) {
            starting = Tracker.start(vertx, options).transform(this::started);
        }
    }

    /** Stops serving and drops all entries; {@link #serve} may follow. */
    public void stop() {
        isWanted = false;
        reached = List.of();
        transport.closeHttpPassthrough();
        Tracker stopped = running;
        running = null;
        if (stopped != null) {
            end(stopped);
        }
    }

    /** Stops for good; completes when everything is closed. */
    public Future<Void> close() {
        isClosed = true;
        stop();
        return starting.transform(settled -> stopping);
    }

    /** Whether it accepts announces. */
    public boolean isServing() {
        return running != null;
    }

    private Future<Void> started(AsyncResult<Tracker> start) {
        if (start.failed()) {
            logOnce(start.cause());
        } else if (isWanted) {
            hasLoggedFailure = false;
            running = start.result();
            running.known(reached);
            transport.httpPassthrough(running.port());
        } else {
            end(start.result());
        }
        return Future.succeededFuture();
    }

    private void end(Tracker tracker) {
        stopping = stopping.transform(before -> tracker.close()).otherwiseEmpty();
    }

    /** Logs once until a start succeeds. Rationale: each later attempt fails for the same reason. */
    private void logOnce(Throwable failure) {
        if (!hasLoggedFailure) {
            hasLoggedFailure = true;
            LOG.warn(
                    "serve-network-failed reason=\"{}\" hint=\"retried automatically; peers can still be found without it\"",
                    ConnectionFailureText.of(failure));
        }
    }
}
