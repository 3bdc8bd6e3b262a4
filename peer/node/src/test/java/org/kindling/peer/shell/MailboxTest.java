package org.kindling.peer.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.kindling.peer.boundary.Direction;
import org.kindling.peer.boundary.LinkId;
import org.kindling.peer.boundary.Token;
import org.kindling.peer.boundary.step.Event;
import org.kindling.peer.shell.net.NetLimits;
import org.kindling.peer.shell.workers.EventWaits;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.message.Message;

final class MailboxTest {
    private static final LinkId LINK = new LinkId(Direction.INBOUND, 1);
    private static final Endpoint HERE = new Endpoint("127.0.0.1", 1);
    private static final ShellLimits SMALL = new ShellLimits(
            NetLimits.standard(),
            /* gossipWaitingMax= */ 10,
            /* heardWaitingMax= */ 20,
            /* eventsAtOnce= */ 4,
            /* submissionsMax= */ 10,
            /* questionsMax= */ 10,
            /* nodMillis= */ 1_000,
            /* leaveMillis= */ 1_000);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = ((VertxInternal) vertx).createEventLoopContext();
    private final List<Event> taken = new ArrayList<>();
    private final CountDownLatch last = new CountDownLatch(1);
    private int pauses;

    @AfterEach
    void stop() {
        vertx.close();
    }

    @Test
    void underOverloadGossipIsDroppedFirstThenAllMessagesAndNeverOwnResults() throws Exception {
        Event end = new Event.Persisted(new Token(2));
        Mailbox mailbox = mailbox(end);

        context.runOnContext(here -> {
            repeat(15, () -> mailbox.put(heard(new Message.Graft())));
            repeat(15, () -> mailbox.put(heard(new Message.IHave(List.of()))));
            repeat(15, () -> mailbox.put(heard(new Message.GetSpec())));
            repeat(100, () -> mailbox.put(new Event.Persisted(new Token(1))));
            mailbox.put(end);
            mailbox.open();
        });

        assertThat(last.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(taken).filteredOn(Event.MessageReceived.class::isInstance).hasSize(20);
        assertThat(taken).filteredOn(Event.Persisted.class::isInstance).hasSize(101);
        assertThat(mailbox.dropped()).isEqualTo(25);
    }

    @Test
    void eventsAreProcessedInOrderInBatches() throws Exception {
        Event end = new Event.TimerFired();
        Mailbox mailbox = mailbox(end);
        List<Event> put = new ArrayList<>();
        for (int i = 0; i < 11; i++) {
            put.add(new Event.MessageReceived(LINK, new Message.Graft(), i));
        }
        put.add(end);

        context.runOnContext(here -> {
            mailbox.open();
            put.forEach(mailbox::put);
        });

        assertThat(last.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(taken).containsExactlyElementsOf(put);
        assertThat(pauses).isGreaterThanOrEqualTo(2);
        assertThat(mailbox.dropped()).isZero();
    }

    @Test
    void blocksAndPingsOvertakeGossipButNeverTheHelloOfTheirLink() throws Exception {
        Event end = new Event.TimerFired();
        Mailbox mailbox = mailbox(end);
        LinkId newcomer = new LinkId(Direction.INBOUND, 2);
        Event hello = new Event.Connected(
                newcomer, KeyPair.generate(new SecureRandom()).publicKey(), HERE, 0);
        Event gossip = heard(new Message.IHave(List.of()));
        Event news = heard(new Message.Headers(List.of()));
        Event ping = heard(new Message.Ping(1));
        Event early = new Event.MessageReceived(newcomer, new Message.Headers(List.of()), 10);
        Event earlyToo = new Event.MessageReceived(newcomer, new Message.Headers(List.of()), 11);

        context.runOnContext(here -> {
            List.of(gossip, hello, early, earlyToo, news, ping, end).forEach(mailbox::put);
            mailbox.open();
        });

        assertThat(last.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(taken).containsExactly(news, ping, gossip, hello, early, earlyToo, end);
    }

    @Test
    void gossipIsProcessedHoweverManyBlocksWait() throws Exception {
        Event end = new Event.TimerFired();
        Mailbox mailbox = mailbox(end);
        Event gossip = heard(new Message.IHave(List.of()));

        context.runOnContext(here -> {
            repeat(20, () -> mailbox.put(heard(new Message.Headers(List.of()))));
            mailbox.put(gossip);
            mailbox.put(end);
            mailbox.open();
        });

        assertThat(last.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(taken.indexOf(gossip)).isLessThan(5);
    }

    @SuppressWarnings("ReferenceEquality") // earlier events may equal the last one
    private Mailbox mailbox(Event end) {
        return new Mailbox(
                context,
                SMALL,
                event -> {
                    taken.add(event);
                    if (event == end) {
                        last.countDown();
                    }
                },
                new EventWaits(1_000),
                () -> pauses++);
    }

    private static Event heard(Message message) {
        return new Event.MessageReceived(LINK, message, 10);
    }

    private static void repeat(int times, Runnable deed) {
        for (int i = 0; i < times; i++) {
            deed.run();
        }
    }
}
