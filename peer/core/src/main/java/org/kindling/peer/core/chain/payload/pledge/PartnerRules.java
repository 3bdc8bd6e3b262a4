package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.CheckedAccount;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;

/** The acts of a running partnership, besides its reports. */
final class PartnerRules {
    private PartnerRules() {}

    /** Why a partnership has not been opened, or has reached this stage. */
    static Optional<Fault> beforeFault(Partnership.Stage stage, Partnership.Stage closed) {
        return unless(stage != Partnership.Stage.UNKNOWN, Fault.UNKNOWN_PLEDGE)
                .or(() -> unless(stage.isBefore(closed), Fault.PLEDGE_CLOSED));
    }

    /** A partner takes evidence until it has returned a payment. The state of a child is fixed by time alone. */
    static Optional<Fault> evidenceFault(StoredPartner partner) {
        return beforeFault(partner.status().stage(), Partnership.Stage.DECIDED)
                .or(() -> partner.role() == Partnership.Role.PARENT
                        ? beforeFault(partner.stage(), Partnership.Stage.DECIDED)
                        : Optional.empty());
    }

    /** Rationale: the other ledger could otherwise fill the blocks of this one. */
    static Optional<Fault> idleFault(StoredPartner partner, RuleContext context) {
        return unless(
                !PledgingRule.isFree(context) || partner.idleClaims() < Partnership.IDLE_CLAIMS_MAX,
                Fault.FREE_CLAIMS_USED_UP);
    }

    /** Only peers read the URLs. */
    record Locating(PledgeAct.Locate act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            return unless(state.partner(act.pledge()).stage() != Partnership.Stage.UNKNOWN, Fault.UNKNOWN_PLEDGE)
                    .or(() -> unless(state.isAdmin(context.sender()), Fault.PLEDGE_OF_OTHERS));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {}
    }

    record Sending(PledgeAct.Send act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner partner = state.partner(act.pledge());
            Remittance payment = act.payment();
            String name = payment.payerName();
            boolean isOwn = payment.payer().equals(context.account())
                    && (name.isEmpty() || name.equals(StoredNames.of(state, context.sender())));
            return beforeFault(partner.stage(), Partnership.Stage.ENDING)
                    .or(() -> unless(partner.stage() == Partnership.Stage.OPEN, Fault.PARTNER_WAITING))
                    .or(() -> unless(isOwn, Fault.PLEDGE_OF_OTHERS))
                    .or(() -> unless(payment.amount().units() <= partner.sendable(), Fault.PARTNER_LIMIT));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            state.editPartner(act.pledge()).send(act.payment());
            StoredPartner partner = state.partner(act.pledge());
            if (partner.keepsBalances()) {
                CheckedAccount payee = partner.account(act.payment().payee());
                payee.add(state, act.deposit().units());
                if (act.payment().payee().equals(context.account())) {
                    payee.own(state, context.account());
                }
            }
        }
    }

    record Following(PledgeAct.Follow act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner partner = state.partner(act.pledge());
            return evidenceFault(partner)
                    .or(() -> unless(partner.trusted().equals(act.from()), Fault.CLAIM_OUTDATED))
                    .or(() -> idleFault(partner, context));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            state.editPartner(act.pledge()).trust(act.to());
            state.editPartner(act.pledge()).countIdleClaims(1);
        }
    }
}
