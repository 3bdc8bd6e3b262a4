package org.kindling.peer.core.consensus.pow;

import java.util.OptionalLong;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.protocol.crypto.Hash;

/**
 * Outcome of a {@link MiningSlice}, processed by {@link Miner#computed}.
 *
 * @param seed of the searched candidate
 * @param nonce the first that meets the target; empty if none of the tried ones does
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
public record MiningOutcome(Hash seed, OptionalLong nonce) implements ComputationResult {
    @Override
    public boolean isOfChain() {
        return true;
    }
}
