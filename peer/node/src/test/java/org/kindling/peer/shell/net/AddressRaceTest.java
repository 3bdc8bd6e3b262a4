package org.kindling.peer.shell.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

final class AddressRaceTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static final long NEVER = 3_600_000;

    private final List<String> late = new ArrayList<>();

    @AfterAll
    static void stop() throws Exception {
        settle(VERTX.close());
    }

    @Test
    void theNextAddressFollowsAtOnceAfterAFailure() throws Exception {
        Queue<Future<String>> attempts = new ArrayDeque<>(List.of(
                Future.failedFuture(new ConnectException()), Future.succeededFuture("b"), Future.succeededFuture("c")));

        assertThat(settle(race(NEVER, attempts))).isEqualTo("b");
        assertThat(attempts).as("addresses left alone").hasSize(1);
    }

    @Test
    void aSilentAddressDoesNotHoldUpTheNextAndItsLateAnswerIsHandedOver() throws Exception {
        Promise<String> silent = Promise.promise();

        String first = settle(race(1, new ArrayDeque<>(List.of(silent.future(), Future.succeededFuture("b")))));
        silent.complete("a");

        assertThat(first).isEqualTo("b");
        assertThat(late).containsExactly("a");
    }

    @Test
    void theFailureThatGotFarthestIsReported() {
        Future<String> first = race(
                NEVER,
                new ArrayDeque<>(List.of(
                        Future.failedFuture(new ConnectException("refused")),
                        Future.failedFuture(new NoRouteToHostException("no IPv6 here")))));

        assertThatThrownBy(() -> settle(first)).hasMessageContaining("refused");
    }

    /** Each attempt takes the next of these futures. */
    private Future<String> race(long delayMillis, Queue<Future<String>> attempts) {
        List<InetAddress> addresses = Collections.nCopies(attempts.size(), InetAddress.getLoopbackAddress());
        return Future.future(done -> VERTX.getOrCreateContext()
                .runOnContext(here -> AddressRace.run(
                                VERTX, delayMillis, addresses, (address, answered) -> attempts.remove(), late::add)
                        .onComplete(done)));
    }

    private static <T> T settle(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(20, SECONDS);
    }
}
