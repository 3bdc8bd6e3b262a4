package org.kindling.peer.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.identity.NetworkId;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.BlockHeader;
import org.kindling.protocol.ledger.BlockVotes;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;

class ShortFormsTest {
    private static final LinkId ORIGIN = new LinkId(Direction.OUTBOUND, 1);
    private static final LinkId MEMBER = new LinkId(Direction.OUTBOUND, 2);
    private static final LinkId RELEASED = new LinkId(Direction.OUTBOUND, 3);

    private final Outbox out = new Outbox();
    private long now = 1_000_000;
    private final Gossip gossip = new Gossip(Limits.standard().gossip(), new SplittableRandom(1), now);
    private int nonce;

    ShortFormsTest() {
        List.of(ORIGIN, MEMBER, RELEASED).forEach(link -> gossip.established(link, List.of(), now, out));
        hear(ORIGIN, List.of(), List.of(), 0);
        hear(MEMBER, List.of(), List.of(), 0);
        out.drain();
    }

    private void hear(LinkId from, List<Long> have, List<Long> want, int duplicates) {
        gossip.shortForms().received(from, new Message.ShortGossip(have, want, duplicates), now, out);
    }

    private List<Transaction> payments(int count) {
        return Stream.generate(() -> BlockFixture.pay(BlockFixture.ALICE, nonce++, BlockFixture.BOB, 1))
                .limit(count)
                .toList();
    }

    private List<Transaction> relay(int count) {
        List<Transaction> payments = gossip.filterNew(ORIGIN, payments(count));
        gossip.relay(payments, now, out);
        return payments;
    }

    private void pass(long millis) {
        now += millis;
        gossip.wake(now, out);
    }

    private List<Message> sentTo(LinkId link) {
        return out.drain().stream()
                .flatMap(action ->
                        action instanceof Action.Send send && send.link().equals(link)
                                ? Stream.of(send.message())
                                : Stream.empty())
                .toList();
    }

    private void reportDuplicates(int duplicates, int ofRelayed) {
        relay(ofRelayed);
        hear(MEMBER, List.of(), List.of(), duplicates);
        out.drain();
    }

    private static Message want(long id) {
        return new Message.ShortGossip(List.of(), List.of(id), 0);
    }

    @Test
    void aLinkThatHadNearlyAllCopiesGetsIdsButOwnTransactionsInFull() {
        reportDuplicates(38, 40);

        Transaction foreign = relay(1).get(0);
        List<Transaction> own = payments(1);
        gossip.publish(own, now, out);
        pass(ShortForms.BATCH_MILLIS);

        assertThat(sentTo(MEMBER))
                .containsExactly(
                        new Message.Transactions(own),
                        new Message.ShortGossip(List.of(foreign.shortId()), List.of(), 0));
    }

    @Test
    void aLinkThatNeededSomeCopiesKeepsGettingThem() {
        reportDuplicates(32, 40);

        List<Transaction> foreign = relay(1);

        assertThat(sentTo(MEMBER)).containsExactly(new Message.Transactions(foreign));
    }

    @Test
    void requestsAreAnsweredAndTheSecondBringsFullCopiesBack() {
        reportDuplicates(40, 40);
        for (int request = 0; request < 2; request++) {
            List<Transaction> announced = relay(1);
            assertThat(sentTo(MEMBER)).isEmpty();
            gossip.answerShort(MEMBER, announced, now, out);
            assertThat(sentTo(MEMBER)).containsExactly(new Message.Transactions(announced));
        }

        List<Transaction> foreign = relay(1);

        assertThat(sentTo(MEMBER)).containsExactly(new Message.Transactions(foreign));
    }

    @Test
    void aSilentAnnouncerDoesNotKeepThisPeerFromAskingTheNext() {
        long id = payments(1).get(0).shortId();
        hear(ORIGIN, List.of(id), List.of(), 0);
        hear(MEMBER, List.of(id), List.of(), 0);

        pass(ShortForms.WAIT_MILLIS);

        assertThat(sentTo(MEMBER)).containsExactly(want(id));
    }

    @Test
    void whatArrivesSoonAfterItsAnnouncementIsNotRequested() {
        List<Transaction> payment = payments(1);
        hear(MEMBER, List.of(payment.get(0).shortId()), List.of(), 0);
        gossip.relay(gossip.filterNew(ORIGIN, payment), now, out);
        out.drain();

        pass(ShortForms.WAIT_MILLIS);

        assertThat(sentTo(MEMBER)).isEmpty();
    }

    @Test
    void aForgedCopyDoesNotHideTheAnnouncedOne() {
        Transaction copy = payments(1).get(0);
        gossip.filterNew(ORIGIN, List.of(copy));
        hear(MEMBER, List.of(copy.shortId()), List.of(), 0);
        pass(ShortForms.WAIT_MILLIS);
        assertThat(sentTo(MEMBER)).isEmpty();

        gossip.forged(ORIGIN, copy, out);
        pass(ShortForms.WAIT_MILLIS);

        assertThat(sentTo(MEMBER)).containsExactly(want(copy.shortId()));
    }

    @Test
    void inventedIdsCostABoundedNumberOfRequests() {
        for (long from = 0; from < 2 * ShortLink.AWAITED_MAX; from += Message.IDS_MAX) {
            hear(MEMBER, LongStream.range(from, from + Message.IDS_MAX).boxed().toList(), List.of(), 0);
        }

        pass(ShortForms.WAIT_MILLIS);

        assertThat(sentTo(MEMBER)).hasSize(ShortLink.AWAITED_MAX / Message.IDS_MAX);
    }

    @Test
    void aBlockNamesItsVotesAndIsSentWithThemOnceOnRequest() {
        Block block = blockWithVote();
        gossip.publish(block, out);
        Message.CompactBlock shortened = (Message.CompactBlock) sentTo(MEMBER).get(0);
        List<Long> blockId = List.of(Message.CompactBlock.shortId(block.id()));

        hear(MEMBER, List.of(), blockId, 0);
        hear(MEMBER, List.of(), blockId, 0);

        Message.CompactBlock full = new Message.CompactBlock(block.header(), List.of(), block.votes());
        assertThat(shortened.votes().cast()).isEmpty();
        assertThat(gossip.shortForms().withVotes(shortened)).contains(full);
        assertThat(new Gossip(Limits.standard().gossip(), new SplittableRandom(2), now)
                        .shortForms()
                        .withVotes(shortened))
                .isEmpty();
        assertThat(sentTo(MEMBER)).containsExactly(full);
    }

    @Test
    void aPeerOfAnEarlierReleaseGetsNoShortForm() {
        List<Transaction> payments = relay(2 * ShortLink.DUPLICATES_REPORTED);
        gossip.filterNew(RELEASED, payments);
        Block block = blockWithVote();
        gossip.publish(block, out);
        pass(Limits.standard().gossip().heartbeatMillis());

        assertThat(sentTo(RELEASED))
                .containsExactly(
                        new Message.Transactions(payments),
                        new Message.CompactBlock(block.header(), List.of(), block.votes()));
    }

    private static Block blockWithVote() {
        BlockFixture ledger = new BlockFixture();
        BlockHeader header = ledger.next(ledger.genesis()).header();
        Vote vote = new Vote.Content(
                        new NetworkId(Hash.ZERO),
                        0,
                        new Checkpoint(Slot.GENESIS, header.parent()),
                        new Checkpoint(Slot.of(1), header.id()))
                .sign(BlockFixture.ALICE);
        return new Block(header, List.of(), new BlockVotes(List.of(vote), List.of()));
    }
}
