package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.MINER;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.storage.Snapshot;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.Height;

/** A chain whose older half is only on disk behaves like one that is in memory. */
final class FrozenChainTest {
    private static final int BLOCKS = 1_550;
    private static final int FROZEN = 512;
    private static final BlockFixture LEDGER = new BlockFixture();
    private static final List<Block> OURS = new ArrayList<>();

    private final ChainFixture peer = new ChainFixture(BlockFixture.SPEC, Limits.standard());
    private final Chain chain = peer.chain();
    private Optional<Snapshot> snapshot = Optional.empty();

    @BeforeAll
    static void makeBlocks() {
        OURS.addAll(LEDGER.run(LEDGER.genesis(), MINER, BLOCKS));
    }

    @BeforeEach
    void grow() {
        for (Block block : OURS) {
            peer.take(block);
            Optional<Snapshot> due = chain.stateFileDue();
            snapshot = due.isPresent() ? due : snapshot;
        }
        assertThat(peer.freeze()).isEqualTo(FROZEN);
    }

    @Test
    void everyBlockIsStillFound() {
        assertThat(OURS).allSatisfy(block -> {
            assertThat(chain.headerAt(block.height())).contains(block.header());
            assertThat(chain.header(block.id())).contains(block.header());
            assertThat(chain.isOnBestChain(block.id())).isTrue();
            assertThat(chain.block(block.id())).contains(block);
        });
        assertThat(chain.headersAfter(List.of(OURS.get(99).id()), 2_000)).isEqualTo(headers(OURS.subList(100, BLOCKS)));
        assertThat(chain.headerAt(Height.GENESIS)).contains(LEDGER.genesis().header());
    }

    @Test
    void aBranchThatForksBelowTheFrozenBlocksWinsOnceItIsHeavier() {
        List<Block> theirs = LEDGER.run(OURS.get(99), address(BlockFixture.BOB), BLOCKS - 99);

        take(peer, theirs);

        Block tip = theirs.get(theirs.size() - 1);
        assertThat(chain.head().block()).isEqualTo(tip.id());
        assertThat(chain.state().root()).isEqualTo(tip.header().stateRoot());
        assertThat(chain.headersAfter(List.of(OURS.get(98).id()), 2))
                .containsExactly(OURS.get(99).header(), theirs.get(0).header());
        assertThat(peer.freeze()).isEqualTo(FROZEN);
        assertThat(chain.headerAt(Height.of(101))).contains(theirs.get(0).header());
        assertThat(chain.isOnBestChain(OURS.get(100).id())).isFalse();
        assertRestored(peer.restarted(Optional.empty()));
    }

    @Test
    void aRestartReadsOnlyTheNewerBlocks() {
        assertRestored(peer.restarted(snapshot));
        assertRestored(peer.restarted(Optional.empty()));
    }

    @Test
    void aLostFrozenBlockThatTheReplayNeedsIsFetchedAgain() {
        Block lost = OURS.get(300);
        peer.disk().remove(lost.id());
        assertThat(chain.headersAfter(List.of(), BLOCKS)).isEqualTo(headers(OURS.subList(0, 300)));

        ChainFixture restored = peer.restarted(Optional.empty());
        peer.disk().put(lost.id(), lost);

        assertThat(restored.chain().head().height()).isEqualTo(Height.of(300));
        take(restored, OURS.subList(300, BLOCKS));
        assertRestored(restored);
        assertThat(restored.freeze()).isEqualTo(FROZEN);
        assertRestored(restored);
    }

    @Test
    void aLostFrozenBlockIsAcceptedAgainWithoutARestart() {
        Block lost = OURS.get(300);
        assertThat(chain.acceptAgain(lost.id()))
                .as("whether an intact block is damaged")
                .isFalse();
        peer.disk().remove(lost.id());
        assertThat(chain.block(lost.id())).isEmpty();

        assertThat(chain.acceptAgain(lost.id())).isTrue();
        assertThat(peer.offerBody(lost).isAccepted()).isTrue();
        peer.computation();

        assertThat(peer.disk()).containsEntry(lost.id(), lost);
        assertThat(chain.acceptAgain(lost.id())).isFalse();
        assertThat(chain.headersAfter(List.of(), BLOCKS)).isEqualTo(headers(OURS));
    }

    private void take(ChainFixture to, List<Block> blocks) {
        List<Block> left = new ArrayList<>(blocks);
        left.forEach(block -> to.chain().offerHeader(block.header(), ChainFixture.NOW));
        while (left.removeIf(block -> to.offerBody(block).isAccepted())) {
            to.computation();
        }
    }

    private void assertRestored(ChainFixture restored) {
        assertThat(restored.chain().head()).isEqualTo(chain.head());
        assertThat(restored.chain().state()).isEqualTo(chain.state());
        assertThat(restored.chain().locator()).isEqualTo(chain.locator());
        assertThat(restored.chain().headersAfter(List.of(), BLOCKS + 1))
                .isEqualTo(chain.headersAfter(List.of(), BLOCKS + 1));
    }

    private static List<BlockHeader> headers(List<Block> blocks) {
        return blocks.stream().map(Block::header).toList();
    }
}
