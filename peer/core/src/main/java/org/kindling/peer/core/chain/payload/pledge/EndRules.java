package org.kindling.peer.core.chain.payload.pledge;

import static org.kindling.peer.core.chain.payload.pledge.ActRule.unless;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.ChildAccount;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredPartner;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Partnership;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Remittance;
import org.kindling.protocol.proof.Evidence;

/** The acts that end a partnership and empty its pledge. */
final class EndRules {
    private EndRules() {}

    private static Optional<Fault> decidedFault(StoredPartner partner) {
        return PartnerRules.beforeFault(partner.stage(), Partnership.Stage.ENDED)
                .or(() -> unless(partner.stage() == Partnership.Stage.DECIDED, Fault.PLEDGE_NOT_OVER));
    }

    record Ending(PledgeAct.End act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner partner = state.partner(act.pledge());
            return PartnerRules.beforeFault(partner.stage(), Partnership.Stage.ENDING)
                    .filter(any -> !partner.lacksNotice())
                    .or(() -> state.isAdmin(context.sender()) ? Optional.empty() : memberFault(partner, context));
        }

        private static Optional<Fault> memberFault(StoredPartner partner, RuleContext context) {
            StateView state = partner.state();
            return unless(
                            partner.role() == Partnership.Role.PARENT
                                    && state.member(context.sender()).role().isPresent(),
                            Fault.PLEDGE_OF_OTHERS)
                    .or(() -> unless(
                            state.clockMillis() >= partner.heardMillis() + partner.silenceMillis(),
                            Fault.PLEDGE_NOT_OVER));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            state.editPartner(act.pledge()).endWithNotice();
        }
    }

    record Returning(PledgeAct.Return act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner partner = state.partner(act.pledge());
            Remittance.Batch batch = act.batch();
            return decidedFault(partner)
                    .or(() -> unless(
                            !batch.payments().isEmpty() && batch.before() == partner.confirmed() + partner.returned(),
                            Fault.CLAIM_OUTDATED))
                    .or(() -> unless(partner.hasSent(batch.digest(), batch.after()), Fault.CLAIM_UNPROVEN));
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            state.editPartner(act.pledge()).enter(Partnership.Stage.DECIDED);
            state.editPartner(act.pledge()).giveBack(act.batch().units());
        }
    }

    /** The paths are checked here, because only the state has their root. That takes hashes, and no signatures. */
    record Exiting(PledgeAct.Exit act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner child = state.partner(act.pledge());
            return decidedFault(child)
                    .or(() -> unless(child.role() == Partnership.Role.PARENT, Fault.PLEDGE_OF_OTHERS))
                    .or(() -> unless(
                            act.balances().stream()
                                    .noneMatch(each ->
                                            child.hasExited(each.choice().account())),
                            Fault.CLAIM_OUTDATED))
                    .or(() -> unless(act.units() <= child.available(), Fault.PARTNER_LIMIT))
                    .or(() -> balancesFault(state, child.root()));
        }

        private Optional<Fault> balancesFault(StateView state, Hash root) {
            Optional<Evidence> evidence = Evidence.decode(act.evidence()).filter(given -> !given.isChecked());
            for (PledgeAct.Balance balance : act.balances()) {
                Optional<ChildAccount> account = evidence.flatMap(paths -> ChildAccount.proven(
                                paths::path, root, balance.choice().account(), state))
                        .filter(proven -> proven.balance().equals(balance.amount()));
                if (account.isEmpty()) {
                    return Optional.of(Fault.CLAIM_UNPROVEN);
                }
                if (!account.get().hasMade(balance.choice(), state)) {
                    return Optional.of(Fault.WRONG_SIGNERS);
                }
            }
            return Optional.empty();
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            StoredPartner.Editor editor = state.editPartner(act.pledge());
            editor.enter(Partnership.Stage.DECIDED);
            act.balances().forEach(each -> editor.exit(each.choice().account(), each.amount()));
        }
    }

    record Releasing(PledgeAct.Release act) implements ActRule {
        @Override
        public Optional<Fault> fault(StateView state, RuleContext context) {
            StoredPartner partner = state.partner(act.pledge());
            return decidedFault(partner)
                    .or(() -> unless(partner.underWay() == 0 && !isClaimable(partner), Fault.PLEDGE_NOT_OVER))
                    .or(() -> unless(
                            act.amount().units() == partner.held()
                                    && state.treasury().map(Address::of).equals(Optional.of(act.treasury())),
                            Fault.CLAIM_OUTDATED));
        }

        private static boolean isClaimable(StoredPartner partner) {
            return partner.role() == Partnership.Role.PARENT && partner.held() > 0 && !partner.isForfeited();
        }

        @Override
        public void apply(StateEditor state, RuleContext context) {
            state.editPartner(act.pledge()).enter(Partnership.Stage.ENDED);
        }
    }
}
