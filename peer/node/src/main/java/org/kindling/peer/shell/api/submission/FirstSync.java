package org.kindling.peer.shell.api.submission;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;

/**
 * Holds back answers that depend on nonces and marks until a peer that has just started has heard from the others.
 *
 * <p>Rationale: after a break, or from a backup, it would offer a nonce that is used, and acknowledge a void payment.
 * It waits only briefly for a link, because payments are also taken while all others are off.
 */
public final class FirstSync {
    private static final long LINK_WAIT_MILLIS = 3_000;
    /** For the waiting transactions of a new link. */
    private static final long LINK_AGE_MILLIS = 500;
    /** After this time, blocks that others withhold no longer hold payments up. */
    private static final long SYNC_WAIT_MILLIS = 60_000;

    private static final long REQUEST_WAIT_MILLIS = 4_000;
    private static final long POLL_MILLIS = 50;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final long startNanos = System.nanoTime();
    private volatile boolean isOver;

    public FirstSync(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
    }

    /** Fails with {@code syncing} if a request cannot wait that long. */
    Future<Void> await() {
        return isOver ? Future.succeededFuture() : await(elapsedMillis() + REQUEST_WAIT_MILLIS);
    }

    private Future<Void> await(long endMillis) {
        return peer.ask(view -> {
                    if (hasHeard(view)) {
                        isOver = true;
                    } else if (elapsedMillis() > endMillis) {
                        throw ApiError.SYNCING.rejection(
                                view.sync().height().value(),
                                view.sync().target().value());
                    }
                    return isOver;
                })
                .compose(isDone -> isDone
                        ? Future.succeededFuture()
                        : vertx.timer(POLL_MILLIS).compose(over -> await(endMillis)));
    }

    private boolean hasHeard(PeerView view) {
        long elapsed = elapsedMillis();
        List<PeerView.Link> links = view.links();
        if (links.isEmpty() || elapsed > SYNC_WAIT_MILLIS) {
            return elapsed > LINK_WAIT_MILLIS || view.neighbourhood().known() == 0;
        }
        long now = System.currentTimeMillis();
        return !isBehind(view)
                && (elapsed > LINK_WAIT_MILLIS + LINK_AGE_MILLIS
                        || links.stream()
                                        .noneMatch(link -> link.height()
                                                .isAbove(view.head().height()))
                                && links.stream().anyMatch(link -> now - link.sinceMillis() > LINK_AGE_MILLIS));
    }

    /** Whether it knows the headers of more blocks than the one that may be on its way. */
    static boolean isBehind(PeerView view) {
        return view.sync().target().isAbove(view.sync().height().next());
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
