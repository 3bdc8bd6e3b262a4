package org.kindling.peer.boundary;

import java.time.Instant;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Slot;

/** Decisions and offences of validators. */
public sealed interface VotingFact extends Fact {
    /** More than two thirds have voted for this checkpoint; the best chain contains it from now on. */
    record Justified(Slot slot, Height height, Hash block) implements VotingFact {
        @Override
        public Level level() {
            return Level.DEBUG;
        }

        @Override
        public Description description() {
            return Description.of(
                    "justified", Field.of("slot", slot), Field.of("height", height), Field.of("block", block));
        }
    }

    /** This block and all below it are irreversible. */
    record Finalised(Slot slot, Height height, Hash block) implements VotingFact {
        @Override
        public Level level() {
            return Level.DEBUG;
        }

        @Override
        public Description description() {
            return Description.of(
                    "finalised", Field.of("slot", slot), Field.of("height", height), Field.of("block", block));
        }
    }

    /**
     * Finality has stopped or resumed; reported once per outage.
     *
     * @param slots since the last final checkpoint
     */
    record FinalityStalled(boolean isStalled, Slot lastFinal, long slots) implements VotingFact {
        @Override
        public Level level() {
            return isStalled ? Level.WARN : Level.INFO;
        }

        @Override
        public Description description() {
            return Description.of(
                    isStalled ? "finality-stalled" : "finality-resumed",
                    Field.of("lastFinalSlot", lastFinal),
                    Field.of("slots", slots));
        }
    }

    /** Two contradicting checkpoints are final; this peer keeps the one that became final here first. */
    record Conflict(Checkpoint ours, Checkpoint theirs) implements VotingFact {
        @Override
        public Level level() {
            return Level.ERROR;
        }

        @Override
        public Description description() {
            return Description.of("finality-conflict", Field.of("ours", ours), Field.of("theirs", theirs));
        }
    }

    /** A validator has signed two contradicting votes. */
    record Guilty(PublicKey validator, Slot first, Slot second) implements VotingFact {
        @Override
        public Level level() {
            return Level.WARN;
        }

        @Override
        public Description description() {
            return Description.of(
                    "guilty-validator",
                    Field.of("validator", validator),
                    Field.of("first", first),
                    Field.of("second", second));
        }
    }

    /** While its clock was wrong, this validator signed for a future slot; it signs nothing until then (Unix time). */
    record SignedAhead(PublicKey validator, long untilMillis) implements VotingFact {
        @Override
        public Level level() {
            return Level.WARN;
        }

        @Override
        public Description description() {
            return Description.of(
                    "signed-ahead",
                    Field.of("validator", validator),
                    Field.of("until", Instant.ofEpochMilli(untilMillis)));
        }
    }

    /** A second signer uses the key of this validator, so this peer stops signing. */
    record TwinHeard(PublicKey validator, Slot slot) implements VotingFact {
        @Override
        public Level level() {
            return Level.ERROR;
        }

        @Override
        public Description description() {
            return Description.of("twin-validator", Field.of("validator", validator), Field.of("slot", slot));
        }
    }

    /** The corrected clock shows that the votes of the supposed second signer were earlier ones of this validator. */
    record TwinWithdrawn(PublicKey validator) implements VotingFact {
        @Override
        public Level level() {
            return Level.INFO;
        }

        @Override
        public Description description() {
            return Description.of("twin-withdrawn", Field.of("validator", validator));
        }
    }

    /**
     * This validator signs nothing until it has learned from other peers what its key has signed, or has learned it.
     */
    record HistoryMissing(PublicKey validator, boolean isMissing) implements VotingFact {
        @Override
        public Level level() {
            return isMissing ? Level.WARN : Level.INFO;
        }

        @Override
        public Description description() {
            return Description.of(
                    isMissing ? "signing-history-missing" : "signing-history-complete",
                    Field.of("validator", validator));
        }
    }
}
