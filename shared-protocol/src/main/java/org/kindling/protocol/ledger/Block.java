package org.kindling.protocol.ledger;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MerkleTree;

/** A block: a header with its transactions and votes. Validation checks that they match. */
public final class Block {
    /** The maximum total size of the transactions, see {@link #sizeBytes}. */
    public static final int BYTES_MAX = 768 * 1024;

    /** The maximum number of transactions. */
    public static final int TRANSACTIONS_MAX = 8192;

    private final BlockHeader header;
    private final List<Transaction> transactions;
    private final BlockVotes votes;
    private final int sizeBytes;
    /** Computed on first use, because blocks from the own disk are read without it. */
    private volatile @Nullable Hash transactionRoot;

    /** A block as received or produced. */
    public Block(BlockHeader header, List<Transaction> transactions, BlockVotes votes) {
        this.header = header;
        this.transactions = List.copyOf(transactions);
        this.votes = votes;
        int bytes = 0;
        for (Transaction transaction : this.transactions) {
            bytes += transaction.sizeBytes();
        }
        this.sizeBytes = bytes;
    }

    /** A block without votes and evidence. */
    public Block(BlockHeader header, List<Transaction> transactions) {
        this(header, transactions, BlockVotes.NONE);
    }

    public BlockHeader header() {
        return header;
    }

    /** The transactions, in the order in which they are applied. */
    public List<Transaction> transactions() {
        return transactions;
    }

    /** The votes and slashing evidence. */
    public BlockVotes votes() {
        return votes;
    }

    /** The header's id, which is also the block's. */
    public Hash id() {
        return header.id();
    }

    public Height height() {
        return header.height();
    }

    /** Whether the header has the root of these transactions. */
    public boolean hasTransactionRoot() {
        Hash root = transactionRoot;
        if (root == null) {
            root = transactionRoot(transactions);
            transactionRoot = root;
        }
        return root.equals(header.transactionRoot());
    }

    /** The RFC 9162 root over the ids of these transactions. */
    public static Hash transactionRoot(List<Transaction> transactions) {
        byte[] leaves = new byte[transactions.size() * Hash.SIZE];
        int count = 0;
        for (Transaction transaction : transactions) {
            transaction.writeLeafHash(leaves, count++ * Hash.SIZE);
        }
        return MerkleTree.rootOfLeafHashes(leaves);
    }

    /** The total size of the transactions' canonical encodings, which {@link #BYTES_MAX} limits. */
    public int sizeBytes() {
        return sizeBytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Block that
                && header.equals(that.header)
                && transactions.equals(that.transactions)
                && votes.equals(that.votes);
    }

    @Override
    public int hashCode() {
        return header.hashCode();
    }

    @Override
    public String toString() {
        return header + " with " + transactions.size() + " transactions";
    }
}
