package org.kindling.peer.core.consensus.pow;

import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;

/** Proof-of-work parameters of a network. */
public final class WorkNetwork {
    private WorkNetwork() {}

    public static Retarget retarget(NetworkSpec spec) {
        return new Asert(rules(spec), spec.genesisTimeMillis());
    }

    /** The target in this header, in compact form. */
    public static int bits(BlockHeader.Fields fields) {
        return ((Seal.Work) fields.seal()).bits();
    }

    /** The consensus rules of this network, which must use proof of work. */
    public static NetworkSpec.Rules.ProofOfWork rules(NetworkSpec spec) {
        return (NetworkSpec.Rules.ProofOfWork) spec.rules();
    }
}
