package org.kindling.peer.core.consensus.stake;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.consensus.HeaderRules;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.PublicKey;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Seal;

/**
 * Header rules of a proof-of-stake network.
 *
 * <p>The time of a block determines its slot, the rank of its producer, and thereby its weight: 2^(16 − rank). Whether
 * the producer had that rank is checked against the state of the parent. Rationale: headers can then be weighed before
 * any body is here.
 */
public final class StakeRules implements HeaderRules {
    private final NetworkSpec spec;
    private final SignatureRule signatures = SignatureRule.best();

    public StakeRules(NetworkSpec spec) {
        this.spec = spec;
    }

    @Override
    public Optional<Fault> fault(BlockHeader header, BlockHeader parent) {
        if (!(header.seal() instanceof Seal.Signed seal)) {
            return Optional.of(Fault.BLOCK_SEAL);
        }
        boolean isSigned =
                signatures.accepts(seal.validator(), BlockHeader.proposal(header.fields()), seal.signature());
        return isSigned ? Optional.empty() : Optional.of(Fault.BLOCK_SEAL);
    }

    @Override
    public Optional<Fault> turnFault(BlockHeader header, BranchFinality before) {
        ProposerSlot proposerSlot = ProposerSlot.at(spec, header.timeMillis());
        List<PublicKey> order = order(before, proposerSlot);
        boolean isTurn = header.seal() instanceof Seal.Signed seal
                && order.size() > proposerSlot.rank()
                && order.get(proposerSlot.rank()).equals(seal.validator());
        return isTurn ? Optional.empty() : Optional.of(Fault.BLOCK_OUT_OF_TURN);
    }

    private static List<PublicKey> order(BranchFinality before, ProposerSlot proposerSlot) {
        return ProposerOrder.draw(
                before.proposers(), before.finalised().block(), proposerSlot.slot(), proposerSlot.rank() + 1);
    }

    @Override
    public boolean mayProduce(BlockHeader header, BranchFinality related) {
        return header.seal() instanceof Seal.Signed seal && related.mayPropose(seal.validator());
    }

    @Override
    public BigInteger weight(BlockHeader header) {
        return header.height().isGenesis()
                ? BigInteger.ZERO
                : BigInteger.ONE.shiftLeft(ProposerSlot.RANKS
                        - ProposerSlot.at(spec, header.timeMillis()).rank());
    }

    @Override
    public long futureMillisMax(Limits.Chain limits) {
        return spec.voting().slotMillis() / 2;
    }
}
