package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;

/** The acts that bring an account of a checked child to its owner. */
final class LeaveRules {
    private LeaveRules() {}

    /** Whether a payment needs no signature of its payer. */
    static boolean serves(CheckedAccount payer, Remittance payment) {
        return payer.demanded() > 0
                && payer.demanded() <= payment.amount().units()
                && payer.owner().equals(Optional.of(payment.payee()));
    }

    record Leaving(PledgeAct.Leave act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner child = state.partner(act.pledge());
            CheckedAccount account = child.account(act.choice());
            Address owner = act.choice().payee();
            boolean isFree = PledgingRule.isFree(context);
            return PartnerRules.beforeFault(child.stage(), Partnership.Stage.ENDED)
                    .or(() -> unless(
                            child.keepsBalances()
                                    && (isFree || owner.equals(context.account()))
                                    && account.owner().orElse(owner).equals(owner),
                            Fault.PLEDGE_OF_OTHERS))
                    .or(() -> unless(!isFree || account.balance() > 0, Fault.BALANCE_TOO_LOW))
                    .or(() -> act.total() == 0
                            ? unless(account.owner().isEmpty(), Fault.CLAIM_OUTDATED)
                            : noticeFault(child, account));
        }

        private Optional<Fault> noticeFault(StoredPartner child, CheckedAccount account) {
            return PartnerRules.beforeFault(child.stage(), Partnership.Stage.ENDING)
                    .or(() -> unless(account.demanded() == 0 && act.total() > account.spent(), Fault.CLAIM_OUTDATED))
                    .or(() -> unless(act.total() <= account.spent() + account.balance(), Fault.BALANCE_TOO_LOW));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            StoredPartner child = state.partner(act.pledge());
            CheckedAccount account = child.account(act.choice());
            account.own(state, act.choice().payee());
            if (act.total() > 0) {
                long silentMillis = Math.max(state.clockMillis(), child.heardMillis() + child.silenceMillis());
                account.giveNotice(state, act.total(), silentMillis + child.noticeMillis());
                child.journal().append(state, context.transaction());
            }
        }
    }

    record Withdrawing(PledgeAct.Withdraw act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner parent = state.partner(act.pledge());
            Remittance payment = act.payment();
            return PartnerRules.beforeFault(parent.stage(), Partnership.Stage.ENDING)
                    .or(() -> unless(parent.role() == Partnership.Role.CHILD, Fault.PLEDGE_OF_OTHERS))
                    .or(() -> unless(serves(parent.account(payment.payer()), payment), Fault.CLAIM_OUTDATED))
                    .or(() -> unless(
                            !parent.account(payment.payer()).held().isLessThan(payment.amount()),
                            Fault.BALANCE_TOO_LOW))
                    .or(() -> unless(payment.amount().units() <= parent.sendable(), Fault.PARTNER_LIMIT));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            state.debit(act.payment().payer(), act.payment().amount());
            state.credit(act.pledge().address(), act.payment().amount());
            state.editPartner(act.pledge()).send(act.payment());
        }
    }

    /** The balances are in this state, so it has no evidence. An overdue notice ends the child with it. */
    record Exiting(PledgeAct.Exit act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner child = state.partner(act.pledge());
            boolean isDue = child.stage() == Partnership.Stage.DECIDED
                    || act.balances().stream()
                            .anyMatch(each -> child.account(each.choice()).isOverdue());
            return PartnerRules.beforeFault(child.stage(), Partnership.Stage.ENDED)
                    .or(() -> unless(isDue, Fault.PLEDGE_NOT_OVER))
                    .or(() -> unless(
                            act.evidence().isEmpty()
                                    && act.balances().stream()
                                            .allMatch(each -> isOwed(child.account(each.choice()), each)),
                            Fault.CLAIM_OUTDATED));
        }

        private static boolean isOwed(CheckedAccount account, PledgeAct.Balance claimed) {
            return account.balance() == claimed.amount().units()
                    && account.owner().equals(Optional.of(claimed.choice().payee()));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            StoredPartner child = state.partner(act.pledge());
            if (!child.status().hasEnded()) {
                state.editPartner(act.pledge()).end();
            }
            new EndRules.Exiting(act).apply(state, context);
            for (PledgeAct.Balance paid : act.balances()) {
                child.account(paid.choice()).add(state, -paid.amount().units());
                child.account(paid.choice()).countSpent(state, paid.amount().units());
            }
        }
    }
}
