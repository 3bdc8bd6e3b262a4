package org.kindling.peer.boundary;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.ledger.Transaction;

/**
 * A part of the mempool, highest fee rate first.
 *
 * @param next the next page has the transactions after this position; empty on the last page
 */
public record MempoolPage(List<Transaction> transactions, Optional<Position> next) {
    public MempoolPage {
        transactions = List.copyOf(transactions);
    }

    /**
     * The position of a transaction, which it keeps until it leaves the mempool. A transaction that waits while all
     * pages are read is thus in exactly one of them.
     *
     * @param feeRate fee in units per KiB, rounded down
     * @param arrival sequence number since the start of the peer; earlier ones go first at equal fee rates
     */
    public record Position(long feeRate, long arrival) implements Comparable<Position> {
        @Override
        public int compareTo(Position other) {
            return feeRate == other.feeRate
                    ? Long.compare(arrival, other.arrival)
                    : Long.compare(other.feeRate, feeRate);
        }
    }
}
