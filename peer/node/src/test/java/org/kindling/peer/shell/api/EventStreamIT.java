package org.kindling.peer.shell.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.kindling.peer.shell.api.ApiFixture.body;
import static org.kindling.peer.shell.api.ApiFixture.settle;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.http.EventReaders;
import org.kindling.peer.boundary.Verdict;
import org.kindling.protocol.ledger.Transaction;

final class EventStreamIT {
    private ApiFixture peer;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        peer = ApiFixture.idle(directory);
    }

    @AfterEach
    void close() throws Exception {
        peer.close();
    }

    private int readers() {
        return peer.server.routes().events().readers();
    }

    @Test
    void everyFactArrivesOnceWithItsNumberAtEachReader() throws Exception {
        try (EventStreamReader first = new EventStreamReader(peer);
                EventStreamReader second = new EventStreamReader(peer)) {
            first.next(": facts of");
            second.next(": facts of");
            peer.post("/v1/txs", body(peer.payment(0)));
            peer.post("/v1/txs", body(peer.payment(0)));

            long one = Long.parseLong(first.next("id: "));
            String verb = first.next("event: ");
            JsonObject fact = new JsonObject(first.next("data: "));
            long two = Long.parseLong(first.next("id: "));

            assertThat(first.answer().header("Content-Type")).isEqualTo("text/event-stream");
            assertThat(fact.getString("verb")).isEqualTo(verb);
            assertThat(fact.getJsonObject("fields")).isNotEmpty();
            assertThat(two).isEqualTo(one + 1);
            assertThat(second.next("id: ")).isEqualTo(String.valueOf(one));
        }
    }

    @Test
    void theSubjectOfAnEventCanBeRead() throws Exception {
        Transaction payment = peer.payment(0);
        try (EventStreamReader reader = new EventStreamReader(peer)) {
            reader.next(": facts of");
            peer.post("/v1/txs", body(payment));

            String named = "";
            while (named.isEmpty()) {
                named = new JsonObject(reader.next("data: "))
                        .getJsonObject("fields")
                        .getString("transaction", "");
            }

            assertThat(named).isEqualTo(payment.id().hex());
            assertThat(peer.get("/v1/txs/" + named).status()).isEqualTo(200);
        }
    }

    @Test
    void aReaderGetsOnlyTheEventsItNames() throws Exception {
        try (EventStreamReader all = new EventStreamReader(peer);
                EventStreamReader some = new EventStreamReader(peer, "/v1/events?event=stale-tip,accepted-block")) {
            some.next(": facts of");
            peer.post("/v1/txs", body(peer.payment(0)));
            peer.post("/v1/instructions/mine", "");

            assertThat(all.next("event: ")).isEqualTo("settled-submission");
            assertThat(some.next("event: ")).isEqualTo("accepted-block");
        }
        assertThat(peer.get("/v1/events?event=").status()).isEqualTo(400);
    }

    @Test
    void readersBeyondTheLimitAreRefusedUntilOneLeaves() throws Exception {
        List<EventStreamReader> listeners = new ArrayList<>();
        for (int i = 0; i < EventReaders.READERS_MAX; i++) {
            listeners.add(new EventStreamReader(peer));
        }

        assertThat(peer.get("/v1/events").status()).isEqualTo(503);
        listeners.remove(0).close();
        until(EventReaders.READERS_MAX - 1);

        try (EventStreamReader late = new EventStreamReader(peer)) {
            assertThat(late.answer().status()).isEqualTo(200);
        }
        for (EventStreamReader reader : listeners) {
            reader.close();
        }
        until(0);
    }

    @Test
    void aStalledReaderIsDisconnectedAndTheOthersAreNot() throws Exception {
        try (Socket sleeper = peer.request("GET", "/v1/events").open();
                EventStreamReader reader = new EventStreamReader(peer)) {
            until(2);
            Thread pump = new Thread(() -> drain(reader), "reader");
            pump.start();

            Transaction payment = peer.payment(0);
            for (int i = 0; i < 60_000 && readers() == 2; i++) {
                Verdict verdict = settle(peer.node.submit(payment));
                assertThat(verdict).isNotInstanceOf(Verdict.Rejected.class);
            }

            assertThat(readers()).isEqualTo(1);
            assertThat(sleeper.getInputStream().readNBytes(15)).asString().startsWith("HTTP/1.1 200 OK");
            reader.close();
            pump.join();
        }
    }

    private static void drain(EventStreamReader reader) {
        try {
            while (!reader.next("id: ").isEmpty()) {
                Thread.onSpinWait();
            }
        } catch (IOException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits until there are this many readers; each check is a round trip through the event loop that notices
     * disconnects.
     */
    private void until(int wanted) throws Exception {
        for (int i = 0; i < 10_000 && readers() != wanted; i++) {
            peer.get("/livez");
        }
        assertThat(readers()).isEqualTo(wanted);
    }
}
