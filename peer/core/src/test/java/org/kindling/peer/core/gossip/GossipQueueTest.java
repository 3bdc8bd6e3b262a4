package org.kindling.peer.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.Limits;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Outbox;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Checkpoint;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Pledge;
import org.kindling.protocol.ledger.PledgeAct;
import org.kindling.protocol.ledger.Slot;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.ledger.Vote;
import org.kindling.protocol.message.Message;

/** Transactions that wait for the window of a link. */
final class GossipQueueTest {
    private static final long NOW = 1_000_000;
    private static final LinkId SLOW = new LinkId(Direction.OUTBOUND, 1);
    private static final LinkId FAST = new LinkId(Direction.OUTBOUND, 2);
    /** Several windows. */
    private static final List<Transaction> PAYMENTS = IntStream.range(0, 600)
            .mapToObj(nonce -> BlockFixture.pay(BlockFixture.ALICE, nonce, BlockFixture.BOB, 1))
            .toList();

    private final Outbox out = new Outbox();
    private final Gossip gossip = new Gossip(Limits.standard().gossip(), new SplittableRandom(1), NOW);
    private final Map<Hash, Transaction> waiting = new LinkedHashMap<>();

    private void publishTo(LinkId... links) {
        for (LinkId link : links) {
            gossip.established(link, List.of(), NOW, out);
        }
        PAYMENTS.forEach(payment -> waiting.put(payment.id(), payment));
        gossip.publish(PAYMENTS, NOW, out);
    }

    /** What these links receive while they answer all pings, and no other link does. */
    private List<Transaction> receivedBy(LinkId... links) {
        List<Transaction> received = new ArrayList<>();
        for (List<Action> actions = out.drain(); !actions.isEmpty(); actions = out.drain()) {
            for (Action action : actions) {
                if (action instanceof Action.Send send && List.of(links).contains(send.link())) {
                    receive(send.link(), send.message(), received);
                }
            }
        }
        return received;
    }

    private void receive(LinkId link, Message message, List<Transaction> received) {
        if (message instanceof Message.Transactions batch) {
            received.addAll(batch.transactions());
        } else if (message instanceof Message.Ping ping) {
            gossip.onPong(link, new Message.Pong(ping.nonce()), 0, NOW);
            gossip.sendQueued(link, id -> Optional.ofNullable(waiting.get(id)), NOW, out);
        }
    }

    @Test
    void aBlockOvertakesAllButOneWindowOfTransactions() {
        publishTo(SLOW);

        gossip.publish(new BlockFixture().next(new BlockFixture().genesis()), out);

        List<Message> sent = out.drain().stream()
                .map(action -> ((Action.Send) action).message())
                .toList();
        assertThat(sent).last().isInstanceOf(Message.CompactBlock.class);
        assertThat(sent.stream()
                        .filter(Message.Transactions.class::isInstance)
                        .flatMap(batch -> ((Message.Transactions) batch).transactions().stream())
                        .mapToInt(Transaction::sizeBytes)
                        .sum())
                .isCloseTo(SendWindow.BYTES_AT_START, within(PAYMENTS.get(1).sizeBytes()));
        assertThat(gossip.unsentBytes()).isPositive();
    }

    @Test
    void aLinkThatAnswersGetsAllInOrderAndOneSlowLinkIsNoBacklog() {
        publishTo(SLOW, FAST);

        assertThat(receivedBy(FAST)).isEqualTo(PAYMENTS);
        assertThat(gossip.isBusy(SLOW)).isTrue();
        assertThat(gossip.unsentBytes()).isZero();
        assertThat(gossip.unsentMillis(NOW + 10_000)).isZero();
    }

    @Test
    void aLargeClaimIsOnlyAnnouncedBecauseOtherPeersMakeItToo() {
        gossip.established(FAST, List.of(), NOW, out);
        out.drain();
        Transaction small = claim(0);
        Transaction large = claim(2_000);

        gossip.publish(List.of(small, large), NOW, out);

        assertThat(out.drain().stream().map(action -> ((Action.Send) action).message()))
                .containsExactly(new Message.Transactions(List.of(small)), new Message.IHave(List.of(large.id())));
    }

    private static Transaction claim(int evidenceBytes) {
        PledgeAct.Choice owner =
                new PledgeAct.Choice(BlockFixture.BOB.publicKey(), BlockFixture.address(BlockFixture.BOB), List.of());
        PledgeAct exit = new PledgeAct.Exit(
                new Pledge(Hash.ZERO),
                List.of(new PledgeAct.Balance(owner, Amount.of(1))),
                Bytes.wrap(new byte[evidenceBytes]));
        return BlockFixture.order(exit.pledge().collector(), 0, 0, Payload.Pledging.free(exit));
    }

    @Test
    void aMajorityOfSlowInboundLinksIsNoBacklog() {
        publishTo(FAST, inbound(1), inbound(2));

        receivedBy(FAST);

        assertThat(gossip.unsentBytes()).isZero();
    }

    @Test
    void slowInboundLinksAreABacklogWhileTheyAreFirstToDeliverVotes() {
        publishTo(FAST, inbound(1), inbound(2));
        receivedBy(FAST);

        deliverVote(inbound(1), "first");
        deliverVote(inbound(2), "second");
        assertThat(gossip.unsentBytes()).isPositive();

        deliverVote(FAST, "second");
        assertThat(gossip.unsentBytes()).isZero();
    }

    @Test
    void withEnoughOutboundLinksNoInboundOnesMakeABacklog() {
        int enough = Limits.standard().gossip().meshTarget();
        List<LinkId> outbound = IntStream.range(0, enough)
                .mapToObj(number -> new LinkId(Direction.OUTBOUND, number))
                .toList();
        List<LinkId> inbound = IntStream.range(0, 2 * enough)
                .mapToObj(GossipQueueTest::inbound)
                .toList();
        publishTo(Stream.concat(outbound.stream(), inbound.stream()).toArray(LinkId[]::new));
        receivedBy(outbound.toArray(LinkId[]::new));

        inbound.forEach(link -> deliverVote(link, link.toString()));

        assertThat(inbound).allMatch(gossip::isBusy);
        assertThat(gossip.unsentBytes()).isZero();
    }

    private static LinkId inbound(int number) {
        return new LinkId(Direction.INBOUND, number);
    }

    private void deliverVote(LinkId from, String validator) {
        Checkpoint source = new Checkpoint(Slot.of(1), Hash.ZERO);
        Checkpoint target = new Checkpoint(Slot.of(2), Hash.ZERO);
        Vote.Content content = new Vote.Content(BlockFixture.SPEC.id(), 1, source, target);
        gossip.relay(from, List.of(content.sign(BlockFixture.key(validator))));
    }

    @Test
    void aFullQueueDropsItsOldestTransaction() {
        GossipLink link = new GossipLink(SLOW);
        link.queue(PAYMENTS.get(0));

        for (int i = 0; i < GossipLink.QUEUED_MAX; i++) {
            link.queue(PAYMENTS.get(1));
        }

        assertThat(link.queuedBytes())
                .isEqualTo((long) GossipLink.QUEUED_MAX * PAYMENTS.get(1).sizeBytes());
        assertThat(link.nextQueued()).contains(PAYMENTS.get(1).id());
    }

    @Test
    void whatIsInABlockOrAtTheLinkByThenIsNotSent() {
        publishTo(SLOW);
        Transaction included = PAYMENTS.get(598);
        Transaction received = PAYMENTS.get(599);

        waiting.remove(included.id());
        gossip.filterNew(SLOW, List.of(received));

        assertThat(receivedBy(SLOW)).isEqualTo(PAYMENTS.subList(0, 598));
    }
}
