package org.kindling.peer.core.chain.payload.account;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;

/** Pays the payees. */
public record TransferRule(Payload.Transfer payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return payload.reference().isPresent() ? Feature.REFERENCES : Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return Optional.empty();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        // The payments are its whole effect.
    }

    @Override
    public List<Payment> payments() {
        return payload.payments();
    }
}
