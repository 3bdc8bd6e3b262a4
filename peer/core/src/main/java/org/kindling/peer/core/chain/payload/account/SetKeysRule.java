package org.kindling.peer.core.chain.payload.account;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.PresentKeys;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.PayloadV2;

/** The signers of an account change its keys at once. Only a network with administrators can recover keys. */
public record SetKeysRule(PayloadV2.SetKeys payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.KEY_CHANGES;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        return payload.keys().recoveryMillis() > 0
                        && !context.spec().membership().isOn()
                ? Optional.of(Fault.MEMBERSHIP_UNKNOWN)
                : Offices.keysFault(
                        state,
                        context,
                        context.sender(),
                        payload.keys().signers(),
                        after -> store(after, context.sender()));
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        store(state, context.sender());
    }

    private void store(StateEditor state, PublicKey account) {
        state.setKeys(account, PresentKeys.toStore(state, account, payload.keys()));
    }
}
