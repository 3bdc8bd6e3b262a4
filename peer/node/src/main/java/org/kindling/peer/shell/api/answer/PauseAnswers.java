package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.util.Optional;
import org.kindling.api.status.StatusAnswer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.peer.shell.api.request.ApiError;
import org.kindling.peer.shell.api.request.RequestRejected;

/** Why no block follows for a while: the newest one is in the future. */
public final class PauseAnswers {

    private PauseAnswers() {}

    /** Empty unless the chain pauses. */
    static Optional<StatusAnswer.Pause> of(PeerView view) {
        return until(view).map(until -> new StatusAnswer.Pause(until, words(until), RemedyAnswers.inOneSentence(view)));
    }

    /** The end of the pause; empty if there is none. */
    public static Optional<Instant> until(PeerView view) {
        return Times.ifSet(view.pausedUntilMillis());
    }

    static String words(Instant until) {
        return "the newest block is in the future, so no other follows before " + until;
    }

    public static RequestRejected rejection(Instant until) {
        return ApiError.PAUSED.rejection(until.toString(), words(until) + "; 'kindling status' says what to do");
    }
}
