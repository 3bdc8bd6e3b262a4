package org.kindling.api.chain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.kindling.api.json.JsonInline;
import org.kindling.protocol.crypto.PublicKey;

/**
 * The state of finality, and the validators.
 *
 * @param validators those with most stake first
 * @param recovery only where operators may let finality continue without some validators
 * @param administratorsRecovery only where administrators may do that
 * @param voters the validators with those that leave or enter; absent from earlier peers
 */
public record FinalityAnswer(
        @JsonInline FinalitySummary summary,
        int validatorCount,
        List<Validator> validators,
        Optional<Recovery> recovery,
        Optional<AdministratorsRecovery> administratorsRecovery,
        Optional<List<Participant>> voters) {
    /** Without voters. */
    public FinalityAnswer(
            FinalitySummary summary,
            int validatorCount,
            List<Validator> validators,
            Optional<Recovery> recovery,
            Optional<AdministratorsRecovery> administratorsRecovery) {
        this(summary, validatorCount, validators, recovery, administratorsRecovery, Optional.empty());
    }

    /**
     * A present, leaving or entering validator.
     *
     * @param stake 0 unless it takes turns to make blocks
     * @param sign the best sign that it runs
     */
    public record Participant(PublicKey validator, String part, long stake, String sign, Optional<Instant> lastSeen) {}

    /**
     * One validator.
     *
     * @param share of all stake
     * @param weight share of all voting weight, which falls while it is offline
     */
    public record Validator(
            PublicKey validator, String address, long stake, double share, double weight, boolean votedLately) {}

    /**
     * What a recovery must contain, and which operators may sign it.
     *
     * @param needed number of signatures
     */
    public record Recovery(FinalitySummary.Checkpoint lastFinal, int needed, List<PublicKey> operators) {}

    /**
     * What a recovery by administrators must contain.
     *
     * @param needed number of signatures
     */
    public record AdministratorsRecovery(FinalitySummary.Checkpoint lastFinal, int needed) {}
}
