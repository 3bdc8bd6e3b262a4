package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.PauseAnswers;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.diagnosis.NoMember;

/**
 * Whether this peer can serve its ledger: disk writes succeed, the chain is caught up and does not pause, and there is
 * a link, or a reason to work without one. Trackers play no part. In a private network it is also a member.
 *
 * <p>A peer may work without a link if it knows no other peer, or if it has blocks and found no link for half a minute.
 *
 * <p>Rationale: after an outage of the whole network the first peer must become ready alone, because orchestrators
 * start the second one only then. The delay lets a restarted peer find a running network and catch up with it first. A
 * peer without blocks has nothing to serve.
 */
public final class Readiness {
    static final long SEARCH_MILLIS = 30_000;

    private final PeerAccess peer;
    private final LongSupplier clockMillis;
    private final PeerAccess.Subscription subscription;
    private volatile long aloneSinceMillis;

    /** @param clockMillis a monotonic clock */
    Readiness(PeerAccess peer, LongSupplier clockMillis) {
        this.peer = peer;
        this.clockMillis = clockMillis;
        this.aloneSinceMillis = clockMillis.getAsLong();
        this.subscription = peer.listen(this::observe);
    }

    public static Readiness of(PeerAccess peer) {
        return new Readiness(peer, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    private void observe(Fact fact) {
        if (fact instanceof Fact.LinkClosed closed && closed.links() == 0) {
            aloneSinceMillis = clockMillis.getAsLong();
        }
    }

    /** Fails with the reason if the peer is not ready. */
    public Future<Void> check() {
        return peer.ask(Observation::of).map(observed -> {
            require(observed);
            return null;
        });
    }

    public void close() {
        subscription.cancel();
    }

    private record Observation(
            PeerView.Sync sync,
            boolean hasBlocks,
            int links,
            int known,
            Optional<Instant> pausedUntil,
            Optional<NoMember> shutOut) {
        static Observation of(PeerView view) {
            return new Observation(
                    view.sync(),
                    !view.head().height().isGenesis(),
                    view.links().size(),
                    view.neighbourhood().known(),
                    PauseAnswers.until(view),
                    NoMember.of(view).filter(refused -> view.spec().membership().isPrivate()));
        }
    }

    private void require(Observation observed) {
        observed.shutOut().ifPresent(refused -> {
            throw new RequestRejected(
                    Problem.unavailable(refused.text()).because(refused.fault().slug(), Map.of()));
        });
        PeerView.Sync sync = observed.sync();
        if (!peer.vitals().isStorageFine()) {
            throw ApiError.STORAGE_FAILED.rejection("the disk refuses to write; see the peer's log");
        }
        if (!sync.isCaughtUp()) {
            throw ApiError.SYNCING.rejection(
                    sync.height().value(), sync.target().value());
        }
        boolean isSearching = clockMillis.getAsLong() - aloneSinceMillis < SEARCH_MILLIS;
        if (observed.links() == 0 && observed.known() > 0 && (isSearching || !observed.hasBlocks())) {
            throw ApiError.ISOLATED.rejection(observed.known());
        }
        observed.pausedUntil().ifPresent(until -> {
            throw PauseAnswers.rejection(until);
        });
    }
}
