package org.kindling.peer.core.chain.payload.validator;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.Bond;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.StakingRules;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;

/** Returns unstaked units once they are no longer locked, and burns what slashing takes. */
public record WithdrawalRule(Payload.Withdrawal payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return context.staking().networkFault().or(() -> {
            Amount leaving = state.bonded(bond(context));
            long blocksSince = context.height().value() - payload.unstaked().value();
            if (blocksSince <= context.spec().voting().staking().lockedBlocks() || leaving.isZero()) {
                return Optional.of(Fault.STAKE_LOCKED);
            }
            Amount due = StakingRules.due(state, payload.validator(), leaving);
            return due.equals(payload.amount()) ? Optional.empty() : Optional.of(Fault.STAKE_NOT_DUE);
        });
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        Address bond = bond(context);
        Amount whole = state.bonded(bond);
        state.unbond(bond, whole);
        state.credit(context.account(), payload.amount());
        stakes.burn(whole.minus(payload.amount()));
    }

    private Address bond(RuleContext context) {
        return Bond.leaving(context.account(), payload.validator(), payload.unstaked());
    }
}
