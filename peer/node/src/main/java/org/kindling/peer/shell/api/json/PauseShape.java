package org.kindling.peer.shell.api.json;

import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;

/** Why no block follows for a while: the newest one is in the future. */
public final class PauseShape {
    private static final String REMEDY = "if the clock of this machine is behind, correct it; if it was ahead when that"
            + " block was made, wait: the chain then continues by itself";

    private PauseShape() {}

    /** Empty unless the chain pauses. */
    static Optional<JsonObject> of(PeerView view) {
        return until(view)
                .map(until -> new JsonObject()
                        .put("until", until)
                        .put("words", words(until))
                        .put("remedy", REMEDY));
    }

    /** The end of the pause as text; empty if there is none. */
    public static Optional<String> until(PeerView view) {
        long millis = view.pausedUntilMillis();
        return millis == 0 ? Optional.empty() : Optional.of(JsonShapes.time(millis));
    }

    static String words(String until) {
        return "the newest block is in the future, so no other follows before " + until;
    }

    public static RequestRejected rejection(String until) {
        return ApiError.PAUSED.rejection(until, words(until) + "; " + REMEDY);
    }
}
