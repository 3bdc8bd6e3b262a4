package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.concurrent.TimeUnit;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.Parameters;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;

/**
 * Passes the time of a wallet to a validator that waits for a second witness of it. Confined to one event loop.
 *
 * <p>Rationale: a wallet refuses an old state, so it would never send the transaction that ends the wait.
 */
final class WalletClocks {
    /** Wallets wait six seconds for an answer. */
    private static final long HOLD_MILLIS = 5_000;

    private static final long POLL_MILLIS = 100;

    private final Vertx vertx;
    private final PeerAccess peer;
    private Future<Void> resumed = Future.succeededFuture();

    WalletClocks(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
    }

    /** If a wallet has just ended the wait, completes when a new state is final, or after five seconds. */
    Future<Void> confirm(RoutingContext context) {
        Instruction word = new Instruction.ConfirmTime(Parameters.height(context, "time").stream()
                .mapToLong(Height::value)
                .findFirst());
        return peer.ask(PeerView::unconfirmedTimeMillis).compose(millis -> {
            if (millis > 0) {
                long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS);
                resumed = peer.instruct(word)
                        .compose(done -> untilFinal(peer.spec().slotAt(millis), endNanos))
                        .otherwiseEmpty();
            }
            return resumed;
        });
    }

    private Future<Void> untilFinal(Slot slot, long endNanos) {
        return peer.ask(view -> view.unconfirmedTimeMillis() > 0
                        || !slot.isAfter(view.finality().last().slot()))
                .compose(isOver -> isOver || System.nanoTime() - endNanos >= 0
                        ? Future.succeededFuture()
                        : vertx.timer(POLL_MILLIS).compose(fired -> untilFinal(slot, endNanos)));
    }
}
