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
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;

/** Moves staked units into a bond that is locked for a while. What remains is nothing, or enough for a stake. */
public record UnstakeRule(Payload.Unstake payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return context.staking().networkFault().or(() -> {
            Amount staked = state.bonded(Bond.of(context.account(), payload.validator()));
            if (staked.isLessThan(payload.amount())) {
                return Optional.of(Fault.STAKE_TOO_LOW);
            }
            Amount rest = staked.minus(payload.amount());
            return !rest.isZero() && context.staking().isTooSmall(rest)
                    ? Optional.of(Fault.STAKE_TOO_SMALL)
                    : Optional.empty();
        });
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        state.unbond(Bond.of(context.account(), payload.validator()), payload.amount());
        state.bond(Bond.leaving(context.account(), payload.validator(), context.height()), payload.amount());
        stakes.add(payload.validator(), -payload.amount().units());
    }
}
