package org.kindling.api.ledger;

import java.util.List;
import java.util.Optional;
import org.kindling.protocol.crypto.PublicKey;

/**
 * What an address has staked on a validator, and what it has unstaked and not withdrawn yet.
 *
 * @param leastStake the minimum to stake, and to leave staked
 * @param lockedSeconds how long unstaked units stay locked
 * @param leaving newest first
 * @param isGuilty whether the validator has signed contradicting votes; absent from earlier peers
 * @param stakedByAll absent from earlier peers
 * @param exitSeconds how long the validator must stay online after all is unstaked; absent from earlier peers
 * @param exit absent while the validator has a stake
 */
public record StakeAnswer(
        String address,
        PublicKey validator,
        long staked,
        long leastStake,
        long lockedSeconds,
        List<Leaving> leaving,
        Optional<Boolean> isGuilty,
        Optional<Long> stakedByAll,
        Optional<Long> exitSeconds,
        Optional<ValidatorExit> exit) {
    /**
     * Units that were unstaked in one block.
     *
     * @param unstakedAt its height
     * @param due what is returned: all, or half if the validator is guilty
     * @param freeAt height of the first block that may return them
     * @param secondsLeft until then
     */
    public record Leaving(long unstakedAt, long units, long due, long freeAt, long secondsLeft) {}
}
