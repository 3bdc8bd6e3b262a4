package org.kindling.peer.shell.disk;

import java.util.ArrayList;
import java.util.List;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Transaction;

/** Some transactions of a block, in their order. */
public record Excerpt(BlockHeader header, List<Location> transactions) {
    public Excerpt {
        transactions = List.copyOf(transactions);
    }

    /** With all transactions of a block. */
    public static Excerpt all(Block block) {
        List<Location> all = new ArrayList<>();
        for (Transaction transaction : block.transactions()) {
            all.add(new Location(new ChainPosition(block.height(), all.size()), block.id(), transaction));
        }
        return new Excerpt(block.header(), all);
    }
}
