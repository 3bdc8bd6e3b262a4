package org.kindling.peer.core.chain.payload.books;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Progress;
import org.kindling.protocol.ledger.Request;

/** Opens requests that are not in the state yet. */
public record AskRule(Payload.Ask payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BOOKS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return payload.requests(context.account()).stream()
                .flatMap(request -> newRequestFault(state, request).stream())
                .findFirst();
    }

    static Optional<Fault> newRequestFault(StateView state, Request request) {
        if (!state.progress(request).equals(Progress.NONE)
                || !state.progress(state.blinding().twin(request)).equals(Progress.NONE)) {
            return Optional.of(Fault.ALREADY_BOOKED);
        }
        return request.from().equals(request.payee())
                ? Optional.of(Fault.WRONG_DIRECTION)
                : BookingRule.directionFault(state, request.purpose(), request.payer(), request.payee());
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        payload.requests(context.account()).forEach(state::open);
    }
}
