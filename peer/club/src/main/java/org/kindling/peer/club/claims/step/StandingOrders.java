package org.kindling.peer.club.claims.step;

import java.util.List;
import java.util.function.BooleanSupplier;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.core.books.Claims;
import org.kindling.peer.core.books.LateStops;
import org.kindling.peer.core.books.RequestRegister;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.state.ActiveRules;
import org.kindling.protocol.ledger.Transaction;

/**
 * The {@link Claims} of standing orders. A peer that makes blocks submits them.
 *
 * @param isMining counts only in a network without validators
 * @param startedMillis since when this peer runs
 */
public record StandingOrders(BooleanSupplier isMining, long startedMillis)
        implements ClaimSource<RequestRegister, RequestRegister.Entry> {
    /** Periods begin at whole minutes. */
    private static final long MINUTE_MILLIS = 60_000;

    private static final long HEARING_STEP_MILLIS = 2_000;

    /** Knows of an outage only by the pauses of the ledger. */
    public StandingOrders(BooleanSupplier isMining) {
        this(isMining, 0);
    }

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
    public List<RequestRegister.Entry> entries(RequestRegister register) {
        return register.entries();
    }

    @Override
    public boolean isCandidate(StateView state, RequestRegister.Entry order) {
        return order.progress(state).isCollectable();
    }

    @Override
    public Object occasion(PeerView view, List<RequestRegister.Entry> orders, long nowMillis) {
        long step = LateStops.isHearing(view, startedMillis, nowMillis) ? nowMillis / HEARING_STEP_MILLIS : 0;
        return List.of(view.head().block(), edition(view, nowMillis), step, orders);
    }

    @Override
    public List<Transaction> due(PeerView view, List<RequestRegister.Entry> orders, long nowMillis) {
        return Claims.due(view, orders, startedMillis, nowMillis);
    }
}
