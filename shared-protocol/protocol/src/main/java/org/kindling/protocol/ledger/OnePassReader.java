package org.kindling.protocol.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalCursor;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.schema.BlockMessage;
import org.kindling.protocol.schema.BlockVotesMessage;
import org.kindling.protocol.schema.CheckpointMessage;
import org.kindling.protocol.schema.PaymentMessage;
import org.kindling.protocol.schema.TransactionBodyMessage;
import org.kindling.protocol.schema.TransactionMessage;
import org.kindling.protocol.schema.TransferMessage;
import org.kindling.protocol.schema.VoteContentMessage;
import org.kindling.protocol.schema.VoteMessage;

/**
 * Decodes blocks, votes, and transactions with the usual payloads, in one pass over their bytes. Everything else, valid
 * or not, is left to {@link LedgerReader}.
 *
 * <p>Rationale: a peer decodes each payment several times. The general way builds protobuf objects and encodes the
 * result twice, for the id and for the canonical rule, which took more time than all hashes together.
 */
public final class OnePassReader {
    /** The network of the latest transaction or vote, which all others on this peer share. */
    private static volatile NetworkId latestNetwork = new NetworkId(Hash.ZERO);

    /** Transactions of the same time usually expire at the same height. */
    private static volatile Height latestExpiry = Height.GENESIS;

    private static final RecentResults<PublicKey> KEYS = new RecentResults<>(PublicKey::new);

    private OnePassReader() {}

    /** Empty if the bytes are no transaction of a usual kind; the array must not change afterwards. */
    static Optional<Transaction> transaction(byte[] bytes) {
        if (bytes.length > Transaction.BYTES_MAX) {
            return Optional.empty();
        }
        try {
            CanonicalCursor in = new CanonicalCursor(bytes);
            CanonicalCursor body = in.nested(TransactionMessage.BODY_FIELD_NUMBER);
            int start = body.position();
            int end = in.position();
            Signature signature = new Signature(in.bytes(TransactionMessage.SIGNATURE_FIELD_NUMBER, Signature.SIZE));
            in.end();
            return Optional.of(new Transaction(body(body), signature, Bytes.wrap(bytes), bytes, start, end));
        } catch (CanonicalCursor.Unexpected | IllegalArgumentException | ArithmeticException unusual) {
            return Optional.empty();
        }
    }

    private static TransactionBody body(CanonicalCursor in) {
        NetworkId network = network(in, TransactionBodyMessage.NETWORK_FIELD_NUMBER);
        int rulesId = rulesId(in, TransactionBodyMessage.BRANCH_FIELD_NUMBER);
        PublicKey sender = KEYS.of(in.bytes(TransactionBodyMessage.SENDER_FIELD_NUMBER, PublicKey.SIZE));
        long nonce = in.number(TransactionBodyMessage.NONCE_FIELD_NUMBER);
        long fee = in.number(TransactionBodyMessage.FEE_FIELD_NUMBER);
        long expiry = in.number(TransactionBodyMessage.EXPIRY_FIELD_NUMBER);
        Payload payload = payload(in);
        in.end();
        return new TransactionBody(network, rulesId, sender, nonce, Amount.of(fee), expiry(expiry), payload);
    }

    private static Height expiry(long value) {
        Height expiry = latestExpiry;
        if (expiry.value() != value) {
            expiry = Height.of(value);
            latestExpiry = expiry;
        }
        return expiry;
    }

    private static int rulesId(CanonicalCursor in, int field) {
        long rulesId = in.number(field);
        CanonicalCursor.expect(rulesId <= Integer.MAX_VALUE);
        return (int) rulesId;
    }

    private static NetworkId network(CanonicalCursor in, int field) {
        NetworkId network = latestNetwork;
        Bytes read = in.bytes(field, network.hash().bytes());
        if (!read.equals(network.hash().bytes())) {
            network = new NetworkId(new Hash(read));
            latestNetwork = network;
        }
        return network;
    }

    private static Payload payload(CanonicalCursor in) {
        if (in.startsField(TransactionBodyMessage.TRANSFER_FIELD_NUMBER)) {
            return transfer(in.nested());
        }
        if (in.startsField(TransactionBodyMessage.INSCRIPTION_FIELD_NUMBER)) {
            return new Payload.Inscription(Bytes.wrap(in.nested().rest()));
        }
        return new Payload.Notarisation(
                new Hash(in.bytes(TransactionBodyMessage.NOTARISATION_FIELD_NUMBER, Hash.SIZE)));
    }

    private static Payload transfer(CanonicalCursor in) {
        List<Payment> payments = new ArrayList<>(1);
        while (in.hasMore()) {
            CanonicalCursor.expect(payments.size() < Payload.Transfer.PAYMENTS_MAX);
            CanonicalCursor payment = in.nested(TransferMessage.PAYMENTS_FIELD_NUMBER);
            Address to = Address.shared(payment.bytes(PaymentMessage.TO_FIELD_NUMBER, Address.SIZE));
            payments.add(new Payment(to, Amount.of(payment.number(PaymentMessage.AMOUNT_FIELD_NUMBER))));
            payment.end();
        }
        return new Payload.Transfer(payments);
    }

    /** Empty if the bytes are no block. */
    public static Optional<Block> block(CanonicalCursor in) {
        if (in.size() > LedgerReader.BLOCK_BYTES_MAX) {
            return Optional.empty();
        }
        try {
            BlockHeader header = LedgerReader.header(
                    in.nested(BlockMessage.HEADER_FIELD_NUMBER).rest());
            List<Transaction> transactions =
                    transactions(in, BlockMessage.TRANSACTIONS_FIELD_NUMBER, Block.TRANSACTIONS_MAX);
            BlockVotes votes = votes(in, BlockMessage.VOTES_FIELD_NUMBER);
            in.end();
            return Optional.of(new Block(header, transactions, votes));
        } catch (CanonicalCursor.Unexpected
                | IllegalArgumentException
                | ArithmeticException
                | MalformedException unusual) {
            return Optional.empty();
        }
    }

    /**
     * The votes in this field; none if it is not next.
     *
     * @throws MalformedException if one of them is invalid
     */
    public static BlockVotes votes(CanonicalCursor in, int field) throws MalformedException {
        if (!in.startsField(field)) {
            return BlockVotes.NONE;
        }
        byte[] bytes = in.nested().rest();
        CanonicalCursor content = new CanonicalCursor(bytes);
        List<Vote> cast = cast(content, BlockVotesMessage.CAST_FIELD_NUMBER);
        BlockVotes votes = content.hasMore() ? LedgerReader.blockVotes(bytes) : new BlockVotes(cast, List.of());
        CanonicalCursor.expect(!votes.isEmpty());
        return votes;
    }

    /**
     * The votes in this repeated field, which is next.
     *
     * @throws CanonicalCursor.Unexpected if there are more than a block may have, or one has another form
     * @throws IllegalArgumentException if a value is out of range
     */
    public static List<Vote> cast(CanonicalCursor in, int field) {
        List<Vote> votes = new ArrayList<>();
        while (in.startsField(field)) {
            CanonicalCursor.expect(votes.size() < BlockVotes.CAST_MAX);
            votes.add(vote(in.nested()));
        }
        return votes;
    }

    private static Vote vote(CanonicalCursor in) {
        Vote.Content content = content(in.nested(VoteMessage.CONTENT_FIELD_NUMBER));
        PublicKey validator = KEYS.of(in.bytes(VoteMessage.VALIDATOR_FIELD_NUMBER, PublicKey.SIZE));
        Signature signature = new Signature(in.bytes(VoteMessage.SIGNATURE_FIELD_NUMBER, Signature.SIZE));
        in.end();
        return LedgerReader.shared(new Vote(content, validator, signature));
    }

    private static Vote.Content content(CanonicalCursor in) {
        NetworkId network = network(in, VoteContentMessage.NETWORK_FIELD_NUMBER);
        int rulesId = rulesId(in, VoteContentMessage.BRANCH_FIELD_NUMBER);
        Checkpoint source = checkpoint(in.nested(VoteContentMessage.SOURCE_FIELD_NUMBER));
        Checkpoint target = checkpoint(in.nested(VoteContentMessage.TARGET_FIELD_NUMBER));
        in.end();
        return new Vote.Content(network, rulesId, source, target);
    }

    private static Checkpoint checkpoint(CanonicalCursor in) {
        Slot slot = Slot.of(in.number(CheckpointMessage.SLOT_FIELD_NUMBER));
        Hash block = new Hash(in.bytes(CheckpointMessage.BLOCK_FIELD_NUMBER, Hash.SIZE));
        in.end();
        return new Checkpoint(slot, block);
    }

    /**
     * The transactions in this repeated field, which is next.
     *
     * @throws MalformedException if one of them is invalid
     * @throws CanonicalCursor.Unexpected if there are more than {@code most}
     */
    public static List<Transaction> transactions(CanonicalCursor in, int field, int most) throws MalformedException {
        return transactions(in, field, most, LedgerReader::ownTransaction);
    }

    /** The same for gossip: a transaction that has just been read is not decoded again. */
    public static List<Transaction> gossiped(CanonicalCursor in, int field, int most) throws MalformedException {
        return transactions(in, field, most, RecentTransactions::decode);
    }

    private static List<Transaction> transactions(CanonicalCursor in, int field, int most, Decoder decoder)
            throws MalformedException {
        List<Transaction> transactions = new ArrayList<>();
        while (in.startsField(field)) {
            CanonicalCursor.expect(transactions.size() < most);
            transactions.add(decoder.decode(in.nested().rest()));
        }
        return transactions;
    }

    private interface Decoder {
        Transaction decode(byte[] bytes) throws MalformedException;
    }
}
