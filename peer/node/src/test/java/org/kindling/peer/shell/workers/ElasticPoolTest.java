package org.kindling.peer.shell.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ElasticPoolTest {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicInteger finished = new AtomicInteger();

    @Test
    void tasksBeyondTheLimitWaitAndAreFinishedAfterShutdown() throws Exception {
        ElasticPool pool = new ElasticPool(3, this::thread);

        for (int i = 0; i < 20; i++) {
            pool.execute(this::finishWhenReleased);
        }
        end(pool);

        assertThat(threads).hasSize(3);
        assertThat(finished).hasValue(20);
        assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void aFailedTaskIsReportedAndDoesNotStopTheOthers() throws Exception {
        ElasticPool pool = new ElasticPool(1, this::thread);
        RuntimeException bug = new IllegalStateException();

        pool.execute(this::finishWhenReleased);
        pool.execute(() -> {
            throw bug;
        });
        pool.execute(this::finishWhenReleased);
        end(pool);

        assertThat(uncaught).containsExactly(bug);
        assertThat(finished).hasValue(2);
    }

    private void finishWhenReleased() {
        released.join();
        finished.incrementAndGet();
    }

    private void end(ElasticPool pool) throws InterruptedException {
        pool.shutdown();
        released.complete(null);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private Thread thread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((any, failure) -> uncaught.add(failure));
        threads.add(thread);
        return thread;
    }
}
