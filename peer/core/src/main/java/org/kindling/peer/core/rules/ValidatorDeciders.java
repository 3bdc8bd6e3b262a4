package org.kindling.peer.core.rules;

import java.util.List;
import org.kindling.peer.boundary.RuleStatus;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.RuleChangeRules;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.RuleChange;

/** Administrators or validators approve a change, and validators state that they are ready for a new version. */
record ValidatorDeciders(PeerSetup setup, Chain chain, RuleChangeRules rules) implements Deciders {
    /** Checkpoints in which a validator must have voted to count as running. */
    private static final int LATEST_CHECKPOINTS = 4;

    @Override
    public boolean publishesDecisions() {
        return true;
    }

    @Override
    public boolean mayApprove(PublicKey key) {
        return rules.mayApprove(key, chain.ledgerState());
    }

    @Override
    public boolean needsOwnReadiness(RuleChange change) {
        LedgerState state = chain.ledgerState();
        return RuleChangeRules.isUpgrade(change.content(), state)
                && rules.isApproved(change, state)
                && state.votes().mayVote(setup.validator().publicKey());
    }

    @Override
    public List<PublicKey> unready(RuleChange change) {
        List<PublicKey> ready = change.readyValidators();
        return RuleChangeRules.isUpgrade(change.content(), chain.ledgerState())
                ? chain.votesInBlocks().voters().keys().stream()
                        .filter(validator -> !ready.contains(validator))
                        .toList()
                : List.of();
    }

    @Override
    public int signals(RuleChange change) {
        return 0;
    }

    /** An upgrade also waits until enough of the ready validators run. Rationale: the others stop with it. */
    @Override
    public RuleStatus.Wait waitOf(RuleChange change) {
        LedgerState state = chain.ledgerState();
        if (!rules.isApproved(change, state)) {
            return RuleStatus.Wait.APPROVALS;
        }
        BranchFinality votes = state.votes();
        long since = votes.slot().value()
                - (long) LATEST_CHECKPOINTS * setup.spec().voting().checkpointSlots();
        List<PublicKey> running = change.readyValidators().stream()
                .filter(validator -> votes.hasVotedAfter(validator, since))
                .toList();
        if (RuleChangeRules.isUpgrade(change.content(), state)
                && !votes.voters().isSupermajority(running)) {
            return RuleStatus.Wait.VALIDATORS;
        }
        return RuleChangeRules.isFinal(change.content().from(), state, chain.height())
                ? RuleStatus.Wait.BLOCK
                : RuleStatus.Wait.HEIGHT;
    }

    @Override
    public int unknownVersion(List<RuleChange> proposals) {
        LedgerState state = chain.ledgerState();
        return proposals.stream()
                .filter(change -> change.content().rules().version() > setup.rulesVersionMax()
                        && rules.isApproved(change, state)
                        && rules.isReady(change, state))
                .mapToInt(change -> change.content().rules().version())
                .max()
                .orElse(0);
    }
}
