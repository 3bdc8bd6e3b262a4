package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.ALICE;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.MINER;
import static org.kindling.peer.core.chain.BlockFixture.address;
import static org.kindling.peer.core.chain.BlockFixture.pay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.peer.core.chain.trie.StateTrie;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.MountainRange;
import org.kindling.protocol.ledger.Account;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;

final class ChainRestoreTest {
    private final BlockFixture ledger = new BlockFixture();
    private final ChainFixture original = new ChainFixture();
    private final List<Block> run = new ArrayList<>();
    private Optional<Snapshot> snapshot = Optional.empty();

    @BeforeEach
    void growAndReorganiseTheOriginal() {
        Block below = ledger.genesis();
        for (int i = 0; i < 50; i++) {
            below = ledger.next(below, pay(ALICE, i, BOB, 10 + i));
            run.add(below);
        }
        for (Block block : run.subList(0, 45)) {
            original.take(block);
            Optional<Snapshot> due = original.chain().stateFileDue();
            snapshot = due.isPresent() ? due : snapshot;
        }
        original.take(ledger.run(run.get(44), address(BOB), 3));
        original.take(run.subList(45, 50));
    }

    @Test
    void aRestoredChainEqualsTheOriginal() {
        assertRestored(original.restarted(snapshot));
        assertRestored(original.restarted(Optional.empty()));
    }

    @Test
    void theReplayStartsAtTheSnapshot() {
        assertThat(snapshot.orElseThrow().height()).isEqualTo(Height.of(40));
        original.disk().remove(run.get(5).id());

        ChainFixture restored = original.restarted(snapshot);

        Block next = ledger.next(run.get(49));
        assertThat(restored.take(next).chain().head().block()).isEqualTo(next.id());
    }

    @Test
    void manyTransactionsMakeASnapshotDueBeforeManyBlocksDo() {
        ChainFixture busy = withSnapshotsEvery(15);

        assertThat(heightsOfSnapshots(busy, 19)).containsExactly(12L);
    }

    @Test
    void aPeerThatStopsSavesAStateNearTheHeadIfThereIsMuchToApply() {
        ChainFixture busy = withSnapshotsEvery(300);
        busy.take(run.subList(0, 29));
        assertThat(busy.chain().stateFileDueAtStop()).isEmpty();

        busy.take(run.subList(29, 31));

        Snapshot last = busy.chain().stateFileDueAtStop().orElseThrow();
        assertThat(last.height()).isEqualTo(Height.of(23));
        assertThat(busy.chain().stateFileDueAtStop()).isEmpty();
        assertThat(busy.restarted(Optional.of(last)).chain().head())
                .isEqualTo(busy.chain().head());
    }

    private static ChainFixture withSnapshotsEvery(int transactions) {
        Limits small = ChainFixture.limits();
        return new ChainFixture(BlockFixture.SPEC, small.withChain(small.chain().with(to -> {
            to.statesKept = 12;
            to.snapshotTransactions = transactions;
        })));
    }

    private List<Long> heightsOfSnapshots(ChainFixture chain, int blocks) {
        List<Long> heights = new ArrayList<>();
        for (Block block : run.subList(0, blocks)) {
            chain.take(block);
            chain.chain()
                    .stateFileDue()
                    .ifPresent(due -> heights.add(due.height().value()));
        }
        return heights;
    }

    @Test
    void aSnapshotThatContradictsItsBlockIsIgnored() {
        Snapshot good = snapshot.orElseThrow();
        StateTrie richer = StateTrie.of(good.state()).with(address(BOB), new Account(Amount.MAX, 0));

        assertRestored(original.restarted(
                Optional.of(new Snapshot(good.block(), good.height(), richer, good.history(), Bytes.EMPTY))));
        assertRestored(original.restarted(Optional.of(
                new Snapshot(good.block(), good.height(), good.state(), MountainRange.EMPTY, Bytes.EMPTY))));
        assertRestored(original.restarted(
                Optional.of(new Snapshot(good.block(), Height.of(7), good.state(), good.history(), Bytes.EMPTY))));
    }

    @Test
    void aLostBodyIsFetchedAgainWithItsDescendants() {
        Block lost = run.get(46);
        original.disk().remove(lost.id());
        original.disk().remove(run.get(10).id());

        ChainFixture restored = original.restarted(snapshot);

        assertThat(restored.chain().head().height()).as("the other branch").isEqualTo(Height.of(48));
        assertThat(restored.chain().missingBodies(9))
                .containsExactlyElementsOf(
                        run.subList(46, 50).stream().map(Block::id).toList());
        assertThat(restored.take(run.subList(46, 50)).chain().head().block())
                .isEqualTo(run.get(49).id());
    }

    @Test
    void aStoredBodyThatDoesNotMatchItsHeaderCountsAsLost() {
        Block good = run.get(48);
        Transaction other = pay(BOB, 0, ALICE, 5);
        original.disk().put(good.id(), new Block(good.header(), List.of(other)));

        ChainFixture restored = original.restarted(snapshot);

        assertThat(restored.chain().head().height()).isEqualTo(Height.of(48));
        assertThat(restored.chain().missingBodies(9))
                .containsExactly(good.id(), run.get(49).id());
    }

    @Test
    void blocksOfAnotherNetworkAreNotRestored() {
        BlockFixture foreign = new BlockFixture(BlockFixture.spec(Amount.of(51)));
        List<Block> theirs = foreign.run(foreign.next(foreign.genesis(), MINER), MINER, 3);
        ChainFixture misplaced = new ChainFixture();
        theirs.forEach(misplaced::write);

        assertThat(misplaced.restarted(Optional.empty()).chain().head().height())
                .isEqualTo(Height.GENESIS);
    }

    private void assertRestored(ChainFixture restored) {
        assertThat(restored.chain().head()).isEqualTo(original.chain().head());
        assertThat(restored.chain().state()).isEqualTo(original.chain().state());
        assertThat(restored.chain().locator()).isEqualTo(original.chain().locator());
        assertThat(restored.chain().bestHeader()).isEqualTo(original.chain().bestHeader());
        assertThat(restored.chain().missingBodies(9)).isEmpty();
        Block next = ledger.next(run.get(49), pay(ALICE, 50, BOB, 1));
        assertThat(restored.take(next).chain().head().block()).isEqualTo(next.id());
    }
}
