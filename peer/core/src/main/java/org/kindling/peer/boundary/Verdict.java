package org.kindling.peer.boundary;

import java.util.Optional;
import org.kindling.protocol.Fault;
import org.kindling.protocol.Slug;

/** Result of a validation. */
@SuppressWarnings("ClassInitializationDeadlock") // the two constants are the only instances of their types
public sealed interface Verdict {
    Verdict ACCEPTED = new Accepted();
    Verdict ALREADY_KNOWN = new AlreadyKnown();

    record Accepted() implements Verdict {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.accepted(this);
        }
    }

    record AlreadyKnown() implements Verdict {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.alreadyKnown(this);
        }
    }

    /**
     * May become valid later.
     *
     * @param detail continues the text of the obstacle; usually empty
     */
    record Waiting(Obstacle obstacle, String detail) implements Verdict {
        /** What prevents a decision now. */
        public enum Obstacle {
            UNKNOWN_PARENT("unknown parent"),
            UNKNOWN_PRODUCER("producer is not a known validator"),
            BLOCK_TIME_AHEAD("block time is too far in the future"),
            TOO_FAR_AHEAD("too far ahead of the applied blocks"),
            UNKNOWN_HEADER("unknown header"),
            LIGHTER_BRANCH("branch is lighter than the best chain"),
            TOO_MANY_BLOCKS("too many pending or unwritten blocks"),
            STORAGE_REFUSES("the disk of this peer refuses writes; submit to another peer"),
            STORAGE_FAILED("disk write failed: "),
            /** The detail is the whole text. */
            OTHER(""),
            UPDATE_NEEDED(
                    "this peer needs an update for the new rules of the network; submit to another peer, or update Kindling on its machine");

            private final String text;

            Obstacle(String text) {
                this.text = text;
            }
        }

        public Waiting(Obstacle obstacle) {
            this(obstacle, "");
        }

        public Waiting(String reason) {
            this(Obstacle.OTHER, reason);
        }

        /** The obstacle for people. */
        public String reason() {
            return obstacle.text + detail;
        }

        /** As in the event stream, where programs may rely on it. */
        @Override
        public String toString() {
            return "Waiting[reason=" + reason() + "]";
        }

        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.waiting(this);
        }
    }

    record Rejected(Fault fault) implements Verdict {
        @Override
        public <R> R fold(Cases<R> cases) {
            return cases.rejected(this);
        }
    }

    /** Dispatches by kind; a new kind does not compile until every handler covers it. */
    <R> R fold(Cases<R> cases);

    /** For programs: {@code accepted}, {@code already-known}, or why not. */
    default String code() {
        return fold(new Cases<>() {
            @Override
            public String accepted(Accepted verdict) {
                return "accepted";
            }

            @Override
            public String alreadyKnown(AlreadyKnown verdict) {
                return "already-known";
            }

            @Override
            public String waiting(Waiting verdict) {
                return Slug.of(verdict.obstacle());
            }

            @Override
            public String rejected(Rejected verdict) {
                return verdict.fault().slug();
            }
        });
    }

    default boolean isAccepted() {
        return this instanceof Accepted;
    }

    /** The fault, if it was rejected. */
    default Optional<Fault> refusal() {
        return this instanceof Rejected rejected ? Optional.of(rejected.fault()) : Optional.empty();
    }

    /**
     * One method per kind.
     *
     * @param <R> result type
     */
    interface Cases<R> {
        R accepted(Accepted verdict);

        R alreadyKnown(AlreadyKnown verdict);

        R waiting(Waiting verdict);

        R rejected(Rejected verdict);
    }
}
