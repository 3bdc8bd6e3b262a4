package org.kindling.peer.core.chain.body;

import java.util.List;
import java.util.Optional;
import org.kindling.peer.boundary.Computation;
import org.kindling.peer.boundary.ComputationResult;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.SignatureRule;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Recovery;

/**
 * Applies a block whose body passed {@link CheckBody} to the state of its parent and compares the result with the
 * header.
 *
 * <p>The id of the block and the keys that have signed for shared accounts identify the result: the id covers the
 * bodies of the transactions and, through the parent, the state they apply to.
 *
 * @param known the resulting state, if it was computed when this peer made the block. The seal is checked all the same,
 *     because another validator can seal the same content
 */
public record ApplyBlock(LedgerTransition transition, LedgerState parentState, Block block, Optional<LedgerState> known)
        implements Computation {
    private record Key(Hash applied, List<Recovery.Approval> approvals) {}

    public ApplyBlock(LedgerTransition transition, LedgerState parentState, Block block) {
        this(transition, parentState, block, Optional.empty());
    }

    @Override
    public ComputationResult run(SignatureRule rule) {
        return run();
    }

    public BlockOutcome run() {
        return known.filter(state ->
                        transition.turnFault(parentState, block.header()).isEmpty())
                .<BlockOutcome>map(state -> new BlockOutcome.StateReached(block.id(), state))
                .orElseGet(this::apply);
    }

    private BlockOutcome apply() {
        return transition
                .check(parentState, block)
                .fold(
                        state -> new BlockOutcome.StateReached(block.id(), state),
                        fault -> new BlockOutcome.StateMissed(block.id(), fault));
    }

    @Override
    public Object memoKey() {
        return new Key(
                block.id(),
                block.transactions().stream()
                        .flatMap(transaction -> transaction.approvals().stream())
                        .toList());
    }

    @Override
    public boolean isOfChain() {
        return true;
    }
}
