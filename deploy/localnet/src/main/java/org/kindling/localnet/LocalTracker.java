package org.kindling.localnet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.kindling.localnet.process.Await;
import org.kindling.peer.shell.disk.store.RememberedPort;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NodeId;
import org.kindling.tracker.Tracker;
import org.kindling.tracker.TrackerMemory;
import org.kindling.tracker.TrackerOptions;

/**
 * The tracker of a local network, which can be killed, replaced by a liar and started again, always
 * with the same port and key. Changes are made by one thread; the state can be read by any.
 */
public final class LocalTracker {
    static final String LOOPBACK = "127.0.0.1";

    private final Vertx vertx;
    private final Path portFile;
    private final KeyPair key = KeyPair.generate(new SecureRandom());
    private final Set<NodeId> misled = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Tracker honest;
    private volatile @Nullable FalseTracker liar;
    /** 0 before the first start. */
    private volatile int port;

    /** @param portFile remembers the port for the next run of the network */
    LocalTracker(Vertx vertx, Path portFile) {
        this.portFile = portFile;
        this.vertx = vertx;
    }

    /** Runs the honest tracker, unless it runs already. */
    public void start() {
        if (honest == null) {
            kill();
            Tracker started = Await.result(
                    RememberedPort.in(portFile).listen(port, this::listen, Tracker::port), "the tracker did not start");
            port = started.port();
            honest = started;
        }
    }

    private Future<Tracker> listen(int wanted) {
        // The peers of this JVM need the other half.
        TrackerOptions options = TrackerMemory.fit(
                TrackerOptions.standard(), Runtime.getRuntime().maxMemory() / 2);
        return Tracker.start(vertx, options.with(key).listeningOn(LOOPBACK, wanted));
    }

    /** Runs a tracker in its place that names only peers that do not exist. */
    public void lie() {
        if (liar == null) {
            kill();
            liar = Await.result(FalseTracker.start(vertx, port, key, misled::add), "the lying tracker did not start");
        }
    }

    public void kill() {
        Tracker oneRunning = honest;
        FalseTracker otherRunning = liar;
        honest = null;
        liar = null;
        Await.result(oneRunning == null ? Future.succeededFuture() : oneRunning.close(), "the tracker did not stop");
        Await.result(
                otherRunning == null ? Future.succeededFuture() : otherRunning.close(), "the tracker did not stop");
    }

    public String url() {
        return "http://" + LOOPBACK + ":" + port;
    }

    public boolean isRunning() {
        return honest != null || isLying();
    }

    public boolean isLying() {
        return liar != null;
    }

    /** The peers that have received a false answer. */
    public Set<NodeId> misled() {
        return Set.copyOf(misled);
    }
}
