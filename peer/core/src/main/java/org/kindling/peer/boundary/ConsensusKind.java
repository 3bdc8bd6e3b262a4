package org.kindling.peer.boundary;

import org.kindling.protocol.ledger.NetworkSpec;

/**
 * How a network selects the producers of its blocks.
 *
 * <p>Code that depends on it uses a {@code switch} expression without {@code default}, so that a new kind does not
 * compile until every such place covers it.
 */
public enum ConsensusKind {
    /** Any peer that finds a proof of work. */
    PROOF_OF_WORK,
    /** Validators in turns, by stake. */
    STAKE;

    public static ConsensusKind of(NetworkSpec spec) {
        return of(spec.rules());
    }

    public static ConsensusKind of(NetworkSpec.Rules rules) {
        return rules.fold(new NetworkSpec.Rules.Cases<>() {
            @Override
            public ConsensusKind proofOfWork(NetworkSpec.Rules.ProofOfWork work) {
                return PROOF_OF_WORK;
            }

            @Override
            public ConsensusKind stake(NetworkSpec.Rules.Stake stake) {
                return STAKE;
            }
        });
    }
}
