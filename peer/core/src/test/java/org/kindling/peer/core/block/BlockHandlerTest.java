package org.kindling.peer.core.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Fact;
import org.kindling.peer.boundary.Instruction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.core.IsolatedPeer;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

final class BlockHandlerTest {
    private final BlockFixture ledger = new BlockFixture();
    private final IsolatedPeer peer = new IsolatedPeer();

    @BeforeEach
    void start() {
        peer.step(new Event.TimerFired());
    }

    private void receiveHeaders(LinkId link, List<Block> blocks) {
        peer.hear(link, new Message.Headers(blocks.stream().map(Block::header).toList()));
    }

    private void mineForTenSeconds() {
        peer.step(new Event.Instructed(new Instruction.StartMining()));
        for (int i = 0; i < 100; i++) {
            peer.pass(100);
            peer.step(new Event.TimerFired());
        }
    }

    @Test
    void aHeaderWithoutBodyDoesNotStopMining() {
        LinkId attacker = peer.linked(1);

        receiveHeaders(attacker, ledger.run(ledger.genesis(), BlockFixture.MINER, 1));
        mineForTenSeconds();

        assertThat(peer.view().head().height().value()).isPositive();
    }

    /** Two blocks of one miner at the same height would split the network. */
    @Test
    void miningPausesWhileAnOwnBlockIsChecked() {
        PeerFixture miner = new PeerFixture().started();
        miner.step(new Event.Instructed(new Instruction.StartMining()));
        for (int i = 0; i < 100; i++) {
            miner.pass(100);
            miner.compute(search -> !search.computation().isUrgent());
            miner.persistAll();
        }

        assertThat(miner.facts().stream().filter(Fact.BlockProduced.class::isInstance))
                .hasSize(1);

        miner.serve();
        assertThat(miner.peer.view().head().height().value()).isPositive();
    }

    @Test
    void miningPausesWhileBlocksOfAHeavierChainArrive() {
        LinkId neighbour = peer.linked(1);
        List<Block> chain = ledger.run(ledger.genesis(), BlockFixture.MINER, 40);
        receiveHeaders(neighbour, chain);

        peer.hear(neighbour, new Message.FullBlock(chain.get(0)));
        peer.step(new Event.Instructed(new Instruction.StartMining()));
        long slicesWhileSyncing = peer.slicesSearched();
        mineForTenSeconds();

        assertThat(slicesWhileSyncing).isZero();
        assertThat(peer.slicesSearched()).as("after two seconds without blocks").isPositive();
    }

    @Test
    void cheapSideBlocksAreNotPersisted() {
        LinkId attacker = peer.linked(1);
        ledger.run(ledger.genesis(), BlockFixture.MINER, 60)
                .forEach(block -> peer.hear(attacker, new Message.FullBlock(block)));
        int before = peer.entries().size();

        for (int i = 0; i < 1_000; i++) {
            Block free = ledger.next(ledger.genesis(), BlockFixture.address(BlockFixture.key("free" + i)));
            peer.hear(attacker, new Message.FullBlock(free));
        }

        assertThat(peer.view().head().height().value()).isEqualTo(60);
        assertThat(peer.entries()).hasSize(before);
    }

    @Test
    void pendingWritesAreBoundedWhenTheDiskHangs() {
        LinkId neighbour = peer.linked(1);
        peer.hangDisk();

        ledger.run(ledger.genesis(), BlockFixture.MINER, 600)
                .forEach(block -> peer.hear(neighbour, new Message.FullBlock(block)));

        assertThat(peer.entries().stream().filter(StoredEntry.CheckedBlock.class::isInstance))
                .hasSize(Limits.standard().chain().waitingBlocksMax());
    }

    @Test
    void aTransactionOnlyInALosingBranchIsRequestedAgain() {
        LinkId neighbour = peer.linked(1);
        LinkId other = peer.linked(2);
        Transaction lost = BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 5);
        Block winner = ledger.next(ledger.genesis());
        Block loser = ledger.next(ledger.genesis(), lost);
        peer.hear(neighbour, new Message.FullBlock(winner));
        peer.hear(neighbour, new Message.FullBlock(loser));

        peer.hear(other, new Message.IHave(List.of(lost.id())));

        assertThat(peer.view().head().block()).isEqualTo(winner.id());
        assertThat(peer.sent()).contains(new Message.IWant(List.of(lost.id())));
    }
}
