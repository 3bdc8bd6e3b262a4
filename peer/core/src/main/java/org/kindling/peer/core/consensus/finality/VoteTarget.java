package org.kindling.peer.core.consensus.finality;

import java.util.Optional;
import org.kindling.protocol.ledger.Slot;

/**
 * Selects the checkpoint that a validator votes for, usually that of the current slot.
 *
 * <p>Only a link between two consecutive checkpoints makes one final. If votes take more than a slot to reach the next
 * proposer, votes for every slot never form such a link. So while nothing becomes final, every other checkpoint is
 * skipped at first, and voted for once the one before it is justified.
 *
 * <p>Rationale: the choice depends only on the head and the clock, so validators with the same head choose the same
 * target without coordination. Every sixteenth checkpoint is never skipped, which brings validators that missed a vote
 * back into step.
 */
public final class VoteTarget {
    private static final int NORMAL_LAG = 4;
    private static final int PAIR = 2;
    private static final int IN_STEP = 16;

    private VoteTarget() {}

    /**
     * Slots that determine the choice, as found in the blocks up to the head and in the own votes.
     *
     * @param source source of the vote
     * @param lastFinal the latest final checkpoint
     * @param signed the latest target this validator has voted for
     * @param interval slots from one checkpoint to the next
     */
    public record Position(Slot source, Slot lastFinal, Slot signed, int interval) {}

    /**
     * @param now the slot of the current checkpoint
     * @return the slot of the target; empty if it is better to wait
     */
    public static Optional<Slot> at(Slot now, Position position) {
        Slot next = position.source().plus(position.interval());
        long number = now.value() / position.interval();
        boolean isNormal = isWithin(now, position.lastFinal(), position);
        boolean isOpen =
                isWithin(now, position.source(), position) && next.isAfter(position.signed()) && number % IN_STEP != 0;
        if (isNormal || next.equals(now)) {
            return Optional.of(now);
        }
        if (isOpen) {
            return Optional.of(next);
        }
        return number % PAIR == 0 ? Optional.of(now) : Optional.empty();
    }

    private static boolean isWithin(Slot now, Slot earlier, Position position) {
        return now.value() - earlier.value() <= (long) NORMAL_LAG * position.interval();
    }
}
