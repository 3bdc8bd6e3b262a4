package org.kindling.peer.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.peer.core.gossip.CompactBlocks.Assembly;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

class CompactBlocksTest {
    private static final long NOW = 1_000_000;
    private static final LinkId LINK = new LinkId(Direction.INBOUND, 1);
    private static final LinkId OTHER = new LinkId(Direction.INBOUND, 2);

    private final Limits.Gossip limits = Limits.standard().gossip();
    private final Outbox out = new Outbox();
    private final CompactBlocks blocks = new CompactBlocks(limits);
    private final Transaction first = BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 1);
    private final Transaction second = BlockFixture.pay(BlockFixture.ALICE, 1, BlockFixture.BOB, 2);
    private final Block block = new BlockFixture().next(new BlockFixture().genesis(), first, second);

    private Message.CompactBlock compact() {
        return new Message.CompactBlock(
                block.header(),
                block.transactions().stream()
                        .map(transaction -> Message.CompactBlock.shortId(transaction.id()))
                        .toList(),
                block.votes());
    }

    private static Optional<Transaction> find(long shortId, Transaction... known) {
        for (Transaction transaction : known) {
            if (Message.CompactBlock.shortId(transaction.id()) == shortId) {
                return Optional.of(transaction);
            }
        }
        return Optional.empty();
    }

    @Test
    void aBlockWithOnlyKnownTransactionsIsCompleteAtOnce() {
        Assembly assembly = blocks.received(LINK, compact(), id -> find(id, first, second), NOW, out);

        assertThat(assembly).isEqualTo(new Assembly.Complete(block, List.of()));
    }

    @Test
    void transactionsOfACompetingBlockAreNotRequested() {
        blocks.remember(new BlockFixture().next(new BlockFixture().genesis(), first));

        Assembly assembly = blocks.received(LINK, compact(), id -> find(id, second), NOW, out);

        assertThat(assembly).isEqualTo(new Assembly.Complete(block, List.of(first)));
        assertThat(out.drain()).isEmpty();
    }

    @Test
    void aCompactFormThatWasSetAsideIsTriedOnceAndOnlyWhileItsLinkIsOpen() {
        CompactBlocks.Offer offer = new CompactBlocks.Offer(LINK, compact());
        blocks.setAside(offer);

        assertThat(blocks.takeSetAside(block.id())).contains(offer);
        assertThat(blocks.takeSetAside(block.id())).isEmpty();
        blocks.setAside(offer);
        blocks.lost(LINK);
        assertThat(blocks.takeSetAside(block.id())).isEmpty();
    }

    @Test
    void onlyMissingTransactionsAreRequested() {
        blocks.received(LINK, compact(), id -> find(id, first), NOW, out);

        assertThat(out.drain())
                .containsExactly(new Action.Send(LINK, new Message.GetBlockTransactions(block.id(), List.of(1))));
        assertThat(blocks.received(LINK, new Message.BlockTransactions(block.id(), List.of(second))))
                .contains(new Assembly.Complete(block, List.of(second)));
    }

    @Test
    void aWrongTransactionLeadsToARequestForTheFullBlock() {
        blocks.received(LINK, compact(), id -> find(id, first), NOW, out);

        Optional<Assembly> assembly = blocks.received(LINK, new Message.BlockTransactions(block.id(), List.of(first)));

        assertThat(assembly).contains(new Assembly.NeedsFullBlock());
        assertThat(blocks.isAssembling(block.id())).isFalse();
    }

    @Test
    void unrequestedTransactionsAreIgnored() {
        blocks.received(LINK, compact(), id -> find(id, first), NOW, out);

        assertThat(blocks.received(OTHER, new Message.BlockTransactions(block.id(), List.of(second))))
                .isEmpty();
        assertThat(blocks.isAssembling(block.id())).isTrue();
    }

    @Test
    void requestsTimeOut() {
        blocks.received(LINK, compact(), id -> find(id, first), NOW, out);

        assertThat(blocks.takeExpired(NOW + limits.compactTimeoutMillis() - 1)).isEmpty();
        assertThat(blocks.takeExpired(NOW + limits.compactTimeoutMillis())).containsExactly(LINK);
        assertThat(blocks.isAssembling(block.id())).isFalse();
    }

    @Test
    void notFoundFromAnotherLinkIsIgnored() {
        blocks.received(LINK, compact(), id -> find(id, first), NOW, out);

        blocks.onNotFound(OTHER, block.id());
        boolean isStillOpen = blocks.isAssembling(block.id());
        blocks.onNotFound(LINK, block.id());

        assertThat(isStillOpen).isTrue();
        assertThat(blocks.isAssembling(block.id())).isFalse();
    }

    @Test
    void anOutboundLinkIsAskedInAdditionToAnInboundOne() {
        LinkId dialled = new LinkId(Direction.OUTBOUND, 1);
        blocks.received(LINK, compact(), id -> find(id, first), NOW, out);
        boolean isOtherCallerAsked = !blocks.isCovered(block.id(), OTHER);
        boolean isDialledAsked = !blocks.isCovered(block.id(), dialled);

        blocks.received(dialled, compact(), id -> find(id, first), NOW, out);
        Optional<Assembly> assembly =
                blocks.received(dialled, new Message.BlockTransactions(block.id(), List.of(second)));

        assertThat(isOtherCallerAsked).isFalse();
        assertThat(isDialledAsked).isTrue();
        assertThat(assembly).contains(new Assembly.Complete(block, List.of(second)));
        assertThat(blocks.takeExpired(NOW + limits.compactTimeoutMillis())).isEmpty();
    }

    @Test
    void aWrongNumberOfShortIdsNeedsTheFullBlock() {
        Message.CompactBlock cut = new Message.CompactBlock(block.header(), List.of(1L), BlockVotes.NONE);

        assertThat(blocks.received(LINK, cut, id -> Optional.empty(), NOW, out))
                .isEqualTo(new Assembly.NeedsFullBlock());
    }
}
