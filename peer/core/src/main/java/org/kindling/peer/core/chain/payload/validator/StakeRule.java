package org.kindling.peer.core.chain.payload.validator;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;

/** Moves units of the sender into its bond with a validator. */
public record StakeRule(Payload.Stake payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return context.staking().networkFault().or(() -> {
            if (state.isGuilty(payload.validator())) {
                return Optional.of(Fault.VALIDATOR_GUILTY);
            }
            return context.staking().isTooSmall(payload.amount())
                    ? Optional.of(Fault.STAKE_TOO_SMALL)
                    : Optional.empty();
        });
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        state.bond(Bond.of(context.account(), payload.validator()), payload.amount());
        stakes.add(payload.validator(), payload.amount().units());
    }
}
