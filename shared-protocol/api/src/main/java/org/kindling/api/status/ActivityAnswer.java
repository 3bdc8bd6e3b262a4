package org.kindling.api.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Samples of the last hour, oldest first.
 *
 * @param stepSeconds time between two samples
 */
public record ActivityAnswer(int stepSeconds, List<Sample> samples) {
    /**
     * The state of the peer at one time.
     *
     * @param waiting transactions in the mempool
     * @param transactions in the blocks since the previous sample; absent if there is none, or after very many blocks
     */
    public record Sample(
            Instant time, long height, int links, int waiting, boolean caughtUp, Optional<Long> transactions) {}
}
