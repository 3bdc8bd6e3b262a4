package org.kindling.peer.club.claims.step;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.Claims;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.protocol.ledger.Request;
import org.kindling.protocol.ledger.Transaction;

/**
 * The {@link Claims} of standing orders. A peer that makes blocks submits them.
 *
 * @param isMining counts only in a network without validators
 */
public record StandingOrders(BooleanSupplier isMining) implements ClaimSource<RequestRegister, Request> {
    /** Periods begin at whole minutes. */
    private static final long MINUTE_MILLIS = 60_000;

    @Override
    public boolean isOwnJob(PeerView view) {
        return StateView.of(view::account).orders() > 0
                && ClaimSource.isCurrent(view)
                && (view.spec().voting().isOn() ? view.ownValidator().share() > 0 : isMining.getAsBoolean());
    }

    @Override
    public Object edition(PeerView view, long nowMillis) {
        return List.of(
                StateView.of(view::account).orders(), ActiveRules.clockAt(view.spec(), nowMillis) / MINUTE_MILLIS);
    }

    @Override
    public List<Request> entries(RequestRegister register) {
        return register.entries().stream().map(RequestRegister.Entry::request).toList();
    }

    @Override
    public boolean isCandidate(StateView state, Request order) {
        return state.progress(order).isCollectable();
    }

    @Override
    public Object occasion(PeerView view, List<Request> orders, long nowMillis) {
        return List.of(view.head().block(), edition(view, nowMillis), orders);
    }

    @Override
    public List<Transaction> due(PeerView view, List<Request> orders, long nowMillis) {
        return Claims.due(view, orders, nowMillis);
    }
}
