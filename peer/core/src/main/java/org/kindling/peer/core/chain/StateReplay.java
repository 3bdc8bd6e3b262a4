package org.kindling.peer.core.chain;

import java.util.Optional;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.core.chain.body.ApplyBlock;
import org.kindling.peer.core.chain.body.BlockOutcome;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.state.LedgerTransition;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;

/**
 * Computes the states after the blocks of one branch, lowest first. It keeps only the latest, so its memory does not
 * depend on the number of blocks.
 */
public final class StateReplay {
    private final SnapshotStates snapshots;
    private final LedgerTransition transition;
    private BlockHeader header;
    private LedgerState state;
    private MountainRange history;

    private StateReplay(NetworkSpec spec, BlockHeader header, LedgerState state, MountainRange history) {
        this.snapshots = new SnapshotStates(spec);
        this.transition = new LedgerTransition(spec);
        this.header = header;
        this.state = state;
        this.history = history;
    }

    /** Begins at genesis. */
    public static StateReplay atGenesis(NetworkSpec spec) {
        Genesis genesis = Genesis.of(spec);
        BlockHeader header = genesis.block().header();
        LedgerState state = new LedgerState(genesis.state(), spec.genesisSupply(), genesis.votes(spec));
        return new StateReplay(spec, header, state, MountainRange.EMPTY.append(header.id()));
    }

    /** Begins at the block of a snapshot; empty if the snapshot contradicts the header of its block. */
    public static Optional<StateReplay> at(NetworkSpec spec, Snapshot snapshot, BlockHeader header) {
        return new SnapshotStates(spec)
                .state(snapshot, header)
                .map(state -> new StateReplay(spec, header, state, snapshot.history()));
    }

    /** Height of the last applied block. */
    public long height() {
        return header.height().value();
    }

    /**
     * Applies the next block.
     *
     * @return false, without any change, if the block does not follow the last one or its state differs from its header
     */
    public boolean apply(Block next) {
        return next.header().parent().equals(header.id()) && fault(next).isEmpty();
    }

    /** Applies the child of the last block; returns its fault, without any change, if its state is invalid. */
    Optional<Fault> fault(Block next) {
        BlockOutcome outcome = new ApplyBlock(transition, state, next).run();
        if (outcome instanceof BlockOutcome.StateMissed missed) {
            return Optional.of(missed.fault());
        }
        if (outcome instanceof BlockOutcome.StateReached reached) {
            header = next.header();
            state = reached.state();
            history = history.append(header.id());
        }
        return Optional.empty();
    }

    /** The accounts after the last block. */
    public StateTrie accounts() {
        return state.accounts();
    }

    LedgerState state() {
        return state;
    }

    /** All block ids up to the last applied block. */
    MountainRange history() {
        return history;
    }

    /** The state after the last applied block. */
    public Snapshot snapshot() {
        return snapshots.snapshot(header, state, history);
    }
}
