package org.kindling.peer.core.voting;

import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.PeerView.Exit;
import org.kindling.peer.boundary.step.PeerSetup;
import org.kindling.peer.core.chain.Chain;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Slot;

/**
 * Progress of validators that have withdrawn their stake.
 *
 * <p>A change of stakes takes effect when its block is final, and is complete when a later block is final by the votes
 * of both the old and the new validators. An exit is complete when a block is final in whose state the validator has no
 * vote. Rationale: from then on no other branch can require its vote.
 */
public final class ValidatorExits {
    /** Usual number of checkpoints until a change takes effect, until it is complete, and until that is final. */
    private static final int CHECKPOINTS_TO_ACT = 3;

    private static final int CHECKPOINTS_TO_COMPLETE = 3;
    private static final int CHECKPOINTS_TO_BE_FINAL = 2;

    private final Chain chain;
    private final Finality finality;
    private final NetworkSpec spec;
    private final PublicKey own;
    private final Slot signedSource;
    private boolean hasBeenValidator;

    /** @param signed what the local key has signed in earlier runs */
    public ValidatorExits(PeerSetup setup, LastSigned signed, Chain chain, Finality finality) {
        this.chain = chain;
        this.finality = finality;
        this.spec = setup.spec();
        this.own = setup.validator().publicKey();
        this.signedSource = signed.source();
        this.hasBeenValidator = !signed.equals(LastSigned.NOTHING);
    }

    /** Called after every step. */
    public void wake() {
        hasBeenValidator = hasBeenValidator || chain.votesInBlocks().mayVote(own);
    }

    /** A ledger that is older than the votes of the local key may lack its stake, which would look like an exit. */
    public boolean hasBeenValidator() {
        return hasBeenValidator
                && (stage(chain.votesInBlocks(), own) != Exit.Stage.DONE
                        || !signedSource.isAfter(finality.lastFinal().slot()));
    }

    public Exit of(PublicKey validator) {
        BranchFinality head = chain.votesInBlocks();
        Amount stake = Amount.of(head.stakeOf(validator));
        Exit.Stage stage = stage(head, validator);
        return new Exit(stage, stake, stage == Exit.Stage.DONE ? 0 : millis(checkpointsLeft(head, validator)));
    }

    private Exit.Stage stage(BranchFinality head, PublicKey validator) {
        if (head.stakeOf(validator) > 0) {
            return Exit.Stage.STAYS;
        }
        if (!head.mayVote(validator)) {
            // A stake that still waits can take effect before its end does.
            return head.mayPropose(validator) || mayVoteAtLastFinal(validator) ? Exit.Stage.NEEDED : Exit.Stage.DONE;
        }
        return head.hasSuccessors() ? Exit.Stage.NEEDED : Exit.Stage.LAST;
    }

    private boolean mayVoteAtLastFinal(PublicKey validator) {
        return chain.checkpoints()
                .votesAt(finality.persisted().last().block())
                .filter(state -> state.mayVote(validator))
                .isPresent();
    }

    private static int checkpointsLeft(BranchFinality head, PublicKey validator) {
        if (!head.mayVote(validator)) {
            return CHECKPOINTS_TO_BE_FINAL;
        }
        boolean hasActed = !head.proposers().contains(validator);
        return CHECKPOINTS_TO_BE_FINAL + CHECKPOINTS_TO_COMPLETE + (hasActed ? 0 : CHECKPOINTS_TO_ACT);
    }

    private long millis(int checkpoints) {

        return (long) checkpoints
                * spec.voting().checkpointSlots()
                * spec.voting().slotMillis();
    }
}
