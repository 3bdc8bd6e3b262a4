package org.kindling.peer.core.consensus;

import java.math.BigInteger;
import java.util.Optional;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.protocol.Fault;
import org.kindling.protocol.ledger.BlockHeader;

/** Header rules of one kind of consensus, in addition to {@link CommonRules}. */
public interface HeaderRules {
    /** The fault of a header as child of this parent, cheapest check first; empty if there is none. */
    Optional<Fault> fault(BlockHeader header, BlockHeader parent);

    /** The fault of a header whose producer had no right to make this block, given the state of its parent. */
    Optional<Fault> turnFault(BlockHeader header, BranchFinality before);

    /**
     * Whether the producer of this header may have the right to make blocks, judged by the state of a related block.
     *
     * <p>Rationale: headers arrive before the states that determine whose turn it was. Where headers cost nothing to
     * make, memory is spent only on those of producers that had a stake recently.
     */
    boolean mayProduce(BlockHeader header, BranchFinality related);

    /** Weight that this block adds to its branch. */
    BigInteger weight(BlockHeader header);

    /** Maximum distance of a block's time ahead of the local clock, in milliseconds. */
    long futureMillisMax(Limits.Chain limits);
}
