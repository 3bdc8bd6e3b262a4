package org.kindling.peer.shell.api.submission;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.peer.boundary.Verdict;
import org.kindling.peer.shell.api.ApiFixture;
import org.kindling.peer.shell.api.RawResponse;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.Transaction;

/** Submissions that meet a busy peer. */
final class IntakeIT {
    private static final int PAYMENTS = 20;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theyWaitForRoomInPlaceOfARefusal(boolean isNextOnly) throws Exception {
        try (ApiFixture peer = ApiFixture.taking(3, directory)) {
            assertThat(submit(peer, isNextOnly, () -> true)).hasSize(PAYMENTS).containsOnly(Verdict.ACCEPTED);
            assertThat(waiting(peer)).isEqualTo(PAYMENTS);
        }
    }

    @Test
    void whatIsRefusedAfterTheWaitIsNotSubmitted() throws Exception {
        try (ApiFixture peer = ApiFixture.taking(1, directory)) {
            AtomicInteger attempts = new AtomicInteger();

            List<Verdict> verdicts = submit(peer, true, () -> attempts.incrementAndGet() <= 2);

            assertThat(verdicts.subList(0, 3)).containsOnly(Verdict.ACCEPTED);
            assertThat(verdicts.subList(3, PAYMENTS)).containsOnly(new Verdict.Rejected(Fault.TOO_FAST));
            assertThat(waiting(peer)).isEqualTo(3);
        }
    }

    @Test
    void aPeerThatStaysBusyRefusesInTheEnd() throws Exception {
        try (ApiFixture peer = ApiFixture.taking(0, directory)) {
            RawResponse answer = peer.post("/v1/txs", ApiFixture.body(peer.payment(0)));

            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.json().getString("fault")).isEqualTo("too-fast");
            assertThat(waiting(peer)).isZero();
        }
    }

    private static long waiting(ApiFixture peer) throws Exception {
        return peer.get("/v1/mempool").json().getLong("size");
    }

    private static List<Verdict> submit(ApiFixture peer, boolean isNextOnly, BooleanSupplier mayWait) throws Exception {
        List<Transaction> payments =
                LongStream.range(0, PAYMENTS).mapToObj(peer::payment).toList();
        Promise<List<Verdict>> verdicts = Promise.promise();
        // On the thread of the core, so that it judges none before all of an attempt have arrived.
        peer.node.ask(view -> {
            Intake intake = new Intake(peer.vertx(), peer.node, isNextOnly ? new HashSet<>() : null, mayWait);
            Future.all(payments.stream().map(intake::add).toList())
                    .map(all -> all.<Verdict>list())
                    .onComplete(verdicts);
            intake.start();
            return intake;
        });
        return ApiFixture.settle(verdicts.future());
    }
}
