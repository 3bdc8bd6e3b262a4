package org.kindling.peer.core.chain.payload.account;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Inheritance;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Payment;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.membership.MemberRole;

/** Brings one part of what a fork inherits. A key that the fork knows already keeps its role. */
public record InheritRule(PayloadV2.Inherit payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return payload.part().books().equals(Inheritance.Books.NONE) ? Feature.FORKS : Feature.BOOKS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        // InheritanceGate proves the part, before any other check.
        return Optional.empty();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        for (Inheritance.Member member : payload.part().members()) {
            if (!state.member(member.key()).isKnown()) {
                state.setMember(member.key(), new MemberEntry(Optional.of(MemberRole.MEMBER), 0));
            }
        }
        payload.part().named().forEach(member -> StoredNames.add(state, member.key(), member.name()));
        payload.part().keys().forEach(keys -> state.setKeys(keys.account(), keys.keys()));
        Inheritance.Books books = payload.part().books();
        for (Inheritance.Member member : books.removed()) {
            if (!state.member(member.key()).isKnown()) {
                state.setMember(member.key(), new MemberEntry(Optional.empty(), 1));
            }
        }
        for (Payment debt : books.debts()) {
            // The inherited balances contain the borrowed units, which are no supply. A reward may have arrived
            // already.
            state.debit(debt.to(), debt.amount());
            stakes.burn(debt.amount());
        }
        books.entries().forEach(entry -> state.setNumber(entry.address(), entry.value()));
        books.pledges().stream()
                .filter(PledgeAct.Open.class::isInstance)
                .forEach(open -> state.editPartner(open.pledge()).inherit());
    }

    @Override
    public List<Payment> payments() {
        return payload.part().balances();
    }
}
