package org.kindling.peer.shell.diagnosis;

import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Event;

/** Names an event in a log line: its type and the ids that connect it to other lines, never its contents. */
public final class EventName {
    private EventName() {}

    public static String of(Event event) {
        String kind = event.getClass().getSimpleName();
        if (event instanceof Event.MessageReceived received) {
            return kind + " " + received.message().getClass().getSimpleName() + " " + link(received.link());
        }
        if (event instanceof Event.Connected connected) {
            return kind + " " + link(connected.link());
        }
        if (event instanceof Event.Disconnected disconnected) {
            return kind + " " + link(disconnected.link());
        }
        if (event instanceof Event.Computed computed) {
            return kind + " " + computed.result().getClass().getSimpleName() + " " + token(computed.token());
        }
        if (event instanceof Event.Persisted persisted) {
            return kind + " " + token(persisted.token());
        }
        if (event instanceof Event.Submitted submitted) {
            return kind + " " + token(submitted.token());
        }
        if (event instanceof Event.SeedAnswered answered) {
            return kind + " seed=" + answered.seed();
        }
        if (event instanceof Event.SeedSilent silent) {
            return kind + " seed=" + silent.seed();
        }
        return kind;
    }

    private static String link(LinkId link) {
        return "link=" + link;
    }

    private static String token(Token token) {
        return "token=" + token.value();
    }
}
