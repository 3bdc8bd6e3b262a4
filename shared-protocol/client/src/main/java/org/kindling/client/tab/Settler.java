package org.kindling.client.tab;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A daemon thread that fetches new tabs and settles what is due, at once and then at intervals, until it is closed. */
public final class Settler implements AutoCloseable {
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /** Called in that thread. */
    @FunctionalInterface
    public interface Listener {
        /** A round or one tab has failed, as without a connection; the next round tries again. */
        void failed(IOException failure);

        /** A round is over; the list has what it has completed. */
        default void settled(List<Settlement> done) {}
    }

    Settler(Tabs tabs, Till till, Duration interval, Listener listener) {
        thread = new Thread(() -> run(tabs, till, interval, listener), "kindling-settler");
        thread.setDaemon(true);
    }

    Settler start() {
        thread.start();
        return this;
    }

    private void run(Tabs tabs, Till till, Duration interval, Listener listener) {
        try {
            do {
                try {
                    List<Settlement> round = tabs.settleDue(till);
                    round.forEach(each -> each.failure().ifPresent(failure -> report(failure, listener)));
                    listener.settled(round.stream()
                            .filter(each -> each.failure().isEmpty())
                            .toList());
                } catch (IOException e) {
                    report(e, listener);
                } catch (RuntimeException e) {
                    report(new IOException(e.getMessage(), e), listener);
                }
            } while (!closed.await(interval.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void report(IOException failure, Listener listener) {
        if (closed.getCount() > 0) {
            listener.failed(failure);
        }
    }

    /** Interrupts a round, which loses nothing, and waits for the thread. */
    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
