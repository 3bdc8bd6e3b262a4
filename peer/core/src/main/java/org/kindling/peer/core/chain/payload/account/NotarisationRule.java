package org.kindling.peer.core.chain.payload.account;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.Payload;

/** Any hash may be notarised, also more than once. */
public record NotarisationRule(Payload.Notarisation payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.BASICS;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return Optional.empty();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        // The block holds the hash.
    }
}
