package org.kindling.api.status;

import java.util.Optional;

/**
 * Whether a peer keeps up with its network, judged by the latest slots.
 *
 * @param eventWaitMillis 95th percentile of the time that events waited
 * @param blockDelayMillis median time from the start of a slot until its block was applied
 * @param blockBytesMax upper bound for the transactions in an own block
 */
public record LoadStatus(
        boolean keepsUp,
        long slotMillis,
        long eventWaitMillis,
        long blockDelayMillis,
        int ownTurns,
        int ownTurnsMissed,
        long blockBytesMax,
        String words,
        Optional<String> remedy) {}
