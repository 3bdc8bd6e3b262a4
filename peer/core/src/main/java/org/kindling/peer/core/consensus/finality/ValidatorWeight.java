package org.kindling.peer.core.consensus.finality;

import org.kindling.protocol.Check;

/**
 * A validator in the state of a branch.
 *
 * @param stake in units; determines who makes blocks, and never leaks; 0 if the validator has left
 * @param stakeBefore stake before the last change; equal to the stake once that change is complete
 * @param leaked lost share of the voting weight in sixty-fourths, 0 to 64
 */
record ValidatorWeight(long stake, long stakeBefore, int leaked) {
    static final long STEPS = 64;

    ValidatorWeight {
        Check.argument(stake >= 0 && stakeBefore >= 0, "negative stake: %s, previously %s", stake, stakeBefore);
        Check.argument(leaked >= 0 && leaked <= STEPS, "leaked %s of 64 steps", leaked);
    }

    /** A validator since genesis. */
    static ValidatorWeight founder(long stake) {
        return new ValidatorWeight(stake, stake, 0);
    }

    /** A validator that joins with the current change. */
    static ValidatorWeight joining(long stake) {
        return new ValidatorWeight(stake, 0, 0);
    }

    /** Voting weight among the validators after the last change. */
    long weight() {
        return remaining(stake);
    }

    /** Voting weight among the validators before the last change. */
    long weightBefore() {
        return remaining(stakeBefore);
    }

    /** Rounds up, so that the first step does not remove a small stake. */
    private long remaining(long units) {
        long parts = STEPS - leaked;
        long rest = units % STEPS;
        return units / STEPS * parts + (rest * parts + STEPS - 1) / STEPS;
    }

    ValidatorWeight with(long newStake) {
        return new ValidatorWeight(newStake, stakeBefore, leaked);
    }

    /** This validator after the last change is complete. */
    ValidatorWeight completed() {
        return new ValidatorWeight(stake, stake, leaked);
    }

    /** This validator after so many votes and so many missed ones. */
    ValidatorWeight after(long present, long absent) {
        return new ValidatorWeight(stake, stakeBefore, (int) Math.min(STEPS, Math.max(0, leaked - present) + absent));
    }
}
