package org.kindling.protocol.ledger;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The finality rules of a network.
 *
 * @param slotMillis the length of a {@link Slot}
 * @param checkpointSlots the number of slots between checkpoints
 * @param stall what happens if a third or more of the weight is absent
 * @param staking the conditions for new validators
 * @param founders the validators at genesis, in ascending order of keys; empty if nothing is ever final
 * @param operators the keys that may declare validators absent in a stalled network; empty unless {@link
 *     Stall#OPERATOR}
 */
public record Voting(
        long slotMillis,
        int checkpointSlots,
        Stall stall,
        Staking staking,
        List<Founder> founders,
        Operators operators) {
    /** The maximum number of validators at genesis. */
    public static final int FOUNDERS_MAX = 256;

    private static final long SLOT_MILLIS_MIN = 200;
    private static final long SLOT_MILLIS_MAX = 3_600_000;

    /** No validators: nothing is final except genesis. */
    public static final Voting NOBODY = new Voting(1_000, 1, Stall.WAIT, Staking.SIMPLE, List.of());

    /** Rules without operators. */
    public Voting(long slotMillis, int checkpointSlots, Stall stall, Staking staking, List<Founder> founders) {
        this(slotMillis, checkpointSlots, stall, staking, founders, Operators.NONE);
    }

    /** What happens if a third or more of the voting weight is absent. */
    public enum Stall {
        /** Nothing becomes final until the absent validators return. */
        WAIT(0),
        /**
         * Inactivity leak: absent validators lose voting weight, never stake, until the others hold more than two
         * thirds.
         */
        LEAK(1),
        /** Nothing becomes final until the absent validators return, or enough operators declare them absent. */
        OPERATOR(2);

        private final int code;

        Stall(int code) {
            this.code = code;
        }

        int code() {
            return code;
        }

        static Stall of(int code) {
            return Arrays.stream(values())
                    .filter(stall -> stall.code == code)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown stall rule " + code));
        }
    }

    /**
     * The operators, which may declare validators permanently absent ({@link Recovery}).
     *
     * @param needed the number of operators that must agree
     * @param keys in ascending order
     */
    public record Operators(int needed, List<PublicKey> keys) {
        /** The maximum number of operators. */
        public static final int MAX = 16;

        /** No operators. */
        public static final Operators NONE = new Operators(0, List.of());

        public Operators {
            keys = Recovery.ascending(keys, MAX, "operators");
            boolean isPossible = keys.isEmpty() ? needed == 0 : needed >= 1 && needed <= keys.size();
            Check.argument(isPossible, "a quorum of %s of %s operators", needed, keys.size());
        }
    }

    /**
     * The conditions and rewards of staking.
     *
     * @param least the minimum stake on a validator, and the minimum that may remain there. Rationale: it limits the
     *     number of validators to the supply divided by it
     * @param lockedBlocks how many blocks released stake stays locked. Rationale: a validator can still be slashed
     *     after it has left
     * @param voteReward units created for each validator whose vote for the latest checkpoint is included in a block
     */
    public record Staking(Amount least, int lockedBlocks, Amount voteReward) {
        /** Any stake is accepted and locked for a hundred blocks; there is no reward. */
        public static final Staking SIMPLE = new Staking(Amount.of(1), 100, Amount.ZERO);

        private static final int LOCKED_BLOCKS_MAX = 10_000_000;

        public Staking {
            Check.argument(!least.isZero(), "the minimum stake is zero");
            Check.argument(
                    lockedBlocks >= 0 && lockedBlocks <= LOCKED_BLOCKS_MAX,
                    "unstaked units are locked for %s blocks, not 0..%s",
                    lockedBlocks,
                    LOCKED_BLOCKS_MAX);
            Check.argument(
                    voteReward.units() <= Amount.MAX_UNITS / (2L * BlockVotes.CAST_MAX),
                    "a reward of %s per vote is too high for one block",
                    voteReward);
        }
    }

    /**
     * A validator at genesis.
     *
     * @param stake part of the supply; it belongs to the address of the key
     */
    public record Founder(PublicKey validator, Amount stake) {
        public Founder {
            Check.argument(!stake.isZero(), "validator %s has no stake", validator);
        }
    }

    public Voting {
        Check.argument(
                slotMillis >= SLOT_MILLIS_MIN && slotMillis <= SLOT_MILLIS_MAX,
                "a slot of %s ms is outside %s ms..1 hour",
                slotMillis,
                SLOT_MILLIS_MIN);
        Check.argument(
                checkpointSlots >= 1 && checkpointSlots <= 1_000,
                "a checkpoint every %s slots is outside 1..1000",
                checkpointSlots);
        Check.argument(founders.size() <= FOUNDERS_MAX, "more than %s validators at genesis", FOUNDERS_MAX);
        Check.argument(
                (stall == Stall.OPERATOR) != operators.keys().isEmpty(),
                "operators are required for the stall rule OPERATOR and not allowed for others");
        founders = List.copyOf(founders);
        for (int i = 1; i < founders.size(); i++) {
            boolean isAscending =
                    founders.get(i - 1).validator().compareTo(founders.get(i).validator()) < 0;
            Check.argument(isAscending, "validators are not in ascending order of keys");
        }
    }

    /** Whether the network has validators, so that blocks can become final. */
    public boolean isOn() {
        return !founders.isEmpty();
    }

    /** The validator set at genesis. */
    public Validators validators() {
        Map<PublicKey, Long> weights = new LinkedHashMap<>();
        founders.forEach(
                founder -> weights.put(founder.validator(), founder.stake().units()));
        return Validators.of(weights);
    }

    /** The total stake at genesis. */
    public Amount stake() {
        Amount sum = Amount.ZERO;
        for (Founder founder : founders) {
            sum = sum.plus(founder.stake());
        }
        return sum;
    }
}
