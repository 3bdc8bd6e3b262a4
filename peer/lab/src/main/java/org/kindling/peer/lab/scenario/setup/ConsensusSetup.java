package org.kindling.peer.lab.scenario.setup;

import org.kindling.protocol.ledger.Voting;

/**
 * Block production and finality of a simulated network.
 *
 * @param isByStake whether validators take turns to make blocks; if not, all peers mine
 * @param validators how many of the first peers vote, all with the same stake; 0 for no votes
 * @param slotMillis length of a slot
 * @param checkpointSlots slots from one checkpoint to the next
 * @param isPrivate whether only members may connect
 */
public record ConsensusSetup(
        boolean isByStake,
        int validators,
        long slotMillis,
        int checkpointSlots,
        Voting.Stall stall,
        boolean isPrivate) {
    /** Proof of work without votes. */
    public static final ConsensusSetup BY_WORK = new ConsensusSetup(false, 0, 1_000, 1, Voting.Stall.WAIT, false);

    private static final int SLOTS_A_BLOCK = 4;

    /** Validators take turns and vote in every slot. */
    public ConsensusSetup(int validators, long slotMillis, Voting.Stall stall) {
        this(true, validators, slotMillis, 1, stall, false);
    }

    /** The same in a private network. */
    public ConsensusSetup privately() {
        return new ConsensusSetup(isByStake, validators, slotMillis, checkpointSlots, stall, true);
    }

    /** Proof of work, with validators that vote about once for each block. */
    public static ConsensusSetup byWorkWithVotes(int validators) {
        return new ConsensusSetup(
                false,
                validators,
                SimulatedSpec.INTERVAL_MILLIS / SLOTS_A_BLOCK,
                SLOTS_A_BLOCK,
                Voting.Stall.WAIT,
                false);
    }

    boolean hasVotes() {
        return validators > 0;
    }
}
