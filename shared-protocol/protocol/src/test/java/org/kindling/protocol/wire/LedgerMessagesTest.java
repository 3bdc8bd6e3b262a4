package org.kindling.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.ChangedBytes;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/** Whatever the quick decoder accepts, the general one accepts too, with the same result. */
final class LedgerMessagesTest {
    private static final int CHANGES = 5_000;

    private final ChangedBytes changes = new ChangedBytes();

    @Test
    void changedCompactBlocksGiveTheSameResultAsInTheGeneralDecoder() throws Exception {
        compareChanged(Message.CompactBlock.class);
    }

    @Test
    void changedVotesGiveTheSameResultAsInTheGeneralDecoder() throws Exception {
        compareChanged(Message.Votes.class);
    }

    @Test
    void changedListsOfIdsGiveTheSameResultAsInTheGeneralDecoder() throws Exception {
        compareChanged(Message.IHave.class);
        compareChanged(Message.IDontWant.class);
    }

    @Test
    void changedTransactionsGiveTheSameResultAsInTheGeneralDecoder() throws Exception {
        compareChanged(Message.Transactions.class);
    }

    @Test
    void aTransactionFromSeveralLinksIsDecodedOnceAndAForgedCopyNeverTakesItsPlace() throws Exception {
        Transaction sent = SampleMessages.all().values().stream()
                .filter(Message.Transactions.class::isInstance)
                .flatMap(message -> ((Message.Transactions) message).transactions().stream())
                .findFirst()
                .orElseThrow();
        byte[] signature = sent.signature().toArray();
        signature[Signature.SIZE - 1] ^= 1;
        Transaction forged = new Transaction(sent.body(), new Signature(Bytes.wrap(signature)));

        Transaction first = received(sent);

        assertThat(received(sent)).isSameAs(first);
        assertThat(received(forged)).isEqualTo(forged);
        assertThat(received(sent)).isEqualTo(sent);
    }

    private static Transaction received(Transaction sent) throws Exception {
        byte[] bytes = MessageCodec.encode(new Message.Transactions(List.of(sent)));
        return ((Message.Transactions) LedgerMessages.decode(bytes).orElseThrow())
                .transactions()
                .get(0);
    }

    private void compareChanged(Class<? extends Message> kind) throws Exception {
        List<Message> samples =
                SampleMessages.all().values().stream().filter(kind::isInstance).toList();
        int accepted = 0;
        for (Message message : samples) {
            byte[] bytes = MessageCodec.encode(message);
            assertThat(LedgerMessages.decode(bytes)).contains(message);
            for (int i = 0; i < CHANGES; i++) {
                byte[] changed = changes.of(bytes);
                Optional<Message> quick = LedgerMessages.decode(changed);
                if (quick.isPresent()) {
                    accepted++;
                    assertThat(MessageReader.anyOfKnownKind(changed)).isEqualTo(quick.get());
                }
            }
        }

        assertThat(accepted).as("changes that leave a message valid").isGreaterThan(CHANGES / 20);
    }
}
