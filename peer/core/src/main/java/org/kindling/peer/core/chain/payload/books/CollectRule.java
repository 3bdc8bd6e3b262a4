package org.kindling.peer.core.chain.payload.books;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.Mandates;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/** Moves the next due periods of an order, as far as the payer's balance and credit go. */
public record CollectRule(Payload.Collect payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BOOKS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        Request order = payload.order();
        Progress progress = state.progress(order);
        if (!Mandates.permits(state, order)) {
            return Optional.of(progress.equals(Progress.NONE) ? Fault.UNKNOWN_REQUEST : Fault.REQUEST_CLOSED);
        }
        if (payload.first() != progress.paid()
                || payload.periods() > progress.arrears(order.schedule(), state.clockMillis())) {
            return Optional.of(Fault.NOT_DUE);
        }
        if (!context.sender().equals(order.collector().publicKey())
                || !context.transaction().body().fee().isZero()) {
            return Optional.of(Fault.NOT_A_PARTY);
        }
        return payload.amount().units() <= StoredCharges.funds(state, order, state.funds(order.payer()))
                ? BookingRule.debtFault(state, order.purpose(), List.of(new Payment(order.payee(), payload.amount())))
                : Optional.of(Fault.BALANCE_TOO_LOW);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        Request order = payload.order();
        Progress after = state.progress(order).paying(payload.periods());
        state.setProgress(order, after);
        if (after.arrears(order.schedule(), state.clockMillis()) == 0) {
            Mandates.notePaidUp(state, order);
        }
        // In this order, so that no sum ever exceeds the largest amount.
        state.debit(order.from(), payload.amount());
        state.credit(order.payee(), payload.amount());
    }
}
