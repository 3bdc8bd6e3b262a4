package org.kindling.peer.shell.net.tls;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes tasks to another executor, and counts those that are not done yet. */
public final class CountedTasks implements Executor {
    private final Executor executor;
    private final AtomicInteger open = new AtomicInteger();

    public CountedTasks(Executor executor) {
        this.executor = executor;
    }

    @Override
    public void execute(Runnable task) {
        open.incrementAndGet();
        executor.execute(() -> {
            try {
                task.run();
            } finally {
                open.decrementAndGet();
            }
        });
    }

    /** Any thread. */
    public int open() {
        return open.get();
    }
}
