package org.kindling.peer.core.chain.payload.treasury;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.member.JoinRule;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.Grant;
import org.kindling.protocol.membership.MemberRole;

/** A join whose sender is the key of the invitation itself makes an account that the treasury keeps. */
record KeepRule(JoinRule join) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.KEPT_ACCOUNTS;
    }

    private Grant.Content grant() {
        return join.payload().credential().grant().content();
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return join.fault(state, context).or(() -> keptFault(state, context.sender()));
    }

    private Optional<Fault> keptFault(StateView state, PublicKey sender) {
        if (StoredTakeovers.isReserved(state, grant().invitation())) {
            return Optional.of(Fault.ACCOUNT_KEPT);
        }
        if (!sender.equals(grant().invitation())) {
            return Optional.empty();
        }
        // A first key that was replaced must not give its account away.
        if (grant().role() != MemberRole.MEMBER
                || grant().uses() > 1
                || state.keys(Address.of(sender)).isPresent()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        if (state.treasury().isEmpty()) {
            return Optional.of(Fault.NO_TREASURY);
        }
        // No key could claim its balance from the parent.
        return state.isChild() ? Optional.of(Fault.CHILD_LEDGER) : Optional.empty();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        join.apply(state, stakes, context);
        if (context.sender().equals(grant().invitation())) {
            state.setKeys(context.sender(), new AccountKeys(Signers.KEPT, 0));
        }
    }
}
