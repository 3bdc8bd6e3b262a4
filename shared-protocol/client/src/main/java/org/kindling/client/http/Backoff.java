package org.kindling.client.http;

import java.io.InterruptedIOException;
import java.time.Duration;
import org.kindling.protocol.internal.Wait;

/**
 * The wait between two requests.
 *
 * @deprecated the clients no longer use it
 */
@Deprecated
public final class Backoff {
    private final Wait wait;

    /** Each wait is twice as long as the one before, up to the longest. */
    public Backoff(Duration first, Duration longest) {
        this.wait = Wait.endless(first, longest);
    }

    /** @throws InterruptedIOException if the thread is interrupted, which it then remains */
    public void pause() throws InterruptedIOException {
        wait.pause();
    }
}
