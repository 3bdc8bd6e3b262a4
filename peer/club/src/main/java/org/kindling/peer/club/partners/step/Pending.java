package org.kindling.peer.club.partners.step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The outcome of a {@link PostAction}, or of what follows from it. It is set within a step, and its listeners run at
 * once, in the order in which they were added.
 *
 * <p>Rationale: a letter passes several actions in a row, and the futures of libraries bring threads with them.
 */
public final class Pending<T> {
    private final List<Consumer<Pending<T>>> listeners = new ArrayList<>();
    private Optional<T> value = Optional.empty();
    private Optional<Throwable> failure = Optional.empty();

    Pending() {}

    static <T> Pending<T> of(T value) {
        Pending<T> done = new Pending<>();
        done.complete(value);
        return done;
    }

    /** An exception becomes the failure. */
    static <T> Pending<T> attempt(Supplier<Pending<T>> begin) {
        try {
            return begin.get();
        } catch (RuntimeException e) {
            Pending<T> failed = new Pending<>();
            failed.fail(e);
            return failed;
        }
    }

    public Optional<T> value() {
        return value;
    }

    public Optional<Throwable> failure() {
        return failure;
    }

    boolean isDone() {
        return value.isPresent() || failure.isPresent();
    }

    /** Only the first outcome counts. */
    void complete(T result) {
        end(() -> value = Optional.of(result));
    }

    void fail(Throwable cause) {
        end(() -> failure = Optional.of(cause));
    }

    /** Takes the outcome of one that is done. */
    void adopt(Pending<T> done) {
        done.value.ifPresent(this::complete);
        done.failure.ifPresent(this::fail);
    }

    private void end(Runnable set) {
        if (!isDone()) {
            set.run();
            listeners.forEach(listener -> listener.accept(this));
            listeners.clear();
        }
    }

    void whenDone(Consumer<Pending<T>> listener) {
        if (isDone()) {
            listener.accept(this);
        } else {
            listeners.add(listener);
        }
    }

    /** Goes on after a success or a failure. */
    <U> Pending<U> always(Function<Pending<T>, Pending<U>> next) {
        Pending<U> result = new Pending<>();
        whenDone(done -> attempt(() -> next.apply(done)).whenDone(result::adopt));
        return result;
    }

    /** Goes on after a success, and passes a failure on. */
    <U> Pending<U> then(Function<T, Pending<U>> next) {
        Pending<U> failed = new Pending<>();
        return always(done -> {
            failure.ifPresent(failed::fail);
            return value.map(next).orElse(failed);
        });
    }

    <U> Pending<U> map(Function<T, U> next) {
        return then(result -> of(next.apply(result)));
    }
}
