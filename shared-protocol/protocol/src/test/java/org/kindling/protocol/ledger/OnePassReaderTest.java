package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.CanonicalCursor;
import org.kindling.protocol.ChangedBytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.Samples;

/** Whatever the quick decoder accepts, the general one accepts too, with the same result. */
final class OnePassReaderTest {
    private static final int CHANGES = 60_000;

    private final ChangedBytes changes = new ChangedBytes();
    private int accepted;

    @Test
    void changedTransactionsGiveTheSameResultAsInTheGeneralDecoder() throws Exception {
        List<Transaction> usual = List.of(
                Samples.transfer(0),
                Samples.transfer(1_000_000),
                Samples.notarisation(),
                Samples.signed(7, new Payload.Inscription(Bytes.of(new byte[300]))));
        for (Transaction transaction : usual) {
            byte[] bytes = LedgerCodec.encode(transaction);
            assertThat(OnePassReader.transaction(bytes)).contains(transaction);
            for (int i = 0; i < CHANGES / usual.size(); i++) {
                compare(changes.of(bytes));
            }
        }

        assertThat(accepted).as("changes that leave a transaction valid").isGreaterThan(CHANGES / 10);
    }

    private void compare(byte[] bytes) throws MalformedException {
        Optional<Transaction> quick = OnePassReader.transaction(bytes);
        if (quick.isPresent()) {
            accepted++;
            Transaction general = LedgerReader.anyTransaction(bytes);
            assertThat(quick.get()).isEqualTo(general);
            assertThat(quick.get().body()).isEqualTo(general.body());
            assertThat(LedgerCodec.toSchema(general).toByteArray()).isEqualTo(bytes);
        }
    }

    @Test
    void changedBlocksGiveTheSameResultAsInTheGeneralDecoder() throws Exception {
        Block block = new Block(Samples.header(1, List.of()), Collections.nCopies(3, Samples.transfer(5)));
        byte[] bytes = LedgerCodec.encode(block);
        assertThat(bytes).isEqualTo(LedgerCodec.toSchema(block).toByteArray());
        for (int i = 0; i < CHANGES / 4; i++) {
            byte[] changed = changes.of(bytes);
            Optional<Block> quick = OnePassReader.block(new CanonicalCursor(changed));
            if (quick.isPresent()) {
                accepted++;
                assertThat(quick.get()).isEqualTo(LedgerReader.anyBlock(changed));
                assertThat(LedgerCodec.toSchema(quick.get()).toByteArray()).isEqualTo(changed);
            }
        }

        assertThat(accepted).as("changes that leave a block valid").isGreaterThan(CHANGES / 40);
    }

    @Test
    void aTransactionKeepsItsBytesWhenTheCallerChangesTheArray() throws Exception {
        byte[] bytes = LedgerCodec.encode(Samples.transfer(3));
        Transaction read = LedgerReader.transaction(bytes);

        Arrays.fill(bytes, (byte) 0);

        assertThat(LedgerCodec.encode(read)).isEqualTo(LedgerCodec.encode(Samples.transfer(3)));
    }
}
