package org.kindling.peer.shell.api.wallet;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.shell.PeerAccess;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PayloadV2;

/**
 * Holds back answers about a ledger whose beginning this peer knows to be missing: they would show no members, no
 * treasury and no balances. A request waits a moment, and then fails with {@link ApiError#LEDGER_BEHIND}.
 */
final class LedgerGate {
    private static final long POLL_MILLIS = 50;
    private static final int POLLS_MAX = 30;
    /** More than a founding has. */
    private static final int FIRST_TRANSACTIONS = 64;

    private final Vertx vertx;
    private final PeerAccess peer;
    private final Optional<Address> executor;
    private volatile boolean isOpen;

    LedgerGate(Vertx vertx, PeerAccess peer) {
        this.vertx = vertx;
        this.peer = peer;
        this.executor = peer.spec()
                .inheritance()
                .map(origin -> Address.of(origin.executor().publicKey()));
    }

    /** Succeeds once the route can be answered. */
    Future<Void> await(ApiRoute<?, ?> route) {
        return isOpen && !route.equals(PeerRoutes.MEMBERS) ? Future.succeededFuture() : await(route, POLLS_MAX);
    }

    private Future<Void> await(ApiRoute<?, ?> route, int polls) {
        return peer.ask(view -> missing(route, view)).compose(missing -> {
            if (missing.isEmpty()) {
                return Future.succeededFuture();
            }
            return polls == 0
                    ? Future.failedFuture(ApiError.LEDGER_BEHIND.rejection(missing.get()))
                    : vertx.timer(POLL_MILLIS).compose(over -> await(route, polls - 1));
        });
    }

    private Optional<String> missing(ApiRoute<?, ?> route, PeerView view) {
        // A peer that is refused would wait for ever, and has errors with a better remedy.
        if (view.membership().refusal().isPresent()) {
            return Optional.empty();
        }
        if (view.history().vouched().isPresent()) {
            return Optional.of("this peer has " + view.head().height().value() + " of at least "
                    + view.history().vouched().get().height().value() + " blocks");
        }
        if (lacksInheritance(view::account)) {
            return Optional.of(
                    "this fork still lacks balances and members, which the peer of its founder enters from the file"
                            + " inheritance.txs beside its --network");
        }
        isOpen = isOpen || isInheritanceFinal(view);
        if (!isOpen && (route.equals(PeerRoutes.PROOF) || route.path().startsWith(PeerRoutes.STATEMENT.path()))) {
            return Optional.of("what this fork inherits is not final yet");
        }
        return Optional.of("the name of the treasury is in no block yet")
                .filter(any -> route.equals(PeerRoutes.MEMBERS) && isBeingFounded(view));
    }

    private boolean lacksInheritance(StateView state) {
        return executor.isPresent()
                && state.account(executor.get()).nonce()
                        < peer.spec().inheritance().orElseThrow().parts();
    }

    /** A state that has left the memory is one of a long stall, which must not close these routes. */
    private boolean isInheritanceFinal(PeerView view) {
        return executor.isEmpty()
                || !view.finality().isOn()
                || view.stateAfter(view.finality().last().block())
                        .filter(state -> lacksInheritance(state::account))
                        .isEmpty();
    }

    /** Until the treasury has its name, {@code founder} would mean the first peer. */
    private static boolean isBeingFounded(PeerView view) {
        return view.mempoolSize() > 0
                && view.ownValidator().share() >= 1
                && view.mempool(FIRST_TRANSACTIONS).stream()
                        .filter(waiting -> waiting.body().nonce() == 0 && PayloadKind.of(waiting) == PayloadKind.RENAME)
                        .map(waiting -> (PayloadV2.Rename) waiting.body().payload())
                        .anyMatch(naming -> naming.name().equals(view.spec().name()));
    }
}
