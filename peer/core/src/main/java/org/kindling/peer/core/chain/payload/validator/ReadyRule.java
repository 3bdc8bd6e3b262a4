package org.kindling.peer.core.chain.payload.validator;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.PayloadV2;

/** Gives an appointed validator its weight, at its first sign of life. */
public record ReadyRule(PayloadV2.Ready payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.AWAITED_VALIDATORS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (!PresentKeys.lasts(state, context.sender())) {
            return Optional.of(Fault.KEY_REPLACED);
        }
        return state.isAwaited(context.sender()) && !state.isGuilty(context.sender())
                ? Optional.empty()
                : Optional.of(Fault.NOT_AWAITED);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        state.setAwaited(context.sender(), false);
        stakes.appoint(context.sender(), context.members().appointedStake());
    }
}
