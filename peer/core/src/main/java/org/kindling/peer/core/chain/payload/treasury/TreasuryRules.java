package org.kindling.peer.core.chain.payload.treasury;

import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredCharges;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.account.RecoverKeysRule;
import org.kindling.peer.core.chain.payload.member.JoinRule;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.internal.Payloads;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.TransactionBody;

/** Finds the transactions that use a power of the treasury. They have earlier payloads, so the state decides. */
public final class TreasuryRules {
    private TreasuryRules() {}

    /** @param usual the rule of its payload */
    public static PayloadRule select(StateView state, TransactionBody body, PayloadRule usual) {
        if (usual instanceof JoinRule join && state.has(Feature.KEPT_ACCOUNTS)) {
            return new KeepRule(join);
        }
        if (usual instanceof RecoverKeysRule recovery
                && StoredTakeovers.isKept(
                        state, recovery.payload().recovery().content().account())) {
            return new TakeoverRule(recovery.payload().recovery());
        }
        Payload.Answer answer = Payloads.answer(body.payload()).orElse(null);
        return answer != null && StoredCharges.isForTreasury(state, answer.request())
                ? new ChargeRule(answer, usual)
                : usual;
    }
}
