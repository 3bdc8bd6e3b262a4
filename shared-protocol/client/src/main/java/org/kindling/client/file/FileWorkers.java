package org.kindling.client.file;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Works on several files at a time, which hides the waits for disks and answers. */
final class FileWorkers {

    /** The JDK keeps five connections to a server, and a public listener allows a client four transfers. */
    private static final int THREADS = 4;

    private FileWorkers() {}

    interface Work<T, R> {
        R on(T item) throws IOException;
    }

    /** The results in the order of the items. After a failure no further item begins, and the first is thrown. */
    static <T, R> List<R> map(List<T> items, Work<T, R> work) throws IOException {
        Map<Integer, R> results = new ConcurrentHashMap<>();
        AtomicInteger next = new AtomicInteger();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Runnable loop = () -> {
            try {
                for (int i = next.getAndIncrement();
                        i < items.size() && failure.get() == null;
                        i = next.getAndIncrement()) {
                    results.put(i, work.on(items.get(i)));
                }
            } catch (IOException | RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            }
        };
        List<Thread> others = IntStream.range(1, Math.min(THREADS, items.size()))
                .mapToObj(number -> new Thread(loop, "kindling-files-" + number))
                .toList();
        others.forEach(Thread::start);
        loop.run();
        join(others);
        Throwable first = failure.get();
        if (first instanceof IOException checked) {
            throw checked;
        }
        if (first instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        if (first instanceof Error error) {
            throw error;
        }
        return IntStream.range(0, items.size())
                .mapToObj(i -> Objects.requireNonNull(results.get(i)))
                .toList();
    }

    private static void join(List<Thread> threads) throws InterruptedIOException {
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            threads.forEach(Thread::interrupt);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while files were transferred");
        }
    }
}
