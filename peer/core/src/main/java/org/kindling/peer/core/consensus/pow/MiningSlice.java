package org.kindling.peer.core.consensus.pow;

import java.util.OptionalLong;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.Check;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.ProofOfWork;
import org.kindling.protocol.ledger.Target;

/**
 * A short search for a nonce; results in a {@link MiningOutcome}.
 *
 * @param seed of the candidate header, see {@link ProofOfWork#seed}
 * @param from the first nonce to try; nonces wrap around
 * @param count number of nonces to try
 */
record MiningSlice(Hash seed, long from, int count, Target target) implements Computation {
    MiningSlice {
        Check.argument(count > 0, "slice of %s nonces", count);
    }

    @Override
    public ComputationResult run(SignatureRule rule) {
        ProofOfWork.Search search = new ProofOfWork.Search(seed);
        for (int i = 0; i < count; i++) {
            if (target.isMetBy(search.hash(from + i))) {
                return new MiningOutcome(seed, OptionalLong.of(from + i));
            }
        }
        return new MiningOutcome(seed, OptionalLong.empty());
    }

    /** Every key is unique, because two miners never try the same nonces of the same header. */
    @Override
    public Object memoKey() {
        return new Object();
    }

    @Override
    public boolean isUrgent() {
        return false;
    }
}
