package org.kindling.peer.core.chain.payload.member;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredNames;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.PayloadV2;

/** One administrator gives a member another name. */
public record RenameRule(PayloadV2.Rename payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.RENAMING;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (!state.isAdmin(context.sender())) {
            return Optional.of(Fault.APPROVALS_MISSING);
        }
        return state.member(payload.member()).role().isPresent() ? Optional.empty() : Optional.of(Fault.NOT_A_MEMBER);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        state.rename(payload.member(), context.transaction().id());
        StoredNames.set(state, payload.member(), payload.name());
    }
}
