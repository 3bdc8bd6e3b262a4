package org.kindling.peer.core.block;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LastSigned;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.storage.Archive;
import org.kindling.peer.boundary.storage.SavedAddressBook;
import org.kindling.peer.boundary.storage.StoredEntry;
import org.kindling.peer.boundary.storage.StoredState;
import org.kindling.peer.core.PeerFixture;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.PeerRecord;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

class RequestHandlerTest {
    private final PeerFixture one = new PeerFixture().started();
    private final LinkId link = one.linked(1);
    private final BlockFixture ledger = new BlockFixture();

    private List<Hash> chainOf(int length) {
        List<Hash> ids = new ArrayList<>();
        for (Block block : ledger.run(ledger.genesis(), BlockFixture.MINER, length)) {
            one.hear(link, new Message.FullBlock(block));
            one.serve();
            ids.add(block.id());
        }
        one.actions.clear();
        return ids;
    }

    @Test
    void aBlockRequestedRepeatedlyInOneMessageIsSentOnce() {
        Hash block = chainOf(1).get(0);

        one.hear(link, new Message.GetBlocks(Collections.nCopies(Message.BLOCKS_ASKED_MAX, block)));

        assertThat(one.sent(link)).hasSize(1).hasOnlyElementsOfType(Message.FullBlock.class);
    }

    /** Each is larger than the window of a new link. */
    private List<Block> largeBlocks(int count) {
        Payload record = new Payload.Inscription(Bytes.wrap(new byte[60_000]));
        List<Block> blocks = new ArrayList<>();
        Block block = ledger.genesis();
        for (int nonce = 0; nonce < count; nonce++) {
            block = ledger.next(
                    block,
                    BlockFixture.order(
                            BlockFixture.ALICE,
                            nonce,
                            ledger.spec().feeMin(Transaction.BYTES_MAX).units(),
                            record));
            one.hear(link, new Message.FullBlock(block));
            one.serve();
            blocks.add(block);
        }
        one.actions.clear();
        return blocks;
    }

    @Test
    void furtherLargeBlocksWaitUntilTheLinkHasReceivedTheFirstAndAreSentOnce() {
        List<Block> blocks = largeBlocks(3);
        List<Hash> ids = blocks.stream().map(Block::id).toList();

        one.hear(link, new Message.GetBlocks(ids));
        one.hear(link, new Message.GetBlocks(ids.subList(1, 3)));
        assertThat(one.sent(link, Message.FullBlock.class)).containsExactly(new Message.FullBlock(blocks.get(0)));
        for (int i = 0; i < one.sent(link, Message.Ping.class).size(); i++) {
            one.hear(
                    link,
                    new Message.Pong(one.sent(link, Message.Ping.class).get(i).nonce()));
        }

        assertThat(one.sent(link, Message.FullBlock.class))
                .extracting(Message.FullBlock::block)
                .isEqualTo(blocks);
    }

    @Test
    void atMostSixteenRequestedBlocksWait() {
        one.hear(link, new Message.GetBlocks(List.of(largeBlocks(1).get(0).id())));
        List<Hash> ids = IntStream.range(0, 17)
                .mapToObj(number -> Hash.sha256(new byte[] {(byte) number}))
                .toList();

        ids.forEach(id -> one.hear(link, new Message.GetBlocks(List.of(id))));

        assertThat(one.sent(link, Message.NotFound.class)).containsExactly(new Message.NotFound(ids.subList(16, 17)));
    }

    @Test
    void aBlockThatIsDamagedOnDiskIsFetchedFromAnotherPeer() {
        List<Block> blocks = ledger.run(ledger.genesis(), BlockFixture.MINER, 3);
        Disk disk = new Disk(blocks, new ArrayList<>());
        PeerFixture peer = new PeerFixture(BlockFixture.SPEC, onDisk(blocks), disk).started();
        Block damaged = blocks.get(1);
        Message.GetBlocks request = new Message.GetBlocks(List.of(damaged.id()));
        LinkId other = peer.linked(1);

        disk.damaged().add(damaged.id());
        peer.hear(other, request);
        assertThat(peer.sent(other)).containsExactly(new Message.NotFound(List.of(damaged.id())), request);
        peer.hear(other, new Message.FullBlock(damaged));
        peer.serve();
        peer.actions.clear();
        peer.hear(other, request);

        assertThat(peer.written).contains(new StoredEntry.CheckedBlock(damaged));
        assertThat(peer.sent(other)).containsExactly(new Message.FullBlock(damaged));
    }

    private record Disk(List<Block> blocks, List<Hash> damaged) implements Archive {
        @Override
        public Optional<Block> block(Hash id) {
            return blocks.stream()
                    .filter(block -> block.id().equals(id) && !damaged.contains(id))
                    .findFirst();
        }
    }

    private static StoredState onDisk(List<Block> blocks) {
        return new StoredState(
                blocks.stream().map(Block::header).toList(),
                Optional.empty(),
                List.of(),
                SavedAddressBook.nothing(),
                0,
                LastSigned.NOTHING,
                Optional.empty());
    }

    @Test
    void blocksPerRequestAreBoundedByOurOwnRequestSize() {
        int most = PeerFixture.LIMITS.sync().blocksPerLink();
        List<Hash> ids = chainOf(most + 2);

        one.hear(link, new Message.GetBlocks(ids));

        assertThat(one.sent(link, Message.FullBlock.class)).hasSize(most);
        assertThat(one.sent(link)).contains(new Message.NotFound(ids.subList(most, most + 2)));
    }

    @Test
    void missingTransactionsAreAnsweredWithNotFound() {
        Transaction waiting = BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 5);
        one.hear(link, new Message.Transactions(List.of(waiting)));
        one.serve();
        LinkId requester = one.linked(2);

        one.hear(requester, new Message.IWant(List.of(waiting.id(), waiting.id(), Hash.ZERO)));

        assertThat(one.sent(requester))
                .containsExactly(new Message.Transactions(List.of(waiting)), new Message.NotFound(List.of(Hash.ZERO)));
    }

    @Test
    void requestsBeyondTheAllowanceAreAnsweredWithNotFound() {
        Hash block = chainOf(1).get(0);
        Message request = new Message.GetPeers(Message.RECORDS_MAX);
        long requests = PeerFixture.LIMITS.links().bytesBurst() / (Message.RECORDS_MAX * PeerRecord.BYTES_MAX);
        for (int i = 0; i < requests; i++) {
            one.hear(link, request);
        }
        one.actions.clear();

        one.hear(link, new Message.GetBlocks(List.of(block)));
        List<Message> whileSpent = one.sent(link);
        one.actions.clear();
        one.pass(1_000);
        one.hear(link, new Message.GetBlocks(List.of(block)));

        assertThat(whileSpent).containsExactly(new Message.NotFound(List.of(block)));
        assertThat(one.sent(link, Message.FullBlock.class)).hasSize(1);
    }
}
