package org.kindling.client.light;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.client.internal.PeerReply;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

final class RecentTransactionsTest {
    private long millis;
    private final RecentTransactions recent = new RecentTransactions(() -> millis);
    private final List<Long> offered = new ArrayList<>();

    @BeforeEach
    void acknowledgeThree() {
        KeyPair key = Wallet.generate().key();
        for (int nonce = 0; nonce < 3; nonce++) {
            TransactionBody body = new TransactionBody(
                    new NetworkId(Hash.ZERO),
                    1,
                    key.publicKey(),
                    nonce,
                    Amount.ZERO,
                    Height.of(9),
                    new Payload.Notarisation(Hash.ZERO),
                    Optional.empty());
            recent.add(body.sign(key), millis);
        }
    }

    @Test
    void aPeerGetsOnlyWhatItLacks() throws IOException {
        assertThat(recent.handOver(3, this::take)).isFalse();
        assertThat(recent.handOver(1, this::take)).isTrue();

        assertThat(offered).containsExactly(1L, 2L);
    }

    @Test
    void whatMayHaveBeenDroppedIsNotRevived() throws IOException {
        millis += RecentTransactions.REPEATABLE.toMillis();

        assertThat(recent.handOver(0, this::take)).isFalse();
        assertThat(offered).isEmpty();
    }

    @Test
    void onlyARefusalFreesANonce() throws IOException {
        IOException why = new IOException("test");

        assertThatIOException().isThrownBy(() -> recent.handOver(1, any -> PeerReply.unknown(why)));
        assertThat(recent.handOver(1, any -> new PeerReply.Failed(PeerReply.Reason.REFUSED, why)))
                .isTrue();
        assertThat(recent.handOver(1, this::take)).isFalse();
    }

    private PeerReply take(Transaction transaction) {
        offered.add(transaction.body().nonce());
        return new PeerReply.Acknowledged(new SubmitAnswer(transaction.id(), SubmitAnswer.Level.LOGGED));
    }
}
