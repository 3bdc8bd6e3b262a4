package org.kindling.bench.cpu;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.kindling.peer.lab.scenario.measure.Distribution;

/**
 * Measures operations per second in several batches of equal duration.
 *
 * <p>Reports the median, the least and the greatest rate. Rationale: other load on the machine only ever slows a batch
 * down, and one slow batch must not decide the result.
 *
 * @param length duration of one batch
 * @param count batches that are measured; one more runs before them to warm up the JIT compiler
 */
record Batches(Duration length, int count) {
    /** A repeatable operation; {@code time} is the number of runs before this one on the same thread and batch. */
    @FunctionalInterface
    interface Operation {
        void run(int time);
    }

    /** Operations per second: median, least and greatest batch. */
    record Rate(long median, long min, long max) {}

    /** Measures the operation on {@code threads} threads at once. */
    Rate measure(int threads, Operation operation) {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            batch(pool, threads, operation);
            List<Double> rates = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                rates.add(batch(pool, threads, operation));
            }
            Collections.sort(rates);
            return new Rate(
                    Math.round(new Distribution(rates).median()),
                    Math.round(rates.get(0)),
                    Math.round(rates.get(count - 1)));
        } finally {
            pool.shutdownNow();
        }
    }

    private double batch(ExecutorService pool, int threads, Operation operation) {
        long start = System.nanoTime();
        long end = start + length.toNanos();
        List<Future<Integer>> running = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            running.add(pool.submit(() -> repeat(operation, end)));
        }
        long times = 0;
        for (Future<Integer> thread : running) {
            times += outcome(thread);
        }
        return times * 1e9 / (System.nanoTime() - start);
    }

    private static int repeat(Operation operation, long endNanos) {
        int times = 0;
        while (System.nanoTime() < endNanos) {
            operation.run(times++);
        }
        return times;
    }

    private static int outcome(Future<Integer> thread) {
        try {
            return thread.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the benchmark was interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the measured operation failed", e.getCause());
        }
    }
}
