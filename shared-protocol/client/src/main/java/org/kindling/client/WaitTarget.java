package org.kindling.client;

import java.io.IOException;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.protocol.Check;

/** How far a transaction must be confirmed. */
public sealed interface WaitTarget {
    /** The transaction is on the peer's disk. */
    record Logged() implements WaitTarget {
        @Override
        public boolean isMetBy(TransactionAnswer transaction) {
            return true;
        }
    }

    /** The transaction is at this depth on the best chain; its own block counts as 1. */
    record Available(int depth) implements WaitTarget {
        public Available {
            Check.argument(depth >= 1, "a depth is at least 1, not %s", depth);
        }

        @Override
        public boolean isMetBy(TransactionAnswer transaction) {
            return transaction.inclusion().isPresent()
                    && transaction.inclusion().get().depth() >= depth;
        }
    }

    /** The transaction cannot be reverted. */
    record Final() implements WaitTarget {
        @Override
        public boolean isMetBy(TransactionAnswer transaction) {
            return transaction.status() == Confirmation.FINAL;
        }

        @Override
        public void requireReachable(PeerClient peer) throws IOException {
            if (peer.finality().state() == FinalitySummary.State.OFF) {
                throw new RefusedException(
                        RefusedException.Reason.NO_VALIDATORS,
                        "no block in this network becomes final, because it has no validators; wait for a depth"
                                + " instead");
            }
        }
    }

    /** @param transaction not dropped */
    boolean isMetBy(TransactionAnswer transaction);

    /** @throws RefusedException if no transaction in the network of this peer can reach the target */
    default void requireReachable(PeerClient peer) throws IOException {}

    /**
     * As {@link #isMetBy}, for any transaction.
     *
     * @throws NotConfirmedException if waiting longer is of no use
     */
    default boolean isReached(TransactionAnswer transaction, PeerClient peer) throws IOException {
        if (transaction.status() == Confirmation.DROPPED) {
            throw new NotConfirmedException(
                    NotConfirmedException.Reason.DROPPED,
                    transaction.id(),
                    "was dropped: "
                            + transaction
                                    .drop()
                                    .map(TransactionAnswer.Drop::reason)
                                    .orElse(""));
        }
        if (this instanceof Final && transaction.status() == Confirmation.CONFLICT) {
            throw new NotConfirmedException(
                    NotConfirmedException.Reason.CONFLICT,
                    transaction.id(),
                    "is undecided and may still count, so do not send it again: "
                            + peer.finality().words());
        }
        return isMetBy(transaction);
    }
}
