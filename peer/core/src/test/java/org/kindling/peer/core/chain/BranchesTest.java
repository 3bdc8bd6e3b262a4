package org.kindling.peer.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.core.chain.BlockFixture.BOB;
import static org.kindling.peer.core.chain.BlockFixture.CAROL;
import static org.kindling.peer.core.chain.BlockFixture.MINER;
import static org.kindling.peer.core.chain.BlockFixture.address;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.PeerView.Branch;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Height;

/** The branches that compete with the best chain. */
final class BranchesTest {
    private final BlockFixture ledger = new BlockFixture();
    private final ChainFixture peer = new ChainFixture();
    private final Chain chain = peer.chain();

    @Test
    void branchesAreListedHeaviestFirstWithTheHeightOfTheirFork() {
        List<Block> best = ledger.run(ledger.genesis(), MINER, 6);
        List<Block> longer = ledger.run(best.get(1), address(BOB), 3);
        List<Block> shorter = ledger.run(best.get(2), address(CAROL), 1);
        peer.take(best).take(shorter).take(longer);

        List<Branch> branches = chain.branches(10);

        assertThat(branches)
                .extracting(Branch::tip)
                .containsExactly(longer.get(2).id(), shorter.get(0).id());
        assertThat(branches).extracting(Branch::fork).containsExactly(Height.of(2), Height.of(3));
        assertThat(branches).extracting(Branch::height).containsExactly(Height.of(5), Height.of(4));
        assertThat(chain.branches(1)).isEqualTo(branches.subList(0, 1));
    }

    @Test
    void aBodyThatArrivedWhileAnotherBranchWasSoughtIsAppliedOnceItsOwnIs() {
        List<Block> best = ledger.run(ledger.genesis(), MINER, 30);
        Block early = ledger.next(best.get(1), address(BOB));
        Block other = ledger.next(best.get(2), address(CAROL));
        peer.take(best.subList(0, 29)).take(early, other);
        chain.seek(early.id());
        peer.offerBody(early);
        chain.seek(other.id());
        peer.computation();

        chain.seek(early.id());
        peer.take(best.get(29));

        assertThat(chain.hasBlock(early.id())).isTrue();
        assertThat(chain.bestHeader()).isEqualTo(chain.tip());
    }

    @Test
    void headersThatContinueTheBestChainDoNotCompete() {
        List<Block> best = ledger.run(ledger.genesis(), MINER, 4);
        peer.take(best.subList(0, 2));

        best.subList(2, 4).forEach(block -> chain.offerHeader(block.header(), ChainFixture.NOW));

        assertThat(chain.bestHeader().block()).isEqualTo(best.get(3).id());
        assertThat(chain.branches(10)).isEmpty();
    }
}
