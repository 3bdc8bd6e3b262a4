package org.kindling.peer.shell.tracker;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.kindling.peer.boundary.TrackerFault;
import org.kindling.peer.shell.net.ConnectionFailure;
import org.kindling.protocol.announce.TrackerUrl;

/** An announce to a tracker failed; the message says why. */
public final class TrackerFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient TrackerFault fault;
    private final long pauseMillis;
    private final transient @Nullable ConnectionFailure connection;

    TrackerFailure(TrackerFault fault) {
        this(fault, 0);
    }

    TrackerFailure(String reason, ConnectionFailure connection) {
        super(reason, null, false, false);
        this.fault = TrackerFault.Kind.NO_ANSWER.with(reason);
        this.pauseMillis = 0;
        this.connection = connection;
    }

    /** @param pauseMillis time to wait before the next announce, as the tracker demands; 0 if it named none */
    TrackerFailure(TrackerFault fault, long pauseMillis) {
        super(fault.text(), null, false, false);
        this.fault = fault;
        this.pauseMillis = pauseMillis;
        this.connection = null;
    }

    /** This failure without the personal key in the tracker's URL, which its text may repeat. */
    TrackerFailure withoutKeyOf(TrackerUrl tracker) {
        String text = tracker.withoutKeyIn(fault.text());
        return text.equals(fault.text())
                ? this
                : new TrackerFailure(new TrackerFault(fault.kind(), fault.refusal(), text), pauseMillis);
    }

    public TrackerFault fault() {
        return fault;
    }

    /** Why there was no connection; empty if the tracker answered. */
    public Optional<ConnectionFailure> connection() {
        return Optional.ofNullable(connection);
    }

    /** Time to wait before the next announce, as the tracker demands; 0 if it named none. */
    public long pauseMillis() {
        return pauseMillis;
    }
}
