package org.kindling.peer.core.chain.payload.account;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.KeyStatus;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.peer.core.chain.payload.TreasuryGuard;
import org.kindling.protocol.Fault;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.Recovery;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.membership.KeyRecovery;

/** Administrators give an account new signers, after the delay that its owner has chosen or that of a treasury. */
public record RecoverKeysRule(PayloadV2.RecoverKeys payload) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.KEY_CHANGES;
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        KeyRecovery.Content content = payload.recovery().content();
        if (!content.network().equals(context.spec().id()) || state.recoveryMillis(content.account()) == 0) {
            return Optional.of(Fault.RECOVERY_NOT_CHOSEN);
        }
        long sequence = state.keys(Address.of(content.account()))
                .map(KeyStatus::sequence)
                .orElse(0L);
        if (sequence != content.sequence()) {
            return Optional.of(Fault.KEYS_CHANGED_SINCE);
        }
        if (isObjection(state)) {
            return Optional.empty();
        }
        List<Recovery.Approval> approvals = payload.recovery().approvals();
        return context.members()
                .approvalFault(state, approvals, /* isCritical= */ true)
                .or(() -> TreasuryGuard.against(state, context.spec(), approvals)
                        .filter(guard -> guard.isUnwatched(content.account()))
                        .map(guard -> Fault.SIGNER_NEEDED))
                .or(() -> Offices.keysFault(state, context, content.account(), content.signers(), this::store));
    }

    private boolean isObjection(StateView state) {
        return TreasuryGuard.of(state)
                .filter(guard -> guard.isObjection(payload.recovery()))
                .isPresent();
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        store(state);
    }

    private void store(StateEditor state) {
        boolean isObjection = isObjection(state);
        KeyRecovery.Content content = payload.recovery().content();
        Address account = Address.of(content.account());
        AccountKeys present = state.storedKeys(account)
                .map(KeyStatus::keys)
                .orElse(new AccountKeys(Signers.of(content.account()), 0));
        // Makes the signers of an earlier recovery that is due the stored ones, and counts this change.
        state.setKeys(content.account(), present);
        if (!isObjection) {
            long dueMillis = state.clockMillis() + TreasuryGuard.recoveryMillis(state, content.account());
            state.startRecovery(account, new KeyStatus.Pending(content.signers(), dueMillis));
        }
    }
}
