package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.ChangedBytes;
import org.kindling.protocol.ExactNumber;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.LeafProof;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.proof.Inclusion;

/** The parts of an encoded block are those of the decoded one. */
public final class BlockBytesTest {
    private static final int CHANGES = 3_000;

    @Test
    void everyPartIsThatOfTheWholeBlock() throws MalformedException {
        for (int count = 0; count <= 19; count++) {
            Block block = block(count);
            BlockBytes parts = BlockBytes.of(LedgerCodec.encode(block));

            assertThat(decoded(parts)).isEqualTo(block);
            for (int index = 0; index < count; index++) {
                assertThat(Inclusion.of(parts, index, List.of())).isEqualTo(Inclusion.of(block, index, List.of()));
            }
        }
    }

    @Test
    void changedBytesAreRefusedOrGiveTheSamePartsAsTheWholeBlock() {
        ChangedBytes changes = new ChangedBytes();
        byte[] bytes = LedgerCodec.encode(block(3));

        long accepted = IntStream.range(0, CHANGES)
                .filter(any -> compare(changes.of(bytes)))
                .count();

        assertThat(accepted).as("changes that leave a block readable").isGreaterThan(CHANGES / 20);
    }

    /** Fails unless the bytes are refused with a fault, or agree with the general decoder. */
    public static boolean compare(byte[] bytes) {
        BlockBytes parts;
        try {
            parts = BlockBytes.of(bytes);
        } catch (MalformedException refused) {
            return false;
        }
        Optional<Amount> fees = unlessRefused(parts::fees);
        Optional<LeafProof> proof =
                parts.header().transactionCount() == 0 ? Optional.empty() : unlessRefused(() -> parts.proof(0));
        Optional<Block> block = unlessRefused(() -> decoded(parts));
        assertThat(block).isEqualTo(unlessRefused(() -> LedgerReader.block(bytes)));
        block.ifPresent(whole -> {
            long sum = whole.transactions().stream()
                    .mapToLong(transaction -> transaction.body().fee().units())
                    .sum();
            assertThat(fees.map(Amount::units))
                    .isEqualTo(Optional.of(sum).filter(any -> sum >= 0 && sum <= ExactNumber.MAX));
            assertThat(proof.isPresent())
                    .isEqualTo(
                            whole.hasTransactionRoot() && !whole.transactions().isEmpty());
        });
        return block.isPresent();
    }

    private interface Reading<T> {
        T get() throws MalformedException;
    }

    private static <T> Optional<T> unlessRefused(Reading<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (MalformedException refused) {
            return Optional.empty();
        }
    }

    private static Block decoded(BlockBytes parts) throws MalformedException {
        List<Transaction> transactions = new ArrayList<>();
        for (int index = 0; index < parts.header().transactionCount(); index++) {
            transactions.add(parts.transaction(index));
        }
        return new Block(parts.header(), transactions, parts.votes());
    }

    private static Block block(int count) {
        List<Transaction> transactions = IntStream.range(0, count)
                .mapToObj(i -> i == 1 ? Samples.notarisation() : Samples.transfer(i))
                .toList();
        Checkpoint genesis = new Checkpoint(Slot.GENESIS, Hash.ZERO);
        Vote vote = new Vote.Content(new NetworkId(Hash.ZERO), 0, genesis, new Checkpoint(Slot.of(1), Hash.ZERO))
                .sign(KeyPair.fromSeed(Hash.ZERO.bytes()));
        return new Block(
                Samples.header(1, transactions),
                transactions,
                count % 2 == 0 ? BlockVotes.NONE : new BlockVotes(List.of(vote), List.of()));
    }
}
