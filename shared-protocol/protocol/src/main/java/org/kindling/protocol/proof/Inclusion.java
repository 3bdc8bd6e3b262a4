package org.kindling.protocol.proof;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.LeafProof;
import org.kindling.protocol.crypto.MerkleTree;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.crypto.TreeHead;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockBytes;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.TransactionBody;

/**
 * The proof that a transaction is in a block, and that block in a chain. The signatures are left out, because no valid
 * block has a transaction without them.
 *
 * @param siblings in the tree of the block's transactions
 * @param history siblings in the tree of the blocks below the last one of the chain; empty for that block itself
 */
public record Inclusion(TransactionBody body, int index, List<Hash> siblings, BlockHeader header, List<Hash> history) {
    public Inclusion {
        siblings = List.copyOf(siblings);
        history = List.copyOf(history);
    }

    public static Inclusion of(Block block, int index, List<Hash> history) {
        List<Bytes> ids = block.transactions().stream()
                .map(transaction -> transaction.id().bytes())
                .toList();
        return new Inclusion(
                block.transactions().get(index).body(),
                index,
                MerkleTree.inclusionProof(ids, index).siblings(),
                block.header(),
                history);
    }

    /** The same without decoding the other transactions. */
    public static Inclusion of(BlockBytes block, int index, List<Hash> history) throws MalformedException {
        List<Hash> siblings = block.proof(index).siblings();
        return new Inclusion(block.transaction(index).body(), index, siblings, block.header(), history);
    }

    /** Whether the transaction is in the chain that ends with this block. */
    public boolean isBelow(BlockHeader last) {
        LeafProof inBlock =
                new LeafProof(MerkleTree.leafHash(body.id().toArray()), index, header.transactionCount(), siblings);
        if (!MerkleTree.includes(header.transactionRoot(), inBlock)) {
            return false;
        }
        if (header.id().equals(last.id())) {
            return history.isEmpty();
        }
        long size = last.height().value();
        LeafProof inChain = new LeafProof(
                MountainRange.leafHash(header.id()), header.height().value(), size, history);
        return MountainRange.includes(new TreeHead(size, last.historyRoot()), header.id(), inChain);
    }
}
