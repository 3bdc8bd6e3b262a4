package org.kindling.protocol.ledger;

import java.util.List;
import org.kindling.protocol.crypto.Hash;

/** A block: a header with its transactions and votes. Validation checks that they match. */
public final class Block {
    /** The maximum total size of the transactions, see {@link #sizeBytes}. */
    public static final int BYTES_MAX = 768 * 1024;

    /** The maximum number of transactions. */
    public static final int TRANSACTIONS_MAX = 8192;

    private final BlockHeader header;
    private final TransactionList transactions;
    private final BlockVotes votes;

    /** A block as received or produced. */
    public Block(BlockHeader header, List<Transaction> transactions, BlockVotes votes) {
        this.header = header;
        this.transactions = TransactionList.of(transactions);
        this.votes = votes;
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

    /** The {@link Transaction#shortId} of each transaction, as a new array. */
    public long[] shortIds() {
        return transactions.shortIds();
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
        return transactions.root().equals(header.transactionRoot());
    }

    /** The RFC 9162 root over the ids of these transactions. */
    public static Hash transactionRoot(List<Transaction> transactions) {
        return TransactionList.of(transactions).root();
    }

    /** The total size of the transactions' canonical encodings, which {@link #BYTES_MAX} limits. */
    public int sizeBytes() {
        return transactions.sizeBytes();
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
