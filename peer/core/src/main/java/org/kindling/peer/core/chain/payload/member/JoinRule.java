package org.kindling.peer.core.chain.payload.member;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.MemberEntry;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

/** Admits the sender with the role that its invitation grants. */
public record JoinRule(Payload.Join payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return grant().role() == MemberRole.VALIDATOR_ADMIN ? Feature.DUAL_ROLE : Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return context.spec().membership().isOn()
                ? context.members().joinFault(state, context.sender(), payload.credential(), context.height())
                : Optional.of(Fault.MEMBERSHIP_UNKNOWN);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        state.use(grant().invitation());
        StoredNames.set(state, context.sender(), grant().name());
        context.members().assign(state, stakes, context.sender(), new MemberEntry(Optional.of(grant().role()), 0));
        TreasuryGuard.admit(
                state,
                context.spec(),
                context.sender(),
                payload.credential().grant().approvals());
    }

    private Grant.Content grant() {
        return payload.credential().grant().content();
    }
}
