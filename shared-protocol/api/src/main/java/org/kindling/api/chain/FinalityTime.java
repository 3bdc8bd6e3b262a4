package org.kindling.api.chain;

import java.time.Instant;
import java.util.Optional;

/**
 * When a final block became final; both are absent if the peer does not know.
 *
 * @param finalAt when the peer noticed it
 * @param finalBefore in place of that: a time at which it was already final
 */
public record FinalityTime(Optional<Instant> finalAt, Optional<Instant> finalBefore) {
    public static final FinalityTime NONE = new FinalityTime(Optional.empty(), Optional.empty());
}
