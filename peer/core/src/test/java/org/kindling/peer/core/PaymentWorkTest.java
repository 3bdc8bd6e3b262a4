package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Action;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.ledger.Block;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/** How much work payments cause at a peer. Counted, so that the result is the same on every machine. */
final class PaymentWorkTest {
    private static final int EACH = 60;

    private final PeerFixture one = new PeerFixture().started();
    private final LinkId first = one.linked(1);
    private final LinkId second = one.linked(2);
    private final List<Transaction> payments = Stream.of(BlockFixture.ALICE, BlockFixture.BOB, BlockFixture.CAROL)
            .flatMap(PaymentWorkTest::payments)
            .toList();

    private static Stream<Transaction> payments(KeyPair payer) {
        return IntStream.range(0, EACH).mapToObj(nonce -> BlockFixture.pay(payer, nonce, BlockFixture.BOB, 1));
    }

    @Test
    void eachSignatureIsCheckedOnceWhateverWayAPaymentComes() {
        BlockFixture ledger = new BlockFixture();
        Block block = ledger.next(ledger.genesis(), payments.toArray(Transaction[]::new));

        long before = one.rule.checks();
        one.step(new Event.Submitted(new Token(1), payments.get(0)));
        one.serve();
        one.hear(first, new Message.Transactions(payments));
        one.serve();
        one.hear(second, new Message.Transactions(payments));
        one.serve();
        one.hear(first, new Message.FullBlock(block));
        one.serve();

        assertThat(one.peer.view().head().block()).isEqualTo(block.id());
        assertThat(one.rule.checks() - before).isEqualTo(payments.size());
    }

    @Test
    void paymentsThatAreSubmittedTogetherTakeOneCheckOneWriteAndOneMessage() {
        List<Transaction> some = payments.subList(0, 16);
        List<Event.Submitted> all = some.stream()
                .map(payment ->
                        new Event.Submitted(new Token(-1 - payment.body().nonce()), payment))
                .toList();

        one.actions.addAll(one.peer.submit(Instant.ofEpochMilli(one.now), all).actions());
        assertThat(one.actions).singleElement().isInstanceOf(Action.Compute.class);
        one.computeAll();
        assertThat(one.actions).singleElement().isInstanceOf(Action.Persist.class);
        one.persistAll();

        assertThat(one.sent(first)).containsExactly(new Message.Transactions(some));
    }

    /** The timers allocate memory, which counts their runs. */
    @Test
    void aSubmissionRunsNoTimers() {
        Event repeated = new Event.Submitted(new Token(1), payments.get(0));
        one.step(repeated);
        one.serve();

        assertThat(allocatedBytes(repeated)).isLessThan(allocatedBytes(new Event.TimerFired()));
    }

    private long allocatedBytes(Event event) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int run = 0; run < 20; run++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            one.step(event);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }

    @Test
    void paymentsThatArriveTogetherAreRelayedInOneMessageWithOnePing() {
        one.hear(first, new Message.Transactions(payments));
        one.serve();

        assertThat(one.sent(second))
                .satisfiesExactly(
                        batch -> assertThat(batch).isEqualTo(new Message.Transactions(payments)),
                        ping -> assertThat(ping).isInstanceOf(Message.Ping.class));
    }
}
