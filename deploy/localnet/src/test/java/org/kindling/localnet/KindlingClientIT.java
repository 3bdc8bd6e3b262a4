package org.kindling.localnet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.client.EventListener;
import org.kindling.client.HistoryPage;
import org.kindling.client.HistoryQuery;
import org.kindling.client.KindlingClient;
import org.kindling.client.NotConfirmedException;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerDirectory;
import org.kindling.client.Receipt;
import org.kindling.client.RefusedException;
import org.kindling.client.Subscription;
import org.kindling.client.TransactionSigner;
import org.kindling.client.WaitTarget;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;

/** The promises of docs/java.md, against a real peer that is the only validator. */
@Timeout(120)
final class KindlingClientIT {
    private static LocalNetwork network;

    private final Wallet alice = network.wallet(0);
    private final KindlingClient client = KindlingClient.connect(network.peer(0).directory());
    private final String bob = client.address(Wallet.generate());

    KindlingClientIT() throws IOException {}

    @BeforeAll
    static void start(@TempDir Path directory) {
        network = LocalNetwork.builder(directory)
                .peers(1)
                .tracker(false)
                .slot(Duration.ofMillis(200))
                .start();
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @Test
    void concurrentPaymentsOfOneWalletAreAllExecutedAndListed(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("alice.wallet");
        WalletFile.create(file, alice.key());
        Callable<Receipt> payment = () -> client.pay(Wallet.open(file), bob, 5, "Dues");
        ExecutorService threads = Executors.newFixedThreadPool(4);

        List<Future<Receipt>> receipts = threads.invokeAll(Collections.nCopies(8, payment));
        threads.shutdown();
        for (Future<Receipt> receipt : receipts) {
            client.awaitFinal(receipt.get().reference().orElseThrow().id());
        }

        assertThat(client.balance(bob)).isEqualTo(40);
        List<HistoryAnswer.Line> lines = new ArrayList<>();
        for (Optional<HistoryQuery> query = Optional.of(HistoryQuery.ALL.withCount(3)); query.isPresent(); ) {
            HistoryPage page = client.history(bob, query.get());
            lines.addAll(page.lines());
            query = page.next();
        }
        assertThat(lines)
                .hasSize(8)
                .doesNotHaveDuplicates()
                .allMatch(line -> line.reference().equals(Optional.of("Dues")));
    }

    @Test
    void aLostAnswerLeadsToTheSameBytesAgain() throws Exception {
        try (LossyProxy proxy = new LossyProxy(2)) {
            client.awaitFinal(proxy.client().pay(alice, bob, 5).id());

            assertThat(proxy.submitted).hasSize(3).containsOnly(proxy.submitted.get(0));
            assertThat(client.balance(bob)).isEqualTo(5);
        }
    }

    @Test
    void anUnknownOutcomeSaysSoAndCanBeSubmittedAgain() throws Exception {
        try (LossyProxy proxy = new LossyProxy(Integer.MAX_VALUE)) {
            OutcomeUnknownException unknown = catchThrowableOfType(
                    OutcomeUnknownException.class,
                    () -> proxy.client().withRetryTimeout(Duration.ZERO).pay(alice, bob, 5));
            client.awaitFinal(unknown.id());

            assertThat(unknown).hasMessageContaining(unknown.id().hex() + " may still have been accepted");
            assertThat(client.submit(unknown.transaction()).transaction().level())
                    .isEqualTo(SubmitAnswer.Level.KNOWN);
            assertThat(client.balance(bob)).isEqualTo(5);
        }
    }

    @Test
    void aPaymentAndASubscriptionOutlastARestartOfThePeer() throws Exception {
        CountDownLatch blockAfterRestart = new CountDownLatch(1);
        AtomicBoolean isReconnected = new AtomicBoolean();
        EventListener listener = new EventListener() {
            @Override
            public void onEvent(PeerEvent event) {
                if (isReconnected.get()) {
                    blockAfterRestart.countDown();
                }
            }

            @Override
            public void onReconnected() {
                isReconnected.set(true);
            }
        };
        Subscription subscription = client.events(List.of("accepted-block"), listener);
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (subscription) {
            network.peer(0).stop();
            assertThatExceptionOfType(UnreachableException.class)
                    .isThrownBy(() -> client.withRetryTimeout(Duration.ZERO).pay(alice, bob, 5))
                    .matches(UnreachableException::isUnsent);
            Future<Receipt> receipt = thread.submit(() -> client.pay(alice, bob, 5));
            network.peer(0).restart();

            client.awaitFinal(receipt.get().id());
            blockAfterRestart.await();

            assertThat(client.balance(bob)).isEqualTo(5);
        } finally {
            thread.shutdown();
        }
    }

    @Test
    void waitingEndsWhenATransactionHasExpired() throws Exception {
        TransactionSigner behindAGap = TransactionSigner.next(
                        client.peer(), client.network(), network.wallet(1).key(), Duration.ofSeconds(3))
                .withNonce(2);
        Payload payload = new Payload.Notarisation(Hash.ZERO);
        Hash id = client.submit(behindAGap.sign(payload, Amount.of(behindAGap.lowestFee(payload))))
                .id();

        assertThatExceptionOfType(NotConfirmedException.class)
                .isThrownBy(() -> client.awaitFinal(id))
                .withMessageContaining("expired")
                .matches(failure -> failure.reason() == NotConfirmedException.Reason.DROPPED);
    }

    @Test
    void aTimeoutSaysThatTheTransactionMayStillBeExecuted() {
        assertThatExceptionOfType(NotConfirmedException.class)
                .isThrownBy(() -> client.await(Hash.ZERO, new WaitTarget.Final(), Duration.ZERO))
                .withMessageContaining("may still be executed")
                .matches(failure -> failure.reason() == NotConfirmedException.Reason.TIMED_OUT);
    }

    @Test
    void refusalsNameTheirReasons() {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> client.pay(Wallet.generate(), bob, 5))
                .matches(problem -> problem.is(Fault.BALANCE_TOO_LOW));
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> client.withFeeMax(0).pay(alice, bob, 5))
                .matches(refusal -> refusal.reason() == RefusedException.Reason.FEE_TOO_HIGH);
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> client.pay(alice, bob + "q", 5))
                .withMessageContaining("checksum");
    }

    /** Passes all requests on to the peer, and loses the answers to the first submissions. */
    private static final class LossyProxy implements AutoCloseable {
        private final List<String> submitted = new CopyOnWriteArrayList<>();
        private final HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final HttpServer server;
        private final int lost;

        LossyProxy(int lost) throws IOException {
            this.lost = lost;
            server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
            server.createContext("/", this::forward);
            server.start();
        }

        KindlingClient client() throws IOException {
            String token = Files.readString(network.peer(0).directory().resolve(PeerDirectory.TOKEN_FILE));
            return KindlingClient.connect(
                    "http://127.0.0.1:" + server.getAddress().getPort(), token);
        }

        private void forward(HttpExchange exchange) throws IOException {
            try (exchange) {
                HttpRequest.Builder request = HttpRequest.newBuilder(
                                URI.create(network.peer(0).apiUrl() + exchange.getRequestURI()))
                        .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"));
                boolean isSubmission = exchange.getRequestMethod().equals("POST");
                if (isSubmission) {
                    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                    submitted.add(body);
                    request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
                }
                HttpResponse<byte[]> answer = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
                        .join();
                if (!isSubmission || submitted.size() > lost) {
                    exchange.sendResponseHeaders(answer.statusCode(), answer.body().length);
                    exchange.getResponseBody().write(answer.body());
                }
            }
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
