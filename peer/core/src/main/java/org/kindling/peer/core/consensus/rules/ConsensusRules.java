package org.kindling.peer.core.consensus.rules;

import org.kindling.peer.core.consensus.HeaderRules;
import org.kindling.peer.core.consensus.pow.WorkRules;
import org.kindling.peer.core.consensus.stake.StakeRules;
import org.kindling.protocol.ledger.NetworkSpec;

/** Chooses the header rules of a network. */
public final class ConsensusRules {
    private ConsensusRules() {}

    public static HeaderRules of(NetworkSpec spec) {
        return spec.rules().fold(new NetworkSpec.Rules.Cases<>() {
            @Override
            public HeaderRules proofOfWork(NetworkSpec.Rules.ProofOfWork rules) {
                return new WorkRules(spec);
            }

            @Override
            public HeaderRules stake(NetworkSpec.Rules.Stake rules) {
                return new StakeRules(spec);
            }
        });
    }
}
