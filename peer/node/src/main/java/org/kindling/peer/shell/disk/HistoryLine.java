package org.kindling.peer.shell.disk;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.internal.PayloadKind;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Movement;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Transaction;

/**
 * The effect of one transaction, or of the reward for one block, on one address.
 *
 * @param position its position in the chain
 * @param header of the block that contains it
 * @param transaction empty for a reward
 * @param sent everything that left the address, fee included; zero if it sent nothing
 * @param received everything that arrived at the address; zero if it received nothing
 * @param reference what the payment is for; empty if its sender does not say so, and if this is no payment
 * @param block the id of the block
 * @param subject the id of the transaction; the id of the block if this is its reward
 */
public record HistoryLine(
        ChainPosition position,
        BlockHeader header,
        Optional<Transaction> transaction,
        Amount sent,
        Amount received,
        Optional<String> reference,
        Hash block,
        Hash subject) {
    public HistoryLine(
            ChainPosition position,
            BlockHeader header,
            Optional<Transaction> transaction,
            Amount sent,
            Amount received,
            Optional<String> reference) {
        this(
                position,
                header,
                transaction,
                sent,
                received,
                reference,
                header.id(),
                transaction.map(Transaction::id).orElse(header.id()));
    }

    /** A line of which only the ids are known; its header is blank except for the height. */
    public HistoryLine(ChainPosition position, Hash block, Hash subject, Amount sent, Amount received) {
        this(position, blank(position.height()), Optional.empty(), sent, received, Optional.empty(), block, subject);
    }

    /** A line without a reference. */
    public HistoryLine(
            ChainPosition position,
            BlockHeader header,
            Optional<Transaction> transaction,
            Amount sent,
            Amount received) {
        this(position, header, transaction, sent, received, Optional.empty());
    }

    public HistoryLine withReference(String text) {
        return new HistoryLine(position, header, transaction, sent, received, Optional.of(text), block, subject);
    }

    private static BlockHeader blank(Height height) {
        Address nowhere = new Address(Bytes.wrap(new byte[Address.SIZE]));
        return new BlockHeader(new BlockHeader.Fields(
                BlockHeader.VERSION,
                height,
                Hash.ZERO,
                0,
                Hash.ZERO,
                0,
                Hash.ZERO,
                Hash.ZERO,
                nowhere,
                new Seal.Work(0, 0)));
    }

    /** The cause of a line. */
    public enum Kind {
        /** For a block: new units and the fees of its transactions; or for votes in it. */
        REWARD,
        TRANSACTION
    }

    public Kind kind() {
        return isReward() ? Kind.REWARD : Kind.TRANSACTION;
    }

    public boolean isReward() {
        return subject.equals(block);
    }

    /** The time of the block. */
    public Instant time() {
        return Instant.ofEpochMilli(header.timeMillis());
    }

    /** The sender of a received payment; empty if the address received no payment. */
    public Optional<Address> from() {
        return received.isZero()
                ? Optional.empty()
                : payments().stream().map(Movement::from).findFirst();
    }

    /** The recipients of sent payments, each once; empty if the address sent no payment. */
    public List<Address> to() {
        return sent.isZero()
                ? List.of()
                : payments().stream().map(Movement::to).distinct().toList();
    }

    /** What a fork inherits has no payer. */
    private List<Movement> payments() {
        return transaction
                .filter(given -> PayloadKind.of(given) != PayloadKind.INHERIT)
                .map(given -> Movement.of(given.body()))
                .orElse(List.of());
    }
}
