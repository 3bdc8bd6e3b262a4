package org.kindling.protocol.ledger;

import java.util.List;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalWriter;
import org.kindling.protocol.schema.BlockMessage;

/**
 * The encoded parts of a block, ready to be written into a file or a message.
 *
 * @param votes empty if the block has none
 */
public record EncodedBlock(Bytes header, List<Transaction> transactions, Bytes votes) {
    /** Encodes the header and the votes; transactions keep their encoding. */
    public static EncodedBlock of(Block block) {
        return new EncodedBlock(
                Bytes.wrap(LedgerCodec.encode(block.header())),
                block.transactions(),
                block.votes().isEmpty() ? Bytes.EMPTY : Bytes.wrap(LedgerCodec.encode(block.votes())));
    }

    /** The length of the encoded block. */
    public int size() {
        return CanonicalWriter.size(BlockMessage.HEADER_FIELD_NUMBER, header.size())
                + size(BlockMessage.TRANSACTIONS_FIELD_NUMBER, transactions)
                + (votes.isEmpty() ? 0 : CanonicalWriter.size(BlockMessage.VOTES_FIELD_NUMBER, votes.size()));
    }

    /** The length of a repeated field with these transactions. */
    public static int size(int field, List<Transaction> transactions) {
        int size = 0;
        for (Transaction transaction : transactions) {
            size += CanonicalWriter.size(field, transaction.sizeBytes());
        }
        return size;
    }

    /** Writes the block. */
    public CanonicalWriter writeTo(CanonicalWriter out) {
        out.field(BlockMessage.HEADER_FIELD_NUMBER, header);
        write(BlockMessage.TRANSACTIONS_FIELD_NUMBER, transactions, out);
        return votes.isEmpty() ? out : out.field(BlockMessage.VOTES_FIELD_NUMBER, votes);
    }

    /** Writes a repeated field with these transactions. */
    public static CanonicalWriter write(int field, List<Transaction> transactions, CanonicalWriter out) {
        for (Transaction transaction : transactions) {
            out.field(field, transaction.encoded());
        }
        return out;
    }
}
