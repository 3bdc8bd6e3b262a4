package org.kindling.peer.shell;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.LongSupplier;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.Claims;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.peer.shell.books.IndexedRequests;
import org.kindling.peer.shell.pledge.PledgeCollector;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the {@link Claims} of standing orders and those of pledges, on a peer that makes blocks. Confined to the
 * peer's event loop.
 */
final class Collector {
    private static final Logger LOG = LoggerFactory.getLogger(Collector.class);

    private static final long LOOK_MILLIS = 500;

    /** Periods begin at whole minutes. */
    private static final long MINUTE_MILLIS = 60_000;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final LongSupplier nowMillis;
    private final IndexedRequests requests = new IndexedRequests();
    private final PledgeCollector pledges;
    private Moment judged = Moment.IDLE;
    private List<Request> orders = List.of();
    private long timer = -1;
    private boolean isStopped;

    /** All that can change what is due. */
    private record Moment(Hash head, long orders, long minute) {
        static final Moment IDLE = new Moment(Hash.ZERO, 0, 0);
    }

    Collector(Vertx vertx, PeerAccess peer, LongSupplier nowMillis) {
        this.vertx = vertx;
        this.peer = peer;
        this.nowMillis = nowMillis;
        this.pledges = new PledgeCollector(peer, nowMillis);
    }

    /** Begins, or waits for the next look. */
    void start() {
        if (!isStopped) {
            timer = vertx.setTimer(
                    LOOK_MILLIS,
                    fired -> peer.ask(this::moment)
                            .compose(this::collect)
                            .onFailure(error -> LOG.debug("no standing orders are collected now: {}", error.toString()))
                            .eventually(pledges::collect)
                            .onComplete(done -> start()));
        }
    }

    void stop() {
        isStopped = true;
        vertx.cancelTimer(timer);
    }

    private Moment moment(PeerView view) {
        long agreed = StateView.of(view::account).orders();
        boolean isOwnJob = agreed > 0
                && view.sync().isCaughtUp()
                && view.unconfirmedTimeMillis() == 0
                && (view.spec().voting().isOn()
                        ? view.ownValidator().share() > 0
                        : peer.vitals().isMining());
        long clock = ActiveRules.clockAt(view.spec(), nowMillis.getAsLong());
        return isOwnJob ? new Moment(view.head().block(), agreed, clock / MINUTE_MILLIS) : Moment.IDLE;
    }

    private Future<?> collect(Moment now) {
        if (now.equals(Moment.IDLE) || now.equals(judged)) {
            return Future.succeededFuture();
        }
        boolean isKnown = now.orders() == judged.orders() && now.minute() == judged.minute();
        return (isKnown ? Future.succeededFuture(orders) : read(now))
                .compose(known -> peer.ask(view -> {
                    StateView state = view::account;
                    orders = known.stream()
                            .filter(order -> state.progress(order).isCollectable())
                            .toList();
                    judged = now;
                    return Claims.due(view, orders, nowMillis.getAsLong());
                }))
                .compose(claims -> Future.join(claims.stream().map(peer::submit).toList()));
    }

    /** Fails until the index has the head. */
    private Future<List<Request>> read(Moment now) {
        return peer.ask(view -> view.head().height())
                .compose(height -> peer.askIndex(index -> {
                    if (height.isAbove(index.height())) {
                        throw new IllegalStateException(
                                "the index lacks block " + now.head().shortHex());
                    }
                    return requests.in(index).stream()
                            .map(RequestRegister.Entry::request)
                            .toList();
                }));
    }
}
