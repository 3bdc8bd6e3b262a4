package org.kindling.peer.core.mempool;

import java.util.Comparator;
import org.kindling.peer.boundary.MempoolPage;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Transaction;

/**
 * A waiting transaction with frequently used derived values.
 *
 * @param position unique, because arrivals are
 */
record WaitingTransaction(Transaction transaction, Address sender, Amount cost, MempoolPage.Position position) {
    /** Highest fee rate first. */
    static final Comparator<WaitingTransaction> BEST_FIRST = Comparator.comparing(WaitingTransaction::position);

    static WaitingTransaction of(Transaction transaction, long arrival) {
        return new WaitingTransaction(
                transaction,
                transaction.sender(),
                transaction.cost(),
                new MempoolPage.Position(rate(transaction), arrival));
    }

    long feeRate() {
        return position.feeRate();
    }

    /** The product cannot overflow: an amount has 53 bits. */
    private static long rate(Transaction transaction) {
        return transaction.body().fee().units() * 1024 / transaction.sizeBytes();
    }

    Hash id() {
        return transaction.id();
    }

    long shortId() {
        return transaction.shortId();
    }

    long nonce() {
        return transaction.body().nonce();
    }

    int sizeBytes() {
        return transaction.sizeBytes();
    }

    Amount fee() {
        return transaction.body().fee();
    }

    long expiry() {
        return transaction.body().expiry().value();
    }

    @Override
    public String toString() {
        return id().shortHex() + " nonce " + nonce() + " fee rate " + feeRate();
    }
}
