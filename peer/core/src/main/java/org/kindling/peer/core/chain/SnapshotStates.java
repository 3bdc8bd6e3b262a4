package org.kindling.peer.core.chain;

import java.util.Optional;
import org.kindling.peer.boundary.storage.FetchedSnapshot;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.core.chain.state.LedgerState;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.peer.core.consensus.finality.BranchFinality;
import org.kindling.peer.core.consensus.finality.VotingRules;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.NetworkSpec;

/** Converts between the snapshots of a network and the states they contain. */
record SnapshotStates(NetworkSpec spec) {
    /** @param history all block ids up to and including this block */
    Snapshot snapshot(BlockHeader header, LedgerState state, MountainRange history) {
        Bytes votes = spec.voting().isOn() ? state.votes().image() : Bytes.EMPTY;
        return new Snapshot(header.id(), header.height(), state.accounts(), history, votes);
    }

    /** The state after the block with this header; empty if the snapshot contradicts the header. */
    Optional<LedgerState> state(Snapshot snapshot, BlockHeader header) {
        Optional<BranchFinality> votes = votes(snapshot, header);
        if (votes.isEmpty()) {
            return Optional.empty();
        }
        StateTrie accounts = StateTrie.of(snapshot.state()).maskedFor(spec);
        return accounts.root().equals(header.stateRoot())
                ? Optional.of(LedgerState.of(accounts, votes.get()))
                : Optional.empty();
    }

    /** Empty if its state contradicts its header. */
    Optional<VerifiedSnapshot> verified(FetchedSnapshot base) {
        return state(base.snapshot(), base.header())
                .map(state -> new VerifiedSnapshot(
                        base.header(), base.work(), base.snapshot().history(), state));
    }

    private Optional<BranchFinality> votes(Snapshot snapshot, BlockHeader header) {
        if (!spec.voting().isOn()) {
            return Optional.of(Genesis.of(spec).votes(spec));
        }
        try {
            return Optional.of(BranchFinality.of(VotingRules.of(spec), snapshot.votes()))
                    .filter(votes -> header.ballot().finality().equals(Hash.ZERO)
                            || header.ballot().finality().equals(BranchFinality.digest(snapshot.votes())))
                    .filter(votes -> votes.slot().equals(spec.slotAt(header.timeMillis())))
                    .filter(votes ->
                            votes.voters().root().equals(header.ballot().electorate()));
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }
}
