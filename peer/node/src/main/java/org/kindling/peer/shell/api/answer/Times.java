package org.kindling.peer.shell.api.answer;

import java.time.Instant;
import java.util.Optional;

/** Times in answers. */
final class Times {
    private Times() {}

    /** Empty for 0, with which the core says that there is no such time. */
    static Optional<Instant> ifSet(long millis) {
        return millis > 0 ? Optional.of(Instant.ofEpochMilli(millis)) : Optional.empty();
    }
}
