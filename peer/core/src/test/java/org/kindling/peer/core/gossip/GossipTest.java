package org.kindling.peer.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

class GossipTest {
    private static final long NOW = 1_000_000;
    private static final Limits.Gossip LIMITS = Limits.standard().gossip();

    private final Outbox out = new Outbox();
    private final Gossip gossip = new Gossip(LIMITS, new SplittableRandom(1), NOW);
    private final Transaction payment = BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 1);

    private static LinkId link(int number) {
        return new LinkId(number % 2 == 0 ? Direction.OUTBOUND : Direction.INBOUND, number);
    }

    private List<LinkId> connect(int count) {
        List<LinkId> links = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            links.add(link(i));
            gossip.established(link(i), List.of(), NOW, out);
        }
        out.drain();
        return links;
    }

    private List<LinkId> receiversOf(Class<? extends Message> kind) {
        List<LinkId> links = new ArrayList<>();
        for (Action action : out.drain()) {
            if (action instanceof Action.Send send && kind.isInstance(send.message())) {
                links.add(send.link());
            }
        }
        return links;
    }

    @Test
    void anOwnTransactionIsSentToEveryLink() {
        List<LinkId> links = connect(20);

        gossip.publish(List.of(payment), NOW, out);

        assertThat(receiversOf(Message.Transactions.class)).containsExactlyInAnyOrderElementsOf(links);
    }

    @Test
    void aForeignTransactionIsRelayedToTheMeshExceptItsSender() {
        connect(20);
        gossip.filterNew(link(0), List.of(payment));

        gossip.relay(List.of(payment), NOW, out);

        assertThat(receiversOf(Message.Transactions.class))
                .hasSize(LIMITS.meshTarget() - 1)
                .doesNotContain(link(0));
    }

    @Test
    void eachSourceOfTheTipLearnsOnceThatThisPeerHasIt() {
        connect(3);
        Block tip = new BlockFixture().next(new BlockFixture().genesis());
        gossip.noteBlock(link(0), tip.id());
        gossip.noteBlock(link(1), tip.id());

        gossip.confirm(tip.header(), NOW, out);
        gossip.confirm(tip.header(), NOW + 1, out);
        List<LinkId> first = receiversOf(Message.Headers.class);
        gossip.confirm(tip.header(), NOW + 2_000, out);
        gossip.confirm(tip.header(), NOW + 4_000, out);

        assertThat(first).hasSize(1).isSubsetOf(link(0), link(1));
        assertThat(receiversOf(Message.Headers.class))
                .hasSize(1)
                .isSubsetOf(link(0), link(1))
                .isNotEqualTo(first);
    }

    @Test
    void aTransactionIsNewOnce() {
        connect(3);

        List<Transaction> first = gossip.filterNew(link(0), List.of(payment));
        List<Transaction> again = gossip.filterNew(link(1), List.of(payment));

        assertThat(first).containsExactly(payment);
        assertThat(again).isEmpty();
    }

    @Test
    void aForgottenTransactionIsNewAgain() {
        gossip.filterNew(link(0), List.of(payment));

        gossip.forget(payment);

        assertThat(gossip.filterNew(link(1), List.of(payment))).containsExactly(payment);
    }

    @Test
    void afterAReorganisationOnlyWaitingTransactionsStaySeen() {
        gossip.relay(List.of(payment), NOW, out);

        gossip.forgetAllBut(payment.id()::equals);
        assertThat(gossip.filterNew(link(0), List.of(payment))).isEmpty();

        gossip.forgetAllBut(any -> false);
        assertThat(gossip.filterNew(link(0), List.of(payment))).containsExactly(payment);
    }

    @Test
    void aCopyWithAnotherSignatureIsCheckedToo() {
        connect(3);
        Transaction forged = new Transaction(payment.body(), BlockFixture.BOB.sign(payment.id()));
        gossip.filterNew(link(0), List.of(forged));

        List<Transaction> unchecked = gossip.filterNew(link(1), List.of(payment));
        gossip.relay(List.of(payment), NOW, out);

        assertThat(unchecked).containsExactly(payment);
        assertThat(gossip.filterNew(link(2), List.of(payment, forged))).isEmpty();
    }

    @Test
    void aTransactionDeclinedBecauseOfAForgedCopyIsRequestedAgain() {
        connect(3);
        Transaction large = BlockFixture.body(
                        BlockFixture.ALICE, 0, 10, new Payload.Inscription(Bytes.of(new byte[LIMITS.dontWantBytes()])))
                .sign(BlockFixture.ALICE);
        gossip.declineLarge(link(0), gossip.filterNew(link(0), List.of(large)), out);
        List<LinkId> declined = receiversOf(Message.IDontWant.class);

        gossip.forged(link(0), large, out);

        assertThat(declined).containsExactlyInAnyOrder(link(1), link(2));
        assertThat(receiversOf(Message.IWant.class)).containsExactlyInAnyOrder(link(1), link(2));
    }

    @Test
    void aRequestCancelsAnEarlierRefusal() {
        connect(2);
        gossip.onIDontWant(link(1), new Message.IDontWant(List.of(payment.id())));
        gossip.answer(link(1), new Message.IWant(List.of(payment.id())), List.of(), NOW, out);
        out.drain();

        gossip.relay(List.of(payment), NOW, out);

        assertThat(receiversOf(Message.Transactions.class)).contains(link(1));
    }

    private static final long TIMED_OUT = NOW + LIMITS.wantTimeoutMillis() + LIMITS.heartbeatMillis();

    private final Message.IHave announcement = new Message.IHave(List.of(payment.id()));

    @Test
    void anotherAnnouncerIsAskedOnlyAfterATimeout() {
        connect(3);

        gossip.onIHave(link(0), announcement, NOW, out);
        gossip.onIHave(link(1), announcement, NOW, out);
        List<LinkId> first = receiversOf(Message.IWant.class);
        List<LinkId> late = gossip.wake(TIMED_OUT, out);

        assertThat(first).containsExactly(link(0));
        assertThat(late).containsExactly(link(0));
        assertThat(receiversOf(Message.IWant.class)).containsExactly(link(1));
    }

    @Test
    void aWithdrawnAnnouncementIsNoFaultAndAnotherLinkIsAsked() {
        connect(3);
        gossip.onIHave(link(0), announcement, NOW, out);
        gossip.onIHave(link(1), announcement, NOW, out);
        out.drain();

        gossip.onNotFound(link(0), new Message.NotFound(List.of(payment.id())));
        List<LinkId> late = gossip.wake(NOW + LIMITS.heartbeatMillis(), out);

        assertThat(late).isEmpty();
        assertThat(receiversOf(Message.IWant.class)).containsExactly(link(1));
    }

    @Test
    void closedLinksAndIncludedTransactionsAreNoFault() {
        connect(3);
        Transaction mined = BlockFixture.pay(BlockFixture.CAROL, 0, BlockFixture.BOB, 1);
        gossip.onIHave(link(0), announcement, NOW, out);
        gossip.onIHave(link(1), new Message.IHave(List.of(mined.id())), NOW, out);

        gossip.lost(link(0));
        gossip.markIncluded(new BlockFixture().next(new BlockFixture().genesis(), mined));

        assertThat(gossip.wake(TIMED_OUT, out)).isEmpty();
    }

    @Test
    void falseAnnouncementsExhaustOnlyTheQuotaOfTheirLink() {
        connect(2);
        for (int message = 0; message < 5; message++) {
            gossip.onIHave(link(0), new Message.IHave(unknownIds(message)), NOW, out);
        }
        long asked = out.drain().stream()
                .mapToLong(action ->
                        ((Message.IWant) ((Action.Send) action).message()).ids().size())
                .sum();

        gossip.onIHave(link(1), announcement, NOW, out);

        assertThat(asked).isEqualTo(LIMITS.wantedPerLink());
        assertThat(receiversOf(Message.IWant.class)).containsExactly(link(1));
    }

    private static List<Hash> unknownIds(int message) {
        return IntStream.range(0, Message.IDS_MAX)
                .mapToObj(i -> Hash.sha256(new byte[] {(byte) message, (byte) i, (byte) (i >> 8)}))
                .toList();
    }

    @Test
    void longAnnouncementsAreSplitIntoSeveralMessages() {
        gossip.established(link(0), List.of(), NOW, out);
        List<Hash> many = new ArrayList<>();
        for (int message = 0; message < 3; message++) {
            many.addAll(unknownIds(message));
        }
        out.drain();

        gossip.announceAgain(many, out);

        assertThat(out.drain())
                .extracting(action -> ((Action.Send) action).message())
                .containsExactly(
                        new Message.IHave(unknownIds(0)),
                        new Message.IHave(unknownIds(1)),
                        new Message.IHave(unknownIds(2)));
    }

    @Test
    void aRequestedTransactionIsSent() {
        connect(2);

        gossip.answer(link(1), new Message.IWant(List.of(payment.id())), List.of(payment), NOW, out);

        assertThat(receiversOf(Message.Transactions.class)).containsExactly(link(1));
    }

    @Test
    void aDeclinedTransactionIsNotSent() {
        connect(4);
        gossip.onIDontWant(link(1), new Message.IDontWant(List.of(payment.id())));

        gossip.publish(List.of(payment), NOW, out);

        assertThat(receiversOf(Message.Transactions.class)).containsExactlyInAnyOrder(link(0), link(2), link(3));
    }

    @Test
    void graftsCannotExceedTheBoundsOfTheMesh() {
        List<LinkId> links = connect(60);
        links.forEach(link -> gossip.onGraft(link, NOW, out));

        gossip.wake(NOW + LIMITS.heartbeatMillis(), out);

        long members = links.stream().filter(gossip::isInMesh).count();
        long outbound = links.stream()
                .filter(link -> link.direction() == Direction.OUTBOUND && gossip.isInMesh(link))
                .count();
        assertThat(members).isBetween((long) LIMITS.meshMin(), (long) LIMITS.meshMax());
        assertThat(outbound).isGreaterThanOrEqualTo(LIMITS.meshOutboundMin());
    }

    @Test
    void aFullMeshAcceptsOnlyInboundLinksOlderThanItsNewest() {
        List<LinkId> inbound = IntStream.rangeClosed(1, LIMITS.meshMax() + 2)
                .mapToObj(number -> new LinkId(Direction.INBOUND, number))
                .toList();
        LinkId first = inbound.get(0);
        inbound.forEach(link -> gossip.established(link, List.of(), NOW, out));
        gossip.onPrune(first, new Message.Prune(0, List.of()), NOW);
        inbound.subList(1, inbound.size()).forEach(link -> gossip.onGraft(link, NOW, out));
        assertThat(inbound).filteredOn(gossip::isInMesh).isEqualTo(inbound.subList(1, LIMITS.meshMax() + 1));

        gossip.onGraft(first, NOW + LIMITS.pruneBackoffMillis(), out);

        assertThat(inbound).filteredOn(gossip::isInMesh).isEqualTo(inbound.subList(0, LIMITS.meshMax()));
    }

    @Test
    void aPrunedLinkIsNotGraftedDuringItsBackoff() {
        connect(5);
        gossip.onPrune(link(0), new Message.Prune(LIMITS.pruneBackoffMillis(), List.of()), NOW);

        gossip.wake(NOW + LIMITS.heartbeatMillis(), out);
        boolean early = gossip.isInMesh(link(0));
        gossip.wake(NOW + LIMITS.pruneBackoffMillis() + LIMITS.heartbeatMillis(), out);

        assertThat(early).isFalse();
        assertThat(gossip.isInMesh(link(0))).isTrue();
    }

    @Test
    void linksOutsideTheMeshReceiveIdsAtTheHeartbeat() {
        connect(20);
        gossip.filterNew(link(0), List.of(payment));
        gossip.relay(List.of(payment), NOW, out);
        List<LinkId> receivers = receiversOf(Message.Transactions.class);

        gossip.wake(NOW + LIMITS.heartbeatMillis(), out);

        assertThat(receiversOf(Message.IHave.class)).hasSize(LIMITS.lazyPeers()).doesNotContainAnyElementsOf(receivers);
    }

    @Test
    void aBlockIsNotSentToLinksThatHaveIt() {
        connect(4);
        Block block = new BlockFixture().next(new BlockFixture().genesis());
        gossip.noteBlock(link(2), block.id());

        gossip.publish(block, out);
        List<LinkId> first = receiversOf(Message.CompactBlock.class);
        gossip.publish(block, out);

        assertThat(first).containsExactlyInAnyOrder(link(0), link(1), link(3));
        assertThat(receiversOf(Message.CompactBlock.class)).isEmpty();
    }

    @Test
    void aLargeBlockIsDeclinedFromAllMembersThatMayStillSendIt() {
        connect(3);
        Block block = new Block(
                new BlockFixture().genesis().header(),
                Collections.nCopies(LIMITS.dontWantBytes() / Long.BYTES, payment));
        gossip.noteBlock(link(0), block.id());
        gossip.onIDontWant(link(1), new Message.IDontWant(List.of(block.id())));

        gossip.decline(block, out);
        List<LinkId> declined = receiversOf(Message.IDontWant.class);
        gossip.relay(block, out);

        assertThat(declined).containsExactlyInAnyOrder(link(1), link(2));
        assertThat(receiversOf(Message.CompactBlock.class)).containsExactly(link(2));
    }

    @Test
    void waitingTransactionsAreAnnouncedToANewLink() {
        gossip.established(link(0), List.of(payment), NOW, out);

        assertThat(receiversOf(Message.IHave.class)).containsExactly(link(0));
    }
}
