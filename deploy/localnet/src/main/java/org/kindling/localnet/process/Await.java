package org.kindling.localnet.process;

import io.vertx.core.Future;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.kindling.files.FileFailure;
import org.kindling.protocol.internal.Wait;

/** Blocks until a Vert.x future completes, or a condition holds. */
public final class Await {
    private static final long TIMEOUT_SECONDS = 120;

    private static final Duration POLL = Duration.ofMillis(100);

    private Await() {}

    /**
     * Polls until the condition holds.
     *
     * @param what the condition, for the message
     * @throws StartFailed after the timeout
     */
    public static void until(String what, Duration timeout, BooleanSupplier condition) {
        until(what, timeout, condition, StartFailed::new);
    }

    /** As {@link #until(String, Duration, BooleanSupplier)}, and makes another exception from the message. */
    public static void until(
            String what, Duration timeout, BooleanSupplier condition, Function<String, RuntimeException> failure) {
        try {
            if (!Wait.upTo(timeout, POLL, POLL).until(condition::getAsBoolean)) {
                throw failure.apply("timed out after " + timeout.toSeconds() + " s waiting for " + what);
            }
        } catch (InterruptedIOException e) {
            throw failure.apply("interrupted while waiting for " + what);
        }
    }

    /**
     * Returns the result of the future.
     *
     * @param what the message if it fails
     * @throws StartFailed if the future fails or takes longer than two minutes
     */
    public static <T> T result(Future<T> future, String what) {
        return result(future, what, TIMEOUT_SECONDS);
    }

    /** As {@link #result(Future, String)} with another time limit. */
    static <T> T result(Future<T> future, String what, long timeoutSeconds) {
        try {
            return future.toCompletionStage().toCompletableFuture().get(timeoutSeconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new StartFailed(what + ": " + FileFailure.reason(cause), cause);
        } catch (TimeoutException e) {
            throw new StartFailed(what + ": timed out after " + timeoutSeconds + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartFailed(what + ": interrupted", e);
        }
    }
}
