package org.kindling.peer.shell.api.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.kindling.http.Problem;
import org.kindling.peer.shell.api.request.RequestRejected;
import org.kindling.protocol.Fault;

final class AttemptsTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final Attempts attempts = new Attempts(random);

    @Test
    void aRefusalIsRememberedUntilItsEpochIsRefused() {
        String refused = next();
        Problem problem = Problem.refused(Fault.BALANCE_TOO_LOW);
        attempts.add(refused, 7, Future.succeededFuture(Optional.of(problem)));

        accept(Attempts.EPOCH_SIZE);
        assertThat(attempts.earlier(refused, 7).orElseThrow().result()).contains(problem);

        accept(Attempts.EPOCH_SIZE);
        assertThatExceptionOfType(RequestRejected.class)
                .isThrownBy(() -> attempts.earlier(refused, 7))
                .matches(e -> e.problem().reason().equals("other-epoch"));
    }

    @Test
    void aDamagedAttemptIsRefusedOrNew() {
        for (int i = 0; i < 2_000; i++) {
            StringBuilder attempt = new StringBuilder(next());
            attempt.setCharAt(random.nextInt(attempt.length()), (char) random.nextInt(300));
            attempt.setLength(attempt.length() + random.nextInt(-1, 2));

            isRefusedOrNew(attempt.toString());
        }
    }

    @FuzzTest
    void anyTextIsRefusedOrNew(byte[] text) {
        isRefusedOrNew(attempts.epoch() + new String(text, StandardCharsets.UTF_8));
    }

    private void isRefusedOrNew(String attempt) {
        try {
            assertThat(attempts.earlier(attempt, 1)).isEmpty();
            assertThat(attempt).matches(attempts.epoch() + "[0-9a-fA-F]{16}");
        } catch (RequestRejected refused) {
            assertThat(refused.problem().reason()).isIn("invalid-body", "other-epoch");
        }
    }

    private void accept(int count) {
        for (int i = 0; i < count; i++) {
            attempts.add(next(), random.nextLong(), Future.succeededFuture(Optional.empty()));
        }
    }

    private String next() {
        return attempts.epoch() + HexFormat.of().toHexDigits(random.nextLong());
    }
}
