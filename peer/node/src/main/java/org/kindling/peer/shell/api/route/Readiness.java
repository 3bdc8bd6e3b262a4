package org.kindling.peer.shell.api.route;

import io.vertx.core.Future;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.kindling.api.status.StatusAnswer;
import org.kindling.http.Problem;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.boundary.RuleFact;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.answer.PauseAnswers;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.peer.shell.diagnosis.NoMember;

/**
 * Whether this peer can serve its ledger: disk writes succeed, the chain is caught up and does not pause, and there is
 * a link, or a reason to work without one. Trackers play no part. In a private network it is also a member.
 * It does not lack the key of a validator that the network misses.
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
        return observed().mapEmpty();
    }

    /**
     * As {@link #check}, and a validator must be able to vote, so that the next one may be restarted. Finality is not
     * needed, and a validator that only waits for a second peer is ready once it has searched in vain.
     */
    public Future<Void> checkWithValidator() {
        return observed().map(observed -> {
            if (observed.isHindered() && !(observed.needsPeer() && observed.links() == 0 && !isSearching())) {
                throw refusal("not-voting", "its validator could not vote now");
            }
            // On an empty disk it may not know yet that it is a validator.
            if (observed.links() == 0 && !observed.hasBlocks() && isSearching()) {
                throw refusal("isolated", "it has no block and no link yet");
            }
            return null;
        });
    }

    private Future<Observation> observed() {
        return peer.ask(view -> Observation.of(view, peer)).map(observed -> {
            require(observed);
            return observed;
        });
    }

    private static RequestRejected refusal(String reason, String words) {
        return new RequestRejected(Problem.unavailable(words).because(reason, Map.of()));
    }

    private boolean isSearching() {
        return clockMillis.getAsLong() - aloneSinceMillis < SEARCH_MILLIS;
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
            Optional<NoMember> shutOut,
            Optional<StatusAnswer.MissingKey> missingKey,
            boolean isHindered,
            boolean needsPeer,
            boolean isOutdated) {
        static Observation of(PeerView view, PeerAccess peer) {
            return new Observation(
                    view.sync(),
                    !view.head().height().isGenesis(),
                    view.links().size(),
                    view.neighbourhood().known(),
                    PauseAnswers.until(view),
                    NoMember.of(view).filter(refused -> view.spec().membership().isPrivate()),
                    peer.absentKey().flatMap(key -> key.report(view)),
                    view.attendance().isOwnHindered(),
                    /* needsPeer= */ view.ownValidator().historyWait() == PeerView.HistoryWait.LINK
                            || view.unconfirmedTimeMillis() > 0,
                    /* isOutdated= */ view.rules().versionNeeded() > 0);
        }
    }

    private void require(Observation observed) {
        observed.shutOut().ifPresent(refused -> {
            throw refusal(refused.fault().slug(), refused.text());
        });
        observed.missingKey().ifPresent(missing -> {
            throw refusal("validator-key-missing", missing.words() + "; " + missing.remedy());
        });
        PeerView.Sync sync = observed.sync();
        if (!peer.vitals().isStorageFine()) {
            throw ApiError.STORAGE_FAILED.rejection("the disk refuses to write; see the peer's log");
        }
        if (observed.isOutdated()) {
            throw ApiError.UPDATE_NEEDED.rejection(RuleFact.UpdateNeeded.REMEDY);
        }
        if (!sync.isCaughtUp()) {
            throw ApiError.SYNCING.rejection(
                    sync.height().value(), sync.target().value());
        }
        if (observed.links() == 0 && observed.known() > 0 && (isSearching() || !observed.hasBlocks())) {
            throw ApiError.ISOLATED.rejection(observed.known());
        }
        observed.pausedUntil().ifPresent(until -> {
            throw PauseAnswers.rejection(until);
        });
    }
}
