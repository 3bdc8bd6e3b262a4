package org.kindling.peer.club.partners.step;

import java.util.function.Consumer;
import java.util.function.Function;

/** What makes the {@link Post} take a step. */
public sealed interface PostEvent {
    /** Only {@link Post#step} calls this. */
    void applyTo(Post post);

    /** {@link Post#TICK_MILLIS} have passed, or the head or the final block has changed. */
    record Tick() implements PostEvent {
        @Override
        public void applyTo(Post post) {
            post.wake();
        }
    }

    /** An action has succeeded. */
    record Done<T>(Pending<T> outcome, T value) implements PostEvent {
        @Override
        public void applyTo(Post post) {
            outcome.complete(value);
        }
    }

    /** An action has failed. */
    record Failed(Pending<?> outcome, Throwable cause) implements PostEvent {
        @Override
        public void applyTo(Post post) {
            outcome.fail(cause);
        }
    }

    /** @param request calls one of the requests of the post, such as {@link Post#exchange} */
    record Asked<T>(Function<Post, Pending<T>> request, Consumer<Pending<T>> client) implements PostEvent {
        @Override
        public void applyTo(Post post) {
            Pending.attempt(() -> request.apply(post)).whenDone(result -> post.answer(client, result));
        }
    }
}
