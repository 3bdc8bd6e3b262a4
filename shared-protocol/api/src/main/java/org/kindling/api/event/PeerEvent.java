package org.kindling.api.event;

import java.util.Map;

/**
 * One event of {@code GET /v1/events}: the JSON in its {@code data} line.
 *
 * @param verb its name, such as {@code accepted-block}
 * @param level as in the peer's log
 * @param fields all values as text, also numbers; {@link #details} has them with their types
 */
public record PeerEvent(String verb, Level level, Map<String, String> fields) {
    /** How important an event is. */
    public enum Level {
        DEBUG,
        INFO,
        WARN,
        ERROR,
        /** A value of a later release. */
        UNKNOWN
    }

    /** The typed form; {@link EventDetails.Other} if there is none for this name, or if the fields do not fit it. */
    public EventDetails details() {
        try {
            return new EventFields(fields).details(verb);
        } catch (IllegalArgumentException malformed) {
            return new EventDetails.Other(verb);
        }
    }
}
