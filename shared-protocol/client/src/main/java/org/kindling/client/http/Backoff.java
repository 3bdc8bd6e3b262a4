package org.kindling.client.http;

import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The wait between two requests. */
public final class Backoff {
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    private final long millisMax;
    private long millis;

    /** Each wait is twice as long as the one before, up to the longest. */
    public Backoff(Duration first, Duration longest) {
        this.millis = first.toMillis();
        this.millisMax = longest.toMillis();
    }

    /** @throws InterruptedIOException if the thread is interrupted, which it then remains */
    public void pause() throws InterruptedIOException {
        try {
            NEVER.await(millis, TimeUnit.MILLISECONDS);
            millis = Math.min(millisMax, 2 * millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the next request");
        }
    }
}
