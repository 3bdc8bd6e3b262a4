package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.storage.LastFinal;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Voting;

/** Restart of a peer in a network with votes. */
final class StakeChainRestoreTest {
    private static final List<KeyPair> FOUNDERS = StakeChainFixture.keys(4);
    private static final KeyPair[] ALL = FOUNDERS.toArray(KeyPair[]::new);
    private static final NetworkSpec SPEC = StakeChainFixture.spec(Voting.Stall.WAIT, FOUNDERS);

    private final StakeChainFixture ours = new StakeChainFixture(SPEC, FOUNDERS, address(ALL[0]), 0);

    @Test
    void theReplayStartsAtTheSnapshotIncludingItsVotes() {
        ours.order(BlockFixture.ALICE, new Payload.Stake(ALL[0].publicKey(), Amount.of(500)));
        Optional<Snapshot> snapshot = Optional.empty();
        for (int i = 0; i < 45; i++) {
            ours.grow(ALL);
            Optional<Snapshot> due = ours.chain().stateFileDue();
            snapshot = due.isPresent() ? due : snapshot;
        }
        ours.peer().disk().remove(ours.blocks().get(3).id());

        Chain restored = ours.peer().restarted(snapshot).chain();

        assertThat(snapshot.orElseThrow().height()).isEqualTo(Height.of(40));
        assertThat(restored.head()).isEqualTo(ours.chain().head());
        assertThat(restored.votesInBlocks().image())
                .isEqualTo(ours.chain().votesInBlocks().image());
        assertThat(restored.votesInBlocks().finalised().slot()).isEqualTo(Slot.of(43));
        assertThat(restored.votesInBlocks().stakeOf(ALL[0].publicKey())).isEqualTo(1_500);
        assertThat(restored.ledgerState().supply())
                .isEqualTo(ours.chain().ledgerState().supply());
    }

    @Test
    void aSnapshotWithTheVotesOfAnotherBlockIsIgnored() {
        Snapshot before = firstSnapshot();
        for (Bytes wrong : List.of(
                Bytes.EMPTY, Bytes.of((byte) 1), ours.chain().votesInBlocks().image())) {
            Snapshot forged = new Snapshot(before.block(), before.height(), before.state(), before.history(), wrong);

            Chain restored = ours.peer().restarted(Optional.of(forged)).chain();

            assertThat(restored.head()).isEqualTo(ours.chain().head());
            assertThat(restored.votesInBlocks().image())
                    .isEqualTo(ours.chain().votesInBlocks().image());
        }
    }

    private Snapshot firstSnapshot() {
        Optional<Snapshot> snapshot = Optional.empty();
        while (snapshot.isEmpty()) {
            ours.grow(ALL);
            snapshot = ours.chain().stateFileDue();
        }
        return snapshot.get();
    }

    @Test
    void aHeavierBranchWithoutTheFinalCheckpointIsNotRestored() {
        ours.grow();
        StakeChainFixture heavier = ours.fork(address(ALL[1]));
        ours.grow();
        heavier.grow();
        heavier.grow();
        heavier.blocks().forEach(ours.peer()::write);
        Checkpoint last = new Checkpoint(Slot.of(2), ours.chain().head().block());

        ChainFixture withoutFinal = ours.peer().restarted(Optional.empty());
        ChainFixture withFinal =
                ours.peer().restarted(Optional.empty(), Optional.of(new LastFinal(last, Optional.empty())));

        assertThat(withoutFinal.chain().head()).isEqualTo(heavier.chain().head());
        assertThat(withFinal.chain().head()).isEqualTo(ours.chain().head());
        assertThat(withFinal.chain().isBehindBestHeader()).isFalse();
    }
}
