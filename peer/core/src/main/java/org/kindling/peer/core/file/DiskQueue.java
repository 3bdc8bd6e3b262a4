package org.kindling.peer.core.file;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.file.FileTask;
import org.kindling.peer.boundary.step.Outbox;

/**
 * Hands out {@link FileTask}s, and passes their results on. Tasks of one content begin in order, and one that renames
 * or deletes its file runs alone.
 */
final class DiskQueue {

    /** For so long a failure is reported. */
    private static final long FAILURE_MILLIS = 120_000;

    private final Outbox out;
    private final Map<Long, Task<?>> running = new LinkedHashMap<>();

    /** For each busy content its unfinished tasks in order, of which the first few run. */
    private final Map<Holding, Lane> lanes = new LinkedHashMap<>();

    private long lastNumber;
    private String failure = "";
    private long failureEndMillis;

    /** @param done gets nothing if the disk has failed */
    private record Task<T>(
            @Nullable Holding holding,
            boolean isAlone,
            long bytes,
            Function<ContentStore, T> work,
            Consumer<Optional<T>> done) {

        @SuppressWarnings("unchecked") // the result is that of its own work
        void finish(Optional<Object> result) {
            done.accept((Optional<T>) result);
        }
    }

    private static final class Lane {
        final Deque<Task<?>> waiting = new ArrayDeque<>();
        int running;
        boolean isBlocked;
    }

    DiskQueue(Outbox out) {
        this.out = out;
    }

    /** For work that concerns no single content. */
    <T> void run(Function<ContentStore, T> work, Consumer<Optional<T>> done) {
        start(new Task<>(null, /* isAlone= */ false, 0, work, done));
    }

    <T> void share(Holding holding, long bytes, Function<ContentStore, T> work, Consumer<Optional<T>> done) {
        add(holding, new Task<>(holding, /* isAlone= */ false, bytes, work, done));
    }

    <T> void runAlone(Holding holding, long bytes, Function<ContentStore, T> work, Consumer<Optional<T>> done) {
        add(holding, new Task<>(holding, /* isAlone= */ true, bytes, work, done));
    }

    void done(FileEvent.Done event) {
        finish(event.number(), Optional.of(event.result()));
    }

    void failed(FileEvent.Failed event, long nowMillis) {
        failure = event.reason();
        failureEndMillis = nowMillis + FAILURE_MILLIS;
        finish(event.number(), Optional.empty());
    }

    void forgetFailure() {
        failureEndMillis = 0;
    }

    Optional<String> failure(long nowMillis) {
        return nowMillis < failureEndMillis ? Optional.of(failure) : Optional.empty();
    }

    private void add(Holding holding, Task<?> task) {
        Lane lane = lanes.computeIfAbsent(holding, first -> new Lane());
        lane.waiting.add(task);
        advance(holding, lane);
    }

    private void finish(long number, Optional<Object> result) {
        Task<?> task = Objects.requireNonNull(running.remove(number));
        Holding holding = task.holding();
        if (holding != null) {
            Lane lane = Objects.requireNonNull(lanes.get(holding));
            lane.running--;
            lane.isBlocked = false;
            advance(holding, lane);
        }
        task.finish(result);
    }

    private void advance(Holding holding, Lane lane) {
        while (!lane.isBlocked
                && !lane.waiting.isEmpty()
                && (lane.running == 0 || !lane.waiting.element().isAlone())) {
            Task<?> next = lane.waiting.remove();
            lane.running++;
            lane.isBlocked = next.isAlone();
            start(next);
        }
        if (lane.running == 0) {
            lanes.remove(holding);
        }
    }

    private void start(Task<?> task) {
        running.put(++lastNumber, task);
        out.useFiles(
                new FileTask(lastNumber, task.bytes(), volume -> task.work().apply(new ContentStore(volume))));
    }
}
