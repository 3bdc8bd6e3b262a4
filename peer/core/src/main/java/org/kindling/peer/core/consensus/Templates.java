package org.kindling.peer.core.consensus;

import java.util.List;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionList;

/** Assembles the next block for a {@link Producer}. */
public interface Templates {
    /**
     * Everything of the next block but its seal. A miner also replaces the time while it searches a nonce.
     *
     * @param fields with the earliest valid time; with proof of work the seal contains the required target
     * @param staleAtMillis time from which a block with this content would be invalid, Unix milliseconds
     */
    record Template(BlockHeader.Fields fields, List<Transaction> transactions, BlockVotes votes, long staleAtMillis) {
        public Template {
            transactions = TransactionList.of(transactions);
        }
    }

    /** The head on which the next template builds. */
    Hash head();

    /** A counter that changes whenever a new template would contain other transactions. */
    long changes();

    /** Maximum distance of a block's time ahead of the clock that other peers accept, in milliseconds. */
    long aheadMillisMax();

    /**
     * A template on top of the head for this producer. Its time is the given one, or the earliest valid one after it.
     */
    Template next(Address producer, long timeMillis);
}
