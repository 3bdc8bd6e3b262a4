package org.kindling.peer.shell.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.kindling.http.Monitored;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.api.route.Readiness;

/** The metrics and probes of a peer, for a listener without a token. */
public final class MonitoredPeer implements Monitored {
    private final PeerAccess peer;
    private final Metrics metrics;
    private final Readiness readiness;

    /** Follows the peer for as long as that runs. */
    public MonitoredPeer(Vertx vertx, PeerAccess peer) {
        this.peer = peer;
        this.metrics = new Metrics(vertx, peer);
        this.readiness = Readiness.of(peer);
    }

    @Override
    public Future<String> metrics() {
        return metrics.scrape();
    }

    @Override
    public Future<?> live() {
        return peer.ask(PeerView::node);
    }

    @Override
    public Future<Optional<String>> unready() {
        return readiness
                .checkWithValidator()
                .map(Optional.<String>empty())
                .recover(failure -> failure instanceof RequestRejected rejected
                        ? Future.succeededFuture(Optional.of(rejected.problem().reason()))
                        : Future.failedFuture(failure));
    }
}
