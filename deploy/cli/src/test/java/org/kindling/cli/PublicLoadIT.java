package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.PoolOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.protocol.ledger.Address;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.Payment;
import org.kindling.tracker.FreePort;
import org.kindling.tracker.Patience;

/** Many wallets and one client that floods, on the public listener of the only validator. */
@Tag("bench")
final class PublicLoadIT {
    private static final int WALLETS = 1_000;
    private static final int PAYEES = 20;
    private static final int FLOOD_CONNECTIONS = 128;
    private static final int REQUESTS = 3_000;
    private static final int REQUESTS_PER_SECOND = 100;

    @TempDir
    private Path directory;

    @Test
    void othersAreServedAndBlocksKeepTheirPace() throws Exception {
        CommandOutput.by(
                "network",
                "create",
                "village",
                "--slot",
                "1s",
                "--out",
                directory.resolve("village").toString());
        Vertx vertx = Vertx.vertx();
        int port = FreePort.take();
        try (Kindling peer = Kindling.start(
                directory,
                "peer",
                "--network",
                "village",
                "--data",
                "me",
                "--validator",
                "village/validator-1.wallet",
                "--listen",
                "127.0.0.1:0",
                "--public-listen",
                "127.0.0.1:" + port,
                "--public-url",
                "http://127.0.0.1:" + port,
                "--public-proxy",
                "127.0.0.1",
                "--json")) {
            peer.ready();
            KindlingClient operator = KindlingClient.connect(directory.resolve("me"));
            Wallet founder = Wallet.open(directory.resolve("village/founder.wallet"));
            operator.awaitFinal(
                    operator.pay(founder, operator.address(founder), 1).id());
            List<Address> payees = Stream.generate(() -> Wallet.generate().address())
                    .limit(WALLETS)
                    .toList();
            List<String> addresses =
                    payees.stream().map(address -> address.text("kd")).toList();
            List<Client> wallets = IntStream.range(0, WALLETS)
                    .mapToObj(i -> client(vertx, port, "10.1." + i / 250 + "." + (1 + i % 250), 2))
                    .toList();
            Set<Integer> paid = ConcurrentHashMap.newKeySet();
            for (int i = 0; i < WALLETS; i++) {
                int wallet = i;
                get(wallets.get(i), "/v1/events/final?address=" + addresses.get(i))
                        .map(stream -> stream.handler(
                                text -> paid.add(text.toString().contains("event: transaction") ? wallet : -1)))
                        .await();
            }
            Client flooder = client(vertx, port, "10.2.0.1", FLOOD_CONNECTIONS);
            AtomicLong refused = new AtomicLong();
            IntStream.range(0, FLOOD_CONNECTIONS)
                    .forEach(i -> flood(
                            flooder, "/v1/accounts/" + operator.address(founder) + "/history?count=100", refused));

            long firstHeight = operator.peer().head().height();
            long startNanos = System.nanoTime();
            List<Future<Long>> millis = new CopyOnWriteArrayList<>();
            long timer = vertx.setPeriodic(
                    1_000 / REQUESTS_PER_SECOND,
                    tick -> millis.add(timed(
                            wallets.get(millis.size() % WALLETS),
                            "/v1/proof?accounts=" + addresses.get(millis.size() % WALLETS))));
            for (int i = 0; i < WALLETS; i += PAYEES) {
                int due = (i + PAYEES) * REQUESTS / WALLETS;
                Patience.until("the next payment is due", () -> millis.size() >= due);
                operator.send(
                        founder,
                        new Payload.Transfer(payees.subList(i, i + PAYEES).stream()
                                .map(to -> new Payment(to, Amount.of(1)))
                                .toList()));
            }
            vertx.cancelTimer(timer);
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            long blocks = operator.peer().head().height() - firstHeight;
            List<Long> sorted =
                    millis.stream().map(answer -> answer.await()).sorted().toList();
            Patience.until(
                    "every wallet has heard of its payment",
                    () -> paid.stream().filter(wallet -> wallet >= 0).count() == WALLETS);

            long slow = sorted.get(sorted.size() * 99 / 100);
            System.out.printf(
                    "%d proofs: median %d ms, p99 %d ms; %d blocks in %.1f s; the flood was refused %d times%n",
                    sorted.size(), sorted.get(sorted.size() / 2), slow, blocks, seconds, refused.get());
            assertThat(refused).hasPositiveValue();
            assertThat(slow).isLessThanOrEqualTo(200);
            assertThat((double) blocks).isGreaterThan(seconds - 2);
        } finally {
            vertx.close().await();
        }
    }

    /** @param from its address, as a trusted proxy names it */
    private record Client(HttpClient http, String from) {}

    private static Client client(Vertx vertx, int port, String from, int connections) {
        return new Client(
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setDefaultHost("127.0.0.1")
                                .setDefaultPort(port)
                                .setKeepAliveTimeout(20),
                        new PoolOptions().setHttp1MaxSize(connections)),
                from);
    }

    private static Future<HttpClientResponse> get(Client client, String uri) {
        return client.http()
                .request(HttpMethod.GET, uri)
                .compose(request ->
                        request.putHeader("X-Forwarded-For", client.from()).send());
    }

    private static Future<Long> timed(Client client, String uri) {
        long startNanos = System.nanoTime();
        return get(client, uri)
                .expecting(HttpResponseExpectation.SC_OK)
                .map(answer -> (System.nanoTime() - startNanos) / 1_000_000);
    }

    private static void flood(Client client, String uri, AtomicLong refused) {
        get(client, uri).onSuccess(answer -> {
            refused.addAndGet(answer.statusCode() == 429 ? 1 : 0);
            flood(client, uri, refused);
        });
    }
}
