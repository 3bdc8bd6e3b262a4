package org.kindling.api.status;

import java.time.Instant;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * Whether a peer votes.
 *
 * @param share of all stake
 * @param until the end of the time for which it has already voted
 * @param words the same as text, with the reason
 * @param reason why it does not vote, such as {@code clock-off}; absent from earlier peers
 */
public record OwnValidatorStatus(
        PublicKey key,
        double share,
        Optional<Instant> until,
        boolean votes,
        String words,
        Optional<String> reason,
        Optional<String> remedy) {}
