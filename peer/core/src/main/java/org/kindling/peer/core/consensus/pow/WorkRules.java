package org.kindling.peer.core.consensus.pow;

import java.math.BigInteger;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.consensus.HeaderRules;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.ProofOfWork;
import org.kindling.protocol.ledger.Seal;
import org.kindling.protocol.ledger.Target;

/** Header rules of a proof-of-work network. */
public final class WorkRules implements HeaderRules {
    private final long blockIntervalMillis;
    private final Retarget retarget;

    public WorkRules(NetworkSpec spec) {
        NetworkSpec.Rules.ProofOfWork rules = WorkNetwork.rules(spec);
        this.blockIntervalMillis = rules.blockIntervalMillis();
        this.retarget = WorkNetwork.retarget(spec);
    }

    @Override
    public Optional<Fault> fault(BlockHeader header, BlockHeader parent) {
        return header.seal() instanceof Seal.Work work
                ? sealFault(header, parent, work)
                : Optional.of(Fault.BLOCK_SEAL);
    }

    @Override
    public Optional<Fault> turnFault(BlockHeader header, BranchFinality before) {
        return Optional.empty();
    }

    @Override
    public boolean mayProduce(BlockHeader header, BranchFinality related) {
        return true;
    }

    private Optional<Fault> sealFault(BlockHeader header, BlockHeader parent, Seal.Work work) {
        Target target = retarget.targetAfter(parent);
        if (work.bits() != target.bits()) {
            return Optional.of(Fault.BLOCK_TARGET);
        }
        boolean isMet = target.isMetBy(ProofOfWork.hash(ProofOfWork.seed(header.fields()), work.nonce()));
        return isMet ? Optional.empty() : Optional.of(Fault.BLOCK_WORK);
    }

    /** The expected number of hashes for the target of this header, which must be checked before or be genesis. */
    @Override
    public BigInteger weight(BlockHeader header) {
        return Target.ofBits(WorkNetwork.bits(header.fields())).work();
    }

    @Override
    public long futureMillisMax(Limits.Chain limits) {
        return Math.max(limits.futureIntervals() * blockIntervalMillis, limits.futureMillisMin());
    }
}
