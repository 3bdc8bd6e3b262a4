package org.kindling.peer.core.chain.payload.member;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.PayloadV2;

/** One administrator replaces the secret of a private network. */
public record RenewSecretRule(PayloadV2.RenewSecret payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.SECRET_RENEWAL;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (!context.spec().membership().isPrivate()) {
            return Optional.of(Fault.NOT_PRIVATE);
        }
        return state.isAdmin(context.sender()) ? Optional.empty() : Optional.of(Fault.APPROVALS_MISSING);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        state.renew(payload.secret());
    }
}
