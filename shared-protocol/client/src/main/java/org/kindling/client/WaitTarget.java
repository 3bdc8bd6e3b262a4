package org.kindling.client;

import java.io.IOException;
import java.util.Optional;
import org.kindling.api.chain.Confirmation;
import org.kindling.api.chain.FinalitySummary;
import org.kindling.api.ledger.TransactionAnswer;
import org.kindling.client.internal.DirectRoute;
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
            if (isContested(transaction, peer)) {
                return false;
            }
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

    /** A block can include a replaced transaction, so it is dropped only once its rival has reached this target. */
    private boolean isContested(TransactionAnswer dropped, PeerClient peer) throws IOException {
        Optional<String> sender = dropped.drop().flatMap(TransactionAnswer.Drop::contested);
        Optional<Long> nonce = dropped.drop().flatMap(TransactionAnswer.Drop::nonce);
        return sender.isPresent()
                && nonce.isPresent()
                && new DirectRoute(peer, peer.network())
                        .user(sender.get(), nonce.get())
                        .filter(user -> !user.id().equals(dropped.id()) && isMetBy(user))
                        .isEmpty();
    }
}
