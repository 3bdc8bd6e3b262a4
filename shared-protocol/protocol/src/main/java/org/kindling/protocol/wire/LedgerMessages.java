package org.kindling.protocol.wire;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.CanonicalCursor;
import org.kindling.protocol.CanonicalWriter;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.file.FileStepCodec;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.EncodedBlock;
import org.kindling.protocol.ledger.LedgerReader;
import org.kindling.protocol.ledger.OnePassReader;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.message.ShortIds;
import org.kindling.protocol.schema.BlockTransactionsMessage;
import org.kindling.protocol.schema.CompactBlockMessage;
import org.kindling.protocol.schema.EnvelopeMessage;
import org.kindling.protocol.schema.FullBlockMessage;
import org.kindling.protocol.schema.IDontWantMessage;
import org.kindling.protocol.schema.IHaveMessage;
import org.kindling.protocol.schema.TransactionsMessage;
import org.kindling.protocol.schema.VotesMessage;

/**
 * Messages with transactions, their ids, votes or files, which are nearly all bytes that peers exchange. They are read
 * in one pass, and transactions are written without encoding them again.
 */
final class LedgerMessages {
    private LedgerMessages() {}

    /** Empty if this is another message, or an unusual or invalid one. */
    static Optional<Message> decode(byte[] payload) {
        try {
            CanonicalCursor in = new CanonicalCursor(payload);
            Optional<Message> message = Optional.empty();
            if (in.startsField(EnvelopeMessage.TRANSACTIONS_FIELD_NUMBER)) {
                CanonicalCursor list = in.nested();
                message = Optional.of(new Message.Transactions(gossiped(list)));
            } else if (in.startsField(EnvelopeMessage.BLOCK_TRANSACTIONS_FIELD_NUMBER)) {
                CanonicalCursor answer = in.nested();
                Hash block = new Hash(answer.bytes(BlockTransactionsMessage.BLOCK_FIELD_NUMBER, Hash.SIZE));
                message = Optional.of(new Message.BlockTransactions(
                        block,
                        transactions(
                                answer, BlockTransactionsMessage.TRANSACTIONS_FIELD_NUMBER, Block.TRANSACTIONS_MAX)));
            } else if (in.startsField(EnvelopeMessage.FULL_BLOCK_FIELD_NUMBER)) {
                CanonicalCursor answer = in.nested();
                message = OnePassReader.block(answer.nested(FullBlockMessage.BLOCK_FIELD_NUMBER))
                        .map(Message.FullBlock::new);
                answer.end();
            } else if (in.startsField(EnvelopeMessage.COMPACT_BLOCK_FIELD_NUMBER)) {
                message = Optional.of(compactBlock(in.nested()));
            } else if (in.startsField(EnvelopeMessage.VOTES_FIELD_NUMBER)) {
                CanonicalCursor list = in.nested();
                message = Optional.of(new Message.Votes(OnePassReader.cast(list, VotesMessage.VOTES_FIELD_NUMBER)));
                list.end();
            } else if (in.startsField(EnvelopeMessage.I_HAVE_FIELD_NUMBER)) {
                message = Optional.of(new Message.IHave(ids(in.nested(), IHaveMessage.IDS_FIELD_NUMBER)));
            } else if (in.startsField(EnvelopeMessage.I_DONT_WANT_FIELD_NUMBER)) {
                message = Optional.of(new Message.IDontWant(ids(in.nested(), IDontWantMessage.IDS_FIELD_NUMBER)));
            } else if (in.startsField(EnvelopeMessage.FILES_FIELD_NUMBER)) {
                CanonicalCursor step = in.nested();
                message = Optional.of(new Message.Files(
                        FileStepCodec.decode(ByteBuffer.wrap(payload, step.position(), step.size()))));
            }
            in.end();
            return message;
        } catch (CanonicalCursor.Unexpected | IllegalArgumentException | MalformedException unusual) {
            return Optional.empty();
        }
    }

    private static Message compactBlock(CanonicalCursor in) throws MalformedException {
        BlockHeader header = LedgerReader.header(
                in.nested(CompactBlockMessage.HEADER_FIELD_NUMBER).rest());
        ShortIds shortIds = shortIds(in, CompactBlockMessage.SHORT_IDS_FIELD_NUMBER);
        BlockVotes votes = OnePassReader.votes(in, CompactBlockMessage.VOTES_FIELD_NUMBER);
        ShortIds voteIds = shortIds(in, CompactBlockMessage.VOTE_IDS_FIELD_NUMBER);
        in.end();
        return new Message.CompactBlock(header, shortIds, votes, voteIds);
    }

    private static ShortIds shortIds(CanonicalCursor in, int field) {
        long[] ids = {};
        if (in.startsField(field)) {
            ByteBuffer packed = ByteBuffer.wrap(in.nested().rest()).order(ByteOrder.LITTLE_ENDIAN);
            CanonicalCursor.expect(packed.hasRemaining() && packed.remaining() % Long.BYTES == 0);
            ids = new long[packed.remaining() / Long.BYTES];
            packed.asLongBuffer().get(ids);
        }
        return new ShortIds(ids);
    }

    private static List<Hash> ids(CanonicalCursor in, int field) {
        List<Hash> ids = new ArrayList<>();
        while (in.hasMore()) {
            CanonicalCursor.expect(ids.size() < Message.IDS_MAX);
            ids.add(new Hash(in.bytes(field, Hash.SIZE)));
        }
        return ids;
    }

    private static List<Transaction> gossiped(CanonicalCursor in) throws MalformedException {
        List<Transaction> transactions =
                OnePassReader.gossiped(in, TransactionsMessage.TRANSACTIONS_FIELD_NUMBER, Message.TRANSACTIONS_MAX);
        in.end();
        return transactions;
    }

    private static List<Transaction> transactions(CanonicalCursor in, int field, int most) throws MalformedException {
        List<Transaction> transactions = OnePassReader.transactions(in, field, most);
        in.end();
        return transactions;
    }

    /** Empty if this is another message. */
    static Optional<byte[]> encode(Message message) {
        if (message instanceof Message.Transactions list) {
            int size = EncodedBlock.size(TransactionsMessage.TRANSACTIONS_FIELD_NUMBER, list.transactions());
            CanonicalWriter out = start(EnvelopeMessage.TRANSACTIONS_FIELD_NUMBER, size);
            return written(EncodedBlock.write(TransactionsMessage.TRANSACTIONS_FIELD_NUMBER, list.transactions(), out));
        }
        if (message instanceof Message.BlockTransactions answer) {
            int size = CanonicalWriter.size(BlockTransactionsMessage.BLOCK_FIELD_NUMBER, Hash.SIZE)
                    + EncodedBlock.size(BlockTransactionsMessage.TRANSACTIONS_FIELD_NUMBER, answer.transactions());
            CanonicalWriter out = start(EnvelopeMessage.BLOCK_TRANSACTIONS_FIELD_NUMBER, size)
                    .field(
                            BlockTransactionsMessage.BLOCK_FIELD_NUMBER,
                            answer.block().bytes());
            return written(
                    EncodedBlock.write(BlockTransactionsMessage.TRANSACTIONS_FIELD_NUMBER, answer.transactions(), out));
        }
        if (message instanceof Message.Files files) {
            return Optional.of(files(files));
        }
        if (message instanceof Message.FullBlock answer) {
            EncodedBlock block = EncodedBlock.of(answer.block());
            int size = CanonicalWriter.size(FullBlockMessage.BLOCK_FIELD_NUMBER, block.size());
            CanonicalWriter out = start(EnvelopeMessage.FULL_BLOCK_FIELD_NUMBER, size)
                    .start(FullBlockMessage.BLOCK_FIELD_NUMBER, block.size());
            return written(block.writeTo(out));
        }
        return Optional.empty();
    }

    private static byte[] files(Message.Files files) {
        int size = FileStepCodec.size(files.step());
        int startBytes = CanonicalWriter.size(EnvelopeMessage.FILES_FIELD_NUMBER, size) - size;
        return new CanonicalWriter(FileStepCodec.encodeAfter(startBytes, files.step()), 0, startBytes)
                .start(EnvelopeMessage.FILES_FIELD_NUMBER, size)
                .array();
    }

    private static CanonicalWriter start(int kind, int size) {
        return new CanonicalWriter(CanonicalWriter.size(kind, size)).start(kind, size);
    }

    private static Optional<byte[]> written(CanonicalWriter out) {
        return Optional.of(out.array());
    }
}
