package org.kindling.peer.core.chain.body;

import java.util.List;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;

/** The transactions and votes of a block whose signatures this peer may not have checked yet. */
public record Unverified(List<Transaction> transactions, List<Vote> votes) {
    /** All of them. */
    public static Unverified allOf(Block block) {
        return new Unverified(block.transactions(), block.votes().cast());
    }
}
