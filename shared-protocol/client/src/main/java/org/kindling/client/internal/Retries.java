package org.kindling.client.internal;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.protocol.internal.Wait;

/** Repeats the requests whose failure is temporary. */
public final class Retries {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofMillis(400);

    private final Wait wait;

    /** A request that changes nothing. */
    public interface Read<T> {
        T run() throws IOException;
    }

    public Retries(Duration timeout) {
        this.wait = Wait.upTo(timeout, FIRST_PAUSE, PAUSE_MAX);
    }

    /** Whether the same request may succeed later. */
    public static boolean isTemporary(IOException failure) {
        return failure instanceof UnreachableException
                || (failure instanceof ProblemException problem
                        && problem.status() > HttpURLConnection.HTTP_NOT_IMPLEMENTED);
    }

    /** Waits for the next attempt; false if the time is over or the thread is interrupted. */
    public boolean pause() {
        return wait.again();
    }

    public <T> T read(Read<T> read) throws IOException {
        while (true) {
            try {
                return read.run();
            } catch (IOException e) {
                if (!isTemporary(e) || !pause()) {
                    throw e;
                }
            }
        }
    }
}
