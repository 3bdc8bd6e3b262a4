package org.kindling.api.books;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * A setting in the newest block.
 *
 * @param value absent for the default
 * @param needed how many administrators, or arbiters in a network without members, must vote for a new value
 */
public record SettingAnswer(Optional<Long> value, int needed, Optional<Proposal> proposal) {
    /**
     * A value for which too few have voted so far.
     *
     * @param value absent for the default
     */
    public record Proposal(Optional<Long> value, List<PublicKey> voters) {}
}
