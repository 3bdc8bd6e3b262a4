package org.kindling.peer.core.chain.payload.pledge;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.proof.Evidence;

/** Moves the units of an act into or out of its pledge, if the rule of that act allows it. */
public record PledgingRule(Payload.Pledging payload) implements PayloadRule {
    @Override
    public Feature feature() {
        PledgeAct act = payload.act();
        boolean isNew = act instanceof PledgeAct.Leave
                || act instanceof PledgeAct.Withdraw
                || act instanceof PledgeAct.Open open && Evidence.isChecked(open.evidence());
        return isNew ? Feature.CHECKED_CHILDREN : Feature.PLEDGES;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        PledgeAct act = payload.act();
        if (!context.spec().voting().isOn()) {
            return Optional.of(Fault.NO_VALIDATORS);
        }
        return act.fold(new Selector(state))
                .fault(state, context)
                .or(() -> ActRule.unless(
                        !payload.isFree() || act.sender() != PledgeAct.Sender.ANY || maySendFree(context),
                        Fault.PLEDGE_OF_OTHERS));
    }

    private boolean maySendFree(RuleContext context) {
        PublicKey key = payload.act() instanceof PledgeAct.Leave notice
                ? notice.choice().account()
                : payload.act().pledge().collector().publicKey();
        return context.transaction().body().fee().isZero() && context.sender().equals(key);
    }

    static boolean isFree(RuleContext context) {
        return context.transaction().body().payload().isFree();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        PledgeAct act = payload.act();
        act.fold(new Selector(state)).apply(state, context);
        Address pledge = act.pledge().address();
        for (PledgeAct.Payout payout : act.payouts()) {
            state.debit(pledge, payout.amount());
            state.credit(payout.to(), payout.amount());
        }
    }

    @Override
    public List<Payment> payments() {
        PledgeAct act = payload.act();
        return act.deposit().isZero()
                ? List.of()
                : List.of(new Payment(act.pledge().address(), act.deposit()));
    }

    private record Selector(StateView state) implements PledgeAct.Cases<ActRule> {
        @Override
        public ActRule openTab(PledgeAct.OpenTab act) {
            return new TabRules.Opening(act);
        }

        @Override
        public ActRule notice(PledgeAct.Notice act) {
            return new TabRules.Noticing(act);
        }

        @Override
        public ActRule settle(PledgeAct.Settle act) {
            return new TabRules.Settling(act);
        }

        @Override
        public ActRule open(PledgeAct.Open act) {
            return new OpenRule(act);
        }

        @Override
        public ActRule locate(PledgeAct.Locate act) {
            return new PartnerRules.Locating(act);
        }

        @Override
        public ActRule send(PledgeAct.Send act) {
            return new PartnerRules.Sending(act);
        }

        @Override
        public ActRule follow(PledgeAct.Follow act) {
            return new PartnerRules.Following(act);
        }

        @Override
        public ActRule report(PledgeAct.Report act) {
            return new ReportRule(act);
        }

        @Override
        public ActRule end(PledgeAct.End act) {
            return new EndRules.Ending(act);
        }

        @Override
        public ActRule giveBack(PledgeAct.Return act) {
            return new EndRules.Returning(act);
        }

        @Override
        public ActRule exit(PledgeAct.Exit act) {
            return state.partner(act.pledge()).keepsBalances()
                    ? new LeaveRules.Exiting(act)
                    : new EndRules.Exiting(act);
        }

        @Override
        public ActRule leave(PledgeAct.Leave act) {
            return new LeaveRules.Leaving(act);
        }

        @Override
        public ActRule withdraw(PledgeAct.Withdraw act) {
            return new LeaveRules.Withdrawing(act);
        }

        @Override
        public ActRule release(PledgeAct.Release act) {
            return new EndRules.Releasing(act);
        }
    }
}
