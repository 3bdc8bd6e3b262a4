package org.kindling.peer.boundary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kindling.protocol.Slug;
import org.kindling.protocol.announce.TrackerUrl;
import org.kindling.protocol.identity.Endpoint;

/**
 * Interactions with trackers, including the tracker service of this peer. Descriptions contain no personal keys of
 * tracker URLs.
 */
public sealed interface TrackerFact extends Fact {
    /** @param isNeeded whether there was no alternative: no link, and no candidate in the address book */
    record Asked(String tracker, boolean isNeeded) implements TrackerFact {
        @Override
        public Level level() {
            return Level.DEBUG;
        }

        @Override
        public Description description() {
            return Description.of(
                    "asked-tracker", Field.of("tracker", TrackerUrl.withoutKey(tracker)), Field.of("needed", isNeeded));
        }
    }

    /** @param replaced another endpoint at which the tracker listed the key of this peer until now */
    record Found(String tracker, int peers, Optional<Endpoint> replaced) implements TrackerFact {
        public Found(String tracker, int peers) {
            this(tracker, peers, Optional.empty());
        }

        @Override
        public Description description() {
            List<Field> fields = new ArrayList<>(
                    List.of(Field.of("tracker", TrackerUrl.withoutKey(tracker)), Field.of("peers", peers)));
            replaced.ifPresent(endpoint -> fields.add(Field.of(
                    "note", "it listed the same key at " + endpoint + ": this peer before it moved, or a copy")));
            return Description.of("found-tracker", fields.toArray(Field[]::new));
        }
    }

    /** Reported once when a tracker stops answering, not at every retry. */
    record Lost(String tracker, TrackerFault fault) implements TrackerFact {
        /** A tracker that gave no answer. */
        public Lost(String tracker, String reason) {
            this(tracker, TrackerFault.Kind.NO_ANSWER.with(reason));
        }

        /** The reason for people. */
        public String reason() {
            return fault.text();
        }

        @Override
        public Description description() {
            return new Description("lost-tracker", fieldsOf(tracker, fault));
        }
    }

    /**
     * A tracker gives false answers, or receives false data; reported once per run. From now on its answers have the
     * lowest trust.
     */
    record Suspected(String tracker, TrackerFault fault) implements TrackerFact {
        /** A tracker whose answer was invalid. */
        public Suspected(String tracker, String reason) {
            this(tracker, TrackerFault.Kind.INVALID_ANSWER.with(reason));
        }

        /** The reason for people. */
        public String reason() {
            return fault.text();
        }

        @Override
        public Level level() {
            return Level.WARN;
        }

        @Override
        public Description description() {
            return new Description("suspected-tracker", fieldsOf(tracker, fault));
        }
    }

    private static List<Field> fieldsOf(String tracker, TrackerFault fault) {
        List<Field> fields = new ArrayList<>(List.of(
                Field.of("tracker", TrackerUrl.withoutKey(tracker)),
                Field.of("reason", fault.text()),
                Field.of("fault", Slug.of(fault.kind()))));
        if (!fault.refusal().isEmpty()) {
            fields.add(Field.of("refusal", fault.refusal()));
        }
        return fields;
    }

    /** This peer has started or stopped serving as a tracker. */
    record StoodIn(boolean isServing, SourceReason cause, String reason) implements TrackerFact {
        /** By the choice of the operator. */
        public StoodIn(boolean isServing, String reason) {
            this(isServing, isServing ? SourceReason.CONFIGURED : SourceReason.SWITCHED_OFF, reason);
        }

        @Override
        public Description description() {
            return Description.of(
                    isServing ? "began-tracking" : "ended-tracking",
                    Field.of("reason", reason),
                    Field.of("cause", Slug.of(cause)));
        }
    }
}
