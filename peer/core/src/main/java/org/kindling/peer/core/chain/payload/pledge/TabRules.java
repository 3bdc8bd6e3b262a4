package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredTabs;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Tab;

/** The acts of a tab. */
final class TabRules {
    private TabRules() {}

    private static Optional<Fault> openFault(StateView state, Tab tab) {
        return switch (state.tab(tab.pledge()).stage()) {
            case UNKNOWN -> Optional.of(Fault.UNKNOWN_PLEDGE);
            case OPEN -> Optional.empty();
            case CLOSED -> Optional.of(Fault.PLEDGE_CLOSED);
        };
    }

    /** A child has no tabs. Rationale: an exit pays only accounts with keys. */
    record Opening(PledgeAct.OpenTab act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            return unless(context.sender().equals(act.tab().payer()), Fault.PLEDGE_OF_OTHERS)
                    .or(() -> unless(!state.isChild(), Fault.CHILD_LEDGER))
                    .or(() -> unless(state.tab(act.pledge()).stage() == Tab.Stage.UNKNOWN, Fault.PLEDGE_EXISTS));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            StoredTabs.open(state, act.pledge());
        }
    }

    /** An administrator gives it for a payer that is removed, or has lost its key. */
    record Noticing(PledgeAct.Notice act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            Tab tab = act.tab();
            return openFault(state, tab)
                    .or(() -> unless(
                            context.sender().equals(tab.payer()) || state.isAdmin(context.sender()),
                            Fault.PLEDGE_OF_OTHERS))
                    .or(() -> unless(state.clockMillis() >= tab.untilMillis(), Fault.PLEDGE_NOT_OVER))
                    .or(() -> unless(StoredTabs.dueMillis(state, act.pledge()) == 0, Fault.CLAIM_OUTDATED));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            StoredTabs.giveNotice(state, act.tab());
        }
    }

    record Settling(PledgeAct.Settle act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            return openFault(state, act.tab())
                    .or(() -> unless(state.tab(act.pledge()).paid() == act.paid(), Fault.CLAIM_OUTDATED))
                    .or(() -> act.closes() ? closingFault(state, context) : countFault(context));
        }

        private Optional<Fault> closingFault(StateView state, RuleContext context) {
            boolean isPayee = context.account().equals(act.tab().payee()) && !PledgingRule.isFree(context);
            boolean isUsedUp = act.total() == act.tab().amount().units();
            return unless(isPayee || isUsedUp || StoredTabs.isDue(state, act.pledge()), Fault.PLEDGE_NOT_OVER);
        }

        /** Rationale: a payer could otherwise fill blocks with cheques of one unit. */
        private static Optional<Fault> countFault(RuleContext context) {
            return unless(
                    !PledgingRule.isFree(context)
                            || context.transaction().body().nonce() < Tab.FREE_CLAIMS_MAX,
                    Fault.FREE_CLAIMS_USED_UP);
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            StoredTabs.settle(state, act.pledge(), act.total(), act.closes());
        }
    }
}
