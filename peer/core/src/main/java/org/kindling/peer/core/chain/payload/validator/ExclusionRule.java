package org.kindling.peer.core.chain.payload.validator;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Recovery;

/** Any statement that validators are lost may be included; finality decides whether it has an effect. */
public record ExclusionRule(Payload.GoOn payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        // The replay of the validators knows roles but no keys, so no block may have an approval that does not count.
        List<PublicKey> arbiters = context.spec().voting().operators().keys();
        if (payload.recovery().approvals().stream()
                .map(Recovery.Approval::operator)
                .anyMatch(key -> arbiters.contains(key) ? Offices.isDormant(state, key) : state.isReplaced(key))) {
            return Optional.of(Fault.KEY_REPLACED);
        }
        return context.spec().voting().isOn() ? Optional.empty() : Optional.of(Fault.STAKING_UNKNOWN);
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        // LedgerTransition applies it together with the votes of the block.
    }

    @Override
    public boolean administers(StateView state, PublicKey sender) {
        return state.isAdmin(sender);
    }
}
