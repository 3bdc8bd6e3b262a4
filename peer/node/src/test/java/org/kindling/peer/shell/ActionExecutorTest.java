package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.core.validation.CheckTransactions;
import org.kindling.peer.shell.workers.Workers;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.TransactionBody;

final class ActionExecutorTest {
    @ParameterizedTest
    @CsvSource({"1, 10, true, true", "1, 10, false, false", "2, 10, true, false", "1, 1000, true, false"})
    void onlyOneSmallTransactionIsCheckedOnTheThreadOfTheCoreAndOnlyWhileNothingWaits(
            int count, int bytes, boolean isIdle, boolean isInPlace) throws Exception {
        KeyPair key = KeyPair.fromSeed(Hash.ZERO.bytes());
        Transaction transaction = new TransactionBody(
                        new NetworkId(Hash.ZERO),
                        1,
                        key.publicKey(),
                        0,
                        Amount.ZERO,
                        Height.of(1),
                        new Payload.Inscription(Bytes.wrap(new byte[bytes])))
                .sign(key);
        CompletableFuture<Thread> checker = new CompletableFuture<>();
        try (Workers workers = Workers.ofCores()) {
            ActionExecutor executor = new ActionExecutor(
                    new Facilities(null, workers, null, null),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    () -> isIdle,
                    result -> checker.complete(Thread.currentThread()),
                    null,
                    checker::completeExceptionally);

            executor.compute(
                    new Action.Compute(new Token(1), new CheckTransactions(Collections.nCopies(count, transaction))));

            assertThat(checker.get(5, TimeUnit.MINUTES).equals(Thread.currentThread()))
                    .isEqualTo(isInPlace);
        }
    }
}
