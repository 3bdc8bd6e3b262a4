package org.kindling.peer.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.file.FileEvent;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.boundary.step.Step;
import org.kindling.peer.core.chain.BlockFixture;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Height;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.protocol.message.Message;

/** When the timers run. A postponed round shows as an early wake-up, because no deadline of this peer is near. */
final class TimersTest {
    private static final LinkId LINK = PeerFixture.inbound(1);
    private static final Transaction PAYMENT = BlockFixture.pay(BlockFixture.ALICE, 0, BlockFixture.BOB, 1);
    private static final Event PONG = heard(new Message.Pong(1, 0));

    private final PeerFixture one = new PeerFixture().started();

    TimersTest() {
        one.linked(LINK);
        one.step(new Event.Submitted(new Token(-1), PAYMENT));
        one.serve();
    }

    static Stream<Event> bulk() {
        return Stream.of(
                PONG,
                heard(new Message.Transactions(List.of(PAYMENT))),
                heard(new Message.ShortGossip(List.of(PAYMENT.shortId()), List.of(), 0)),
                new Event.FileNews(new FileEvent.Listed(List.of(), Height.GENESIS, Hash.ZERO)));
    }

    @ParameterizedTest
    @MethodSource("bulk")
    void onlyHeavyTrafficPostponesARoundAndAnyOtherEventRunsIt(Event event) {
        assertThat(sleepMillisAfter(event)).isGreaterThan(Timers.POSTPONED_MILLIS_MAX);

        flood();

        assertThat(sleepMillisAfter(event)).isEqualTo(Timers.POSTPONED_MILLIS_MAX);
        assertThat(sleepMillisAfter(heard(new Message.Headers(List.of())))).isGreaterThan(Timers.POSTPONED_MILLIS_MAX);
        one.pass(2_000);
        assertThat(sleepMillisAfter(event)).isGreaterThan(Timers.POSTPONED_MILLIS_MAX);
    }

    @Test
    void aStepInHeavyTrafficAllocatesLessThanHalf() {
        long withRound = allocatedBytes();

        flood();

        assertThat(allocatedBytes()).isLessThan(withRound / 2);
    }

    @Test
    void aDeadlineFromAStepWithoutARoundIsMetWhenNothingElseHappens() {
        long dueMillis = one.now + 100;
        flood();

        long sleepMillis = sleepMillisAfter(heard(new Message.ShortGossip(List.of(7L), List.of(), 0)));
        while (!hasRequested()) {
            one.now += sleepMillis;
            sleepMillis = sleepMillisAfter(new Event.TimerFired());
            assertThat(one.now).isLessThanOrEqualTo(dueMillis);
        }
    }

    @Test
    void trafficThatLeavesNoTurnToTheTimerDelaysNoDeadline() {
        flood();
        one.now += 7;
        one.hear(LINK, new Message.ShortGossip(List.of(7L), List.of(), 0));

        for (int millis = 0; millis < 100; millis += 4) {
            assertThat(hasRequested()).isFalse();
            one.now += 4;
            one.step(PONG);
        }

        assertThat(hasRequested()).isTrue();
    }

    private boolean hasRequested() {
        return one.sent(LINK).contains(new Message.ShortGossip(List.of(), List.of(7L), 0));
    }

    private void flood() {
        for (int i = 0; i < BulkTraffic.HEAVY_PER_SECOND; i++) {
            one.step(new Event.Submitted(new Token(-1), PAYMENT));
        }
    }

    private static Event heard(Message message) {
        return new Event.MessageReceived(LINK, message, 300);
    }

    private long sleepMillisAfter(Event event) {
        Step step = one.peer.step(Instant.ofEpochMilli(one.now), event);
        one.actions.addAll(step.actions());
        return step.wakeAt().toEpochMilli() - one.now;
    }

    private long allocatedBytes() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int run = 0; run < 5; run++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            one.step(PONG);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }

        return least;
    }
}
