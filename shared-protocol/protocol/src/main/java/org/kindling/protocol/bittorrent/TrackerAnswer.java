package org.kindling.protocol.bittorrent;

import java.util.function.Function;

/**
 * The result of a request to a BitTorrent tracker: a reply or a refusal. Both have HTTP status 200 (BEP 3).
 *
 * @param <T> the type of the reply
 */
public sealed interface TrackerAnswer<T> {
    /** Applies the function for this case. */
    <R> R fold(Function<T, R> given, Function<TrackerRefusal, R> refused);

    /** The requested reply. */
    record Given<T>(T reply) implements TrackerAnswer<T> {
        @Override
        public <R> R fold(Function<T, R> given, Function<TrackerRefusal, R> refused) {
            return given.apply(reply);
        }
    }

    /** A refusal. */
    record Refused<T>(TrackerRefusal refusal) implements TrackerAnswer<T> {
        @Override
        public <R> R fold(Function<T, R> given, Function<TrackerRefusal, R> refused) {
            return refused.apply(refusal);
        }
    }
}
