package org.kindling.protocol.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.kindling.protocol.Samples;
import org.kindling.protocol.message.Message;
import org.kindling.protocol.wire.MessageCodec;
import org.kindling.protocol.wire.MessageReader;

@Isolated("counts the encodings of all threads")
class TransactionEncodingTest {
    private static long encodings(Work work) throws Exception {
        long before = LedgerCodec.bodiesEncoded();
        work.run();
        return LedgerCodec.bodiesEncoded() - before;
    }

    private interface Work {
        void run() throws Exception;
    }

    @Test
    void signingEncodesATransactionOnce() throws Exception {
        TransactionBody body = Samples.transfer(0).body();

        assertThat(encodings(() -> LedgerCodec.encode(body.sign(Samples.key(1)))))
                .isEqualTo(1);
    }

    @Test
    void aPeerNeverEncodesWhatItHasReceived() throws Exception {
        Block block = Samples.block();
        byte[] received = MessageCodec.encode(new Message.Transactions(block.transactions()));
        byte[] stored = LedgerCodec.encode(block);

        assertThat(encodings(() -> {
                    Message.Transactions message = (Message.Transactions) MessageReader.decode(received);
                    for (Transaction transaction : message.transactions()) {
                        assertThat(transaction.id()).isNotNull();
                        assertThat(LedgerCodec.encode(transaction)).isNotEmpty();
                    }
                    assertThat(MessageCodec.encode(message)).isEqualTo(received);
                    assertThat(LedgerCodec.encode(LedgerReader.block(stored))).isEqualTo(stored);
                }))
                .isZero();
    }
}
