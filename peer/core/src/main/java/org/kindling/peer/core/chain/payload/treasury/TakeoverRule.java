package org.kindling.peer.core.chain.payload.treasury;

import java.util.Optional;
import org.kindling.peer.core.chain.entry.StateEditor;
import org.kindling.peer.core.chain.entry.StateView;
import org.kindling.peer.core.chain.entry.StoredHolders;
import org.kindling.peer.core.chain.entry.StoredTakeovers;
import org.kindling.peer.core.chain.payload.Offices;
import org.kindling.peer.core.chain.payload.PayloadRule;
import org.kindling.peer.core.chain.payload.RuleContext;
import org.kindling.peer.core.chain.payload.StakeChanges;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.internal.Feature;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.membership.KeyRecovery;

/**
 * The recovery of a kept account. The treasury's signers each send one that names an invitation, as their vote. One
 * that this invitation approves then gives the account its signers at once.
 */
record TakeoverRule(KeyRecovery recovery) implements PayloadRule {
    @Override
    public Feature feature() {
        return Feature.KEPT_ACCOUNTS;
    }

    private PublicKey account() {
        return recovery.content().account();
    }

    private PublicKey namedKey() {
        return recovery.content().signers().keys().get(0);
    }

    private boolean isApprovedBy(PublicKey key) {
        return recovery.approvals().stream()
                .anyMatch(approval -> approval.operator().equals(key));
    }

    private Optional<StoredTakeovers.Offer> used(StateView state) {
        return StoredTakeovers.offer(state, account()).filter(offer -> isApprovedBy(offer.invitation()));
    }

    @Override
    public Optional<Fault> fault(StateView state, RuleContext context) {
        if (!recovery.content().network().equals(context.spec().id())
                || state.member(account()).role().isEmpty()) {
            return Optional.of(Fault.NOT_A_MEMBER);
        }
        // No number of changes: a recovery that administrators meant must not count as a vote.
        if (recovery.content().sequence() != 0) {
            return Optional.of(Fault.RECOVERY_NOT_CHOSEN);
        }
        int needed = state.signers(state.treasury().orElseThrow()).needed();
        return used(state)
                .map(offer -> offer.voters().size() < needed
                        ? Optional.of(Fault.TAKEOVER_UNSIGNED)
                        : Offices.keysFault(
                                state, context, account(), recovery.content().signers(), this::handOver))
                .orElseGet(() -> voteFault(state, context.sender()));
    }

    private Optional<Fault> voteFault(StateView state, PublicKey sender) {
        if (!isApprovedBy(sender) || !StoredTakeovers.signsForTreasury(state, sender)) {
            return Optional.of(Fault.TAKEOVER_UNSIGNED);
        }
        boolean isNew = !StoredTakeovers.isReserved(state, namedKey()) && state.uses(namedKey()) == 0;
        return StoredTakeovers.offer(state, account())
                .filter(offer -> offer.invitation().equals(namedKey()))
                .map(offer -> Optional.of(Fault.ALREADY_BOOKED)
                        .filter(any -> offer.voters().contains(sender)))
                .orElse(isNew ? Optional.empty() : Optional.of(Fault.INVITATION_USED_UP));
    }

    private void handOver(StateEditor state) {
        StoredTakeovers.end(state, account());
        state.setKeys(account(), new AccountKeys(recovery.content().signers(), 0));
    }

    @Override
    public void apply(StateEditor state, StakeChanges stakes, RuleContext context) {
        if (used(state).isPresent()) {
            handOver(state);
            StoredHolders.note(state, account(), context.sender());
        } else {
            StoredTakeovers.vote(state, account(), namedKey(), context.sender());
        }
    }
}
