package org.kindling.client.internal;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of all clients, which end soon after their work. */
public final class ClientThreads {
    /** Daemons, so that a program ends although daemons of its own go on paying. */
    public static final Executor SENDERS = threads(/* areDaemons= */ true);

    /** No daemons, so that a program does not end before its asynchronous calls. */
    public static final Executor KEEPERS = threads(/* areDaemons= */ false);

    private ClientThreads() {}

    private static Executor threads(boolean areDaemons) {
        return new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, 100, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), work -> {
                    Thread thread = new Thread(work, "kindling-client");
                    thread.setDaemon(areDaemons);
                    return thread;
                });
    }
}
