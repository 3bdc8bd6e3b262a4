package org.kindling.protocol.ledger;

import org.kindling.protocol.CanonicalCursor;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.LeafProof;
import org.kindling.protocol.crypto.MerkleTree;
import org.kindling.protocol.schema.BlockMessage;
import org.kindling.protocol.schema.TransactionBodyMessage;
import org.kindling.protocol.schema.TransactionMessage;

/**
 * An encoded block that was checked before, of which only the header and the requested parts are decoded.
 *
 * <p>Rationale: a history or a proof needs one of thousands of transactions, and the others are skipped by their
 * lengths.
 */
public final class BlockBytes {
    private final byte[] bytes;
    private final BlockHeader header;
    /** Where the field of each transaction begins, and last where they end. */
    private final int[] fields;

    private BlockBytes(byte[] bytes, BlockHeader header, int[] fields) {
        this.bytes = bytes;
        this.header = header;
        this.fields = fields;
    }

    /**
     * @param bytes must not change afterwards
     * @throws MalformedException unless a header is followed by as many transactions as it states
     */
    public static BlockBytes of(byte[] bytes) throws MalformedException {
        try {
            CanonicalCursor in = new CanonicalCursor(bytes);
            BlockHeader header = LedgerReader.header(
                    in.nested(BlockMessage.HEADER_FIELD_NUMBER).rest());
            int[] fields = new int[header.transactionCount() + 1];
            fields[0] = in.position();
            for (int i = 1; i < fields.length; i++) {
                in.skip(BlockMessage.TRANSACTIONS_FIELD_NUMBER);
                fields[i] = in.position();
            }
            if (in.hasMore()) {
                in.skip(BlockMessage.VOTES_FIELD_NUMBER);
            }
            in.end();
            return new BlockBytes(bytes, header, fields);
        } catch (CanonicalCursor.Unexpected e) {
            throw unreadable(e);
        }
    }

    public BlockHeader header() {
        return header;
    }

    /** @param index below the count in the header */
    public Transaction transaction(int index) throws MalformedException {
        return LedgerReader.ownTransaction(encoded(index).rest());
    }

    private CanonicalCursor encoded(int index) {
        return new CanonicalCursor(bytes, fields[index], fields[index + 1])
                .nested(BlockMessage.TRANSACTIONS_FIELD_NUMBER);
    }

    public BlockVotes votes() throws MalformedException {
        try {
            CanonicalCursor in = new CanonicalCursor(bytes, fields[fields.length - 1], bytes.length);
            return OnePassReader.votes(in, BlockMessage.VOTES_FIELD_NUMBER);
        } catch (CanonicalCursor.Unexpected | IllegalArgumentException | ArithmeticException e) {
            throw unreadable(e);
        }
    }

    /** The sum of the fees of all transactions. */
    public Amount fees() throws MalformedException {
        try {
            long sum = 0;
            for (int i = 0; i < fields.length - 1; i++) {
                CanonicalCursor body = encoded(i).nested(TransactionMessage.BODY_FIELD_NUMBER);
                body.skip(TransactionBodyMessage.NETWORK_FIELD_NUMBER);
                body.number(TransactionBodyMessage.BRANCH_FIELD_NUMBER);
                body.skip(TransactionBodyMessage.SENDER_FIELD_NUMBER);
                body.number(TransactionBodyMessage.NONCE_FIELD_NUMBER);
                sum = Math.addExact(sum, body.number(TransactionBodyMessage.FEE_FIELD_NUMBER));
            }
            return Amount.of(sum);
        } catch (CanonicalCursor.Unexpected | IllegalArgumentException | ArithmeticException e) {
            throw unreadable(e);
        }
    }

    /**
     * The path from a transaction to the root in the header. Hashes all transactions, and decodes none.
     *
     * @throws MalformedException if they have another root
     */
    public LeafProof proof(int index) throws MalformedException {
        byte[] leaves = new byte[header.transactionCount() * Hash.SIZE];
        try {
            for (int i = 0; i < fields.length - 1; i++) {
                CanonicalCursor body = encoded(i).nested(TransactionMessage.BODY_FIELD_NUMBER);
                Hash id = LedgerCodec.transactionId(bytes, body.position(), body.position() + body.size());
                MerkleTree.writeLeafHash(id, leaves, i * Hash.SIZE);
            }
        } catch (CanonicalCursor.Unexpected e) {
            throw unreadable(e);
        }
        LeafProof proof = MerkleTree.proofOfLeafHashes(leaves, index);
        if (!MerkleTree.includes(header.transactionRoot(), proof)) {
            throw new MalformedException(Fault.BLOCK_TRANSACTION_ROOT, "transactions that do not match their header");
        }
        return proof;
    }

    private static MalformedException unreadable(RuntimeException cause) {
        return new MalformedException(Fault.UNREADABLE, "a block: " + cause.getMessage(), cause);
    }
}
