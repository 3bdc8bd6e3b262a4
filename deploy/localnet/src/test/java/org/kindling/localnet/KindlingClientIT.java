package org.kindling.localnet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.PeerRoutes;
import org.kindling.api.event.PeerEvent;
import org.kindling.api.json.Json;
import org.kindling.api.ledger.HistoryAnswer;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitAnswer;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.client.EventListener;
import org.kindling.client.HistoryPage;
import org.kindling.client.HistoryQuery;
import org.kindling.client.KindlingClient;
import org.kindling.client.NotConfirmedException;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerDirectory;
import org.kindling.client.Receipt;
import org.kindling.client.RefusedException;
import org.kindling.client.SignedPayload;
import org.kindling.client.SigningTerms;
import org.kindling.client.Subscription;
import org.kindling.client.TransactionSender;
import org.kindling.client.TransactionSigner;
import org.kindling.client.WaitTarget;
import org.kindling.client.http.ProblemException;
import org.kindling.client.http.UnreachableException;
import org.kindling.client.payment.IdReusedException;
import org.kindling.client.payment.Outcome;
import org.kindling.client.payment.Paid;
import org.kindling.client.wallet.Wallet;
import org.kindling.client.wallet.WalletFile;
import org.kindling.protocol.Bytes;
import org.kindling.protocol.Fault;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.ledger.AccountKeys;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PayloadV2;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Purpose;
import org.kindling.protocol.ledger.Signers;
import org.kindling.protocol.ledger.Transaction;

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
                .latestRules(true)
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
    void manyPaymentsOfOneWalletShareAFewRequests() throws Exception {
        try (LossyProxy proxy = new LossyProxy(0)) {
            KindlingClient counted = proxy.client();
            List<Future<Receipt>> receipts = new ArrayList<>();
            // Holding the wallet lets all calls queue up.
            alice.exclusively(() -> {
                for (int i = 0; i < 200; i++) {
                    receipts.add(counted.payAsync(alice, bob, 1, "Refund " + i));
                }
                return receipts;
            });
            client.awaitFinal(receipts.get(199).get().id());

            assertThat(client.balance(bob)).isEqualTo(200);
            assertThat(proxy.submitted).hasSizeLessThan(60);
        }
    }

    @Test
    void aRefusalAmongPaymentsLeavesNoGap() throws Exception {
        try (LossyProxy proxy = new LossyProxy(1)) {
            KindlingClient lossy = proxy.client();
            Wallet poor = Wallet.generate();
            client.awaitFinal(client.pay(alice, client.address(poor), 100).id());

            client.awaitFinal(lossy.pay(poor, bob, 1).id());
            List<Future<Receipt>> receipts = poor.exclusively(() -> List.of(
                    lossy.payAsync(poor, bob, 60), lossy.payAsync(poor, bob, 60), lossy.payAsync(poor, bob, 5)));

            client.awaitFinal(receipts.get(2).get().id());
            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(receipts.get(1)::get)
                    .matches(
                            e -> e.getCause() instanceof ProblemException problem && problem.is(Fault.BALANCE_TOO_LOW));
            assertThat(client.balance(bob)).isEqualTo(66);
        }
    }

    @Test
    void aRefusalWithALostAnswerLeavesOnlyItsOwnRequestInDoubt() throws Exception {
        Wallet poor = funded(1_000);
        try (LossyProxy proxy = new LossyProxy(1)) {
            KindlingClient lossy = proxy.client();
            List<Future<Receipt>> receipts = new ArrayList<>();
            poor.exclusively(() -> {
                for (int i = 0; i < 50; i++) {
                    receipts.add(lossy.payAsync(poor, bob, i == 1 ? 5_000 : 1));
                }
                return receipts;
            });
            Receipt last = receipts.get(49).get();

            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(receipts.get(1)::get)
                    .withCauseInstanceOf(ProblemException.class);
            for (Future<Receipt> receipt : receipts.subList(2, 50)) {
                try {
                    receipt.get();
                } catch (ExecutionException failure) {
                    last = repeatOrPay(((OutcomeUnknownException) failure.getCause()).transaction(), poor);
                }
            }
            client.awaitFinal(last.id());
            assertThat(client.balance(bob)).isEqualTo(49);
        }
    }

    private Receipt repeatOrPay(Transaction unknown, Wallet wallet) throws IOException {
        try {
            return client.repeat(unknown);
        } catch (ProblemException refused) {
            return client.pay(wallet, bob, 1);
        }
    }

    @Test
    void aRepetitionReplacesNoLaterPayment() throws Exception {
        Wallet wallet = funded(100);
        TransactionSigner brief =
                TransactionSigner.next(client.peer(), client.network(), wallet.key(), Duration.ofHours(1));
        Payload payload = new Payload.Notarisation(Hash.ZERO);
        Amount fee = Amount.of(brief.lowestFee(payload));
        // Behind a gap, the later one certainly still waits.
        Hash later = client.submit(brief.withNonce(1).sign(payload, fee)).id();
        Transaction dearer = brief.withNonce(1).sign(payload, fee.plus(fee));

        assertThatExceptionOfType(OutcomeUnknownException.class)
                .isThrownBy(() -> client.withRetryTimeout(Duration.ZERO).repeat(dearer));
        try (LossyProxy earlierRelease = new LossyProxy(0)) {
            earlierRelease.hidesEpoch = true;
            assertThatExceptionOfType(OutcomeUnknownException.class)
                    .isThrownBy(() -> earlierRelease
                            .client()
                            .withRetryTimeout(Duration.ZERO)
                            .repeat(dearer));
            assertThat(earlierRelease.submitted).isEmpty();
            assertThat(earlierRelease
                            .client()
                            .repeat(brief.withNonce(1).sign(payload, fee))
                            .id())
                    .isEqualTo(later);
        }
        client.repeat(brief.sign(payload, fee));
        assertThat(client.awaitFinal(later).id()).isEqualTo(later);
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> client.repeat(dearer))
                .matches(problem -> problem.is(Fault.NONCE_USED));
    }

    @Test
    void anExpiryAloneDoesNotProveThatAPaymentWasNotMade() throws Exception {
        Wallet wallet = funded(100);
        TransactionSigner brief =
                TransactionSigner.next(client.peer(), client.network(), wallet.key(), Duration.ofMillis(1));
        Payload payload = new Payload.Notarisation(Hash.ZERO);
        Transaction expired = brief.sign(payload, Amount.of(brief.lowestFee(payload)));
        funded(1);
        funded(1);

        assertThatExceptionOfType(OutcomeUnknownException.class)
                .isThrownBy(() -> client.repeat(expired))
                .matches(e -> e.getCause() instanceof ProblemException why && why.is(Fault.TRANSACTION_EXPIRED));
        client.awaitFinal(client.pay(wallet, bob, 1).id());
        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> client.repeat(expired));
    }

    @Test
    void ofTwoRequestsForOneNonceAtOnceOnlyOneIsAcknowledged() throws Exception {
        Wallet wallet = funded(10_000);
        Payload payload = new Payload.Notarisation(Hash.ZERO);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < 30; round++) {
                TransactionSigner next =
                        TransactionSigner.next(client.peer(), client.network(), wallet.key(), Duration.ofHours(1));
                List<Callable<SubmitResult>> rivals = new ArrayList<>();
                for (int times = 1; times <= 2; times++) {
                    SubmitAllRequest request = new SubmitAllRequest(
                            List.of(SubmitRequest.of(next.sign(payload, Amount.of(times * next.lowestFee(payload))))));
                    rivals.add(() -> client.peer()
                            .call(PeerRoutes.SUBMIT_NEXT.at(), request)
                            .results()
                            .get(0));
                }
                List<Future<SubmitResult>> results = threads.invokeAll(rivals);

                assertThat(List.of(results.get(0).get(), results.get(1).get()))
                        .hasAtLeastOneElementOfType(SubmitResult.Accepted.class)
                        .hasAtLeastOneElementOfType(SubmitResult.Refused.class);
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void twoProgramsThatTakeTurnsWithAWalletMakeAllTheirEqualPayments() throws Exception {
        KindlingClient other = network.peer(0).client();
        Receipt last = client.pay(alice, bob, 1);
        for (int i = 0; i < 10; i++) {
            other.pay(alice, bob, 1);
            last = client.pay(alice, bob, 1);
        }

        client.awaitFinal(last.id());
        assertThat(client.balance(bob)).isEqualTo(21);
    }

    @Test
    void paymentsKeepTheirOrderAfterAnotherProgramHasUsedTheWallet() throws Exception {
        Wallet shared = funded(100);
        client.pay(shared, bob, 1);
        network.peer(0).client().pay(shared, bob, 1);

        List<Future<Receipt>> receipts =
                shared.exclusively(() -> List.of(client.payAsync(shared, bob, 60), client.payAsync(shared, bob, 50)));

        client.awaitFinal(receipts.get(0).get().id());
        assertThatExceptionOfType(ExecutionException.class).isThrownBy(receipts.get(1)::get);
        assertThat(client.balance(bob)).isEqualTo(62);
    }

    @Test
    void aLoneCallTakesThreeRequestsAtFirstAndThenOne() throws Exception {
        try (LossyProxy proxy = new LossyProxy(0)) {
            KindlingClient counted = proxy.client();
            proxy.requests.set(0);
            List<Integer> requests = new ArrayList<>();

            for (int i = 0; i < 5; i++) {
                counted.pay(alice, bob, 1);
                requests.add(proxy.requests.getAndSet(0));
            }

            assertThat(requests).startsWith(3).containsOnly(3, 1);
        }
    }

    @Test
    void aChangeOfKeysIsNoticed() throws Exception {
        Wallet first = funded(100);
        Wallet second = Wallet.generate();
        Signers both = new Signers(
                1, Stream.of(first.publicKey(), second.publicKey()).sorted().toList());

        client.awaitFinal(client.send(first, new PayloadV2.SetKeys(new AccountKeys(both, 0)))
                .id());
        client.pay(first, bob, 1);
        Wallet successor = second.signingFor(first.address());
        Payload alone = new PayloadV2.SetKeys(new AccountKeys(Signers.of(second.publicKey()), 0));
        client.awaitFinal(client.send(successor, alone).id());

        assertThatExceptionOfType(ProblemException.class).isThrownBy(() -> client.pay(first, bob, 10));
        client.awaitFinal(client.pay(successor, bob, 2).id());
        assertThat(client.balance(bob)).isEqualTo(3);
    }

    @Test
    void eachCallHasItsOwnFeeAndLimit() throws Exception {
        Payload large = new Payload.Inscription(Bytes.of(new byte[1_000]));
        long fee = client.network().feePerKibMin();
        KindlingClient thrifty = client.withFeeMax(fee);
        thrifty.pay(alice, bob, 1);

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> thrifty.send(alice, large))
                .matches(refusal -> refusal.reason() == RefusedException.Reason.FEE_TOO_HIGH);
        thrifty.pay(alice, bob, 1);
        client.awaitFinal(client.send(alice, large).id());
        assertThat(client.balance(bob)).isEqualTo(2);
    }

    @Test
    void anExpiryIsNotKeptForAnotherValidity() throws Exception {
        try (LossyProxy proxy = new LossyProxy(0)) {
            KindlingClient counted = proxy.client();
            counted.withValidity(Duration.ofHours(1)).pay(alice, bob, 1);
            proxy.requests.set(0);

            counted.pay(alice, bob, 1);

            assertThat(proxy.requests).hasValue(3);
        }
    }

    @Test
    void anOldExpiryIsNotUsedAgain() throws Exception {
        try (LossyProxy proxy = new LossyProxy(0)) {
            Duration validity = Duration.ofSeconds(20);
            KindlingClient brief = proxy.client().withValidity(validity);
            brief.pay(alice, bob, 1);
            // A client keeps an expiry for a hundredth of the validity.
            for (long paid = System.nanoTime(); System.nanoTime() - paid <= validity.toNanos() / 100; ) {
                funded(1);
            }
            proxy.requests.set(0);

            brief.pay(alice, bob, 1);

            assertThat(proxy.requests).hasValue(3);
        }
    }

    @Test
    void underTheFirstRulesAReferenceIsASecondTransaction(@TempDir Path directory) throws Exception {
        try (LocalNetwork early = LocalNetwork.builder(directory)
                .peers(1)
                .tracker(false)
                .slot(Duration.ofMillis(200))
                .start()) {
            KindlingClient first = early.peer(0).client();
            Wallet payer = early.wallet(0);
            String payee = first.address(Wallet.generate());
            List<Future<Receipt>> receipts = payer.exclusively(() -> List.of(
                    first.payAsync(payer, payee, 5),
                    first.payAsync(payer, payee, 5),
                    first.payAsync(payer, payee, 5, "Dues"),
                    first.payAsync(payer, payee, 5)));
            Receipt last = first.pay(payer, payee, 5, "Dues");

            first.awaitFinal(last.reference().orElseThrow().id());
            Receipt third = receipts.get(2).get();
            assertThat(third.reference().orElseThrow().id()).isNotEqualTo(third.id());
            assertThat(first.balance(payee)).isEqualTo(25);
            assertThat(first.history(payee, HistoryQuery.ALL).lines())
                    .filteredOn(line -> line.reference().equals(Optional.of("Dues")))
                    .hasSize(2);
        }
    }

    @Test
    void anInterruptionWhileThePeerIsAwayNamesThePeer(@TempDir Path directory) throws Exception {
        Wallet inAFile = Wallet.create(directory.resolve("own.wallet"));
        try (LossyProxy proxy = new LossyProxy(0)) {
            KindlingClient cut = proxy.client();
            FutureTask<Receipt> payment = new FutureTask<>(() -> cut.pay(inAFile, bob, 1));
            Thread payer = new Thread(payment);
            proxy.interrupted = Optional.of(payer);
            payer.start();

            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(payment::get)
                    .withCauseInstanceOf(UnreachableException.class);
        }
    }

    private Wallet funded(long units) throws IOException {
        Wallet wallet = Wallet.generate();
        client.awaitFinal(client.pay(alice, client.address(wallet), units).id());
        return wallet;
    }

    @Test
    void aRefusedPaymentStaysRefusedIfItsRequestComesAgainEvenAfterARestart() throws Exception {
        Wallet poor = Wallet.generate();
        SubmitAllRequest refused;
        try (LossyProxy proxy = new LossyProxy(1)) {
            assertThat(Outcome.of(catchThrowable(() -> proxy.client().pay(poor, bob, 5))))
                    .isEqualTo(Outcome.NOT_MADE);
            refused = Json.read(proxy.submitted.get(0), SubmitAllRequest.class);
        }
        client.awaitFinal(client.pay(alice, client.address(poor), 100).id());

        assertThat(codeOf(refused)).isEqualTo("balance-too-low");
        network.peer(0).stop();
        network.peer(0).restart();
        assertThat(codeOf(refused)).isEqualTo("other-epoch");
    }

    private String codeOf(SubmitAllRequest request) throws IOException {
        SubmitResult result = client.peer()
                .call(PeerRoutes.SUBMIT_NEXT.at(), request)
                .results()
                .get(0);
        return ((SubmitResult.Refused) result).problem().code();
    }

    @Test
    void theSameBytesOfTwoProgramsCountForOneOfThem() throws Exception {
        SigningTerms terms = SigningTerms.STANDARD;
        SignedPayload signed = terms.sign(
                terms.next(client.peer(), client.network(), alice),
                new Payload.Notarisation(Hash.ZERO),
                Optional.empty());
        TransactionSender sender = new TransactionSender(client.peer(), Duration.ofSeconds(30));

        sender.sendNew(signed);

        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> sender.sendNew(signed))
                .matches(TransactionSender::isOutOfTurn);
    }

    @Test
    void aWrongTokenIsFoundBeforeAnythingIsSent() {
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> KindlingClient.connect(network.peer(0).apiUrl(), "wrong")
                        .pay(alice, bob, 1))
                .matches(problem -> problem.code().equals("token"));
    }

    @Test
    void aReplacedPaymentIsDroppedOnlyOnceItsRivalIsFinal() throws Exception {
        Wallet wallet = funded(100);
        TransactionSigner behindAGap = SigningTerms.STANDARD
                .next(client.peer(), client.network(), wallet)
                .withNonce(1);
        Payload payload = new Payload.Notarisation(Hash.ZERO);
        Transaction first = behindAGap.sign(payload, Amount.of(10));
        Transaction rival = behindAGap.sign(payload, Amount.of(20));
        client.submit(first);
        client.submit(rival);

        assertThat(Outcome.of(catchThrowable(() -> client.await(first.id(), new WaitTarget.Final(), Duration.ZERO))))
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(client.outcome(first)).isEqualTo(Outcome.UNKNOWN);

        client.pay(wallet, bob, 1);
        assertThat(Outcome.of(catchThrowable(() -> client.awaitFinal(first.id()))))
                .isEqualTo(Outcome.NOT_MADE);
        assertThat(List.of(client.outcome(first), client.outcome(rival)))
                .containsExactly(Outcome.NOT_MADE, Outcome.MADE);
    }

    @Test
    void anIdCountsOnceAlsoWhenTheFundsAreGone() throws Exception {
        Wallet wallet = funded(100);
        assertThatExceptionOfType(ProblemException.class)
                .isThrownBy(() -> client.payOnce(wallet, "refund-17", bob, 900));

        Paid first = client.payOnce(wallet, "refund-17", bob, 90, "Refund");
        Paid again = network.peer(0).client().payOnce(wallet, "refund-17", bob, 90, "Refund");

        assertThat(first.isRepetition()).isFalse();
        assertThat(again).isEqualTo(new Paid("refund-17", first.transaction(), true));
        assertThatExceptionOfType(IdReusedException.class)
                .isThrownBy(() -> client.payOnce(wallet, "refund-17", bob, 1, "Refund"))
                .matches(reused -> first.transaction().equals(Optional.of(reused.first())));
        assertThat(client.balance(bob)).isEqualTo(90);
    }

    @Test
    void idsShareRequests() throws Exception {
        try (LossyProxy proxy = new LossyProxy(1)) {
            KindlingClient counted = proxy.client();
            List<CompletableFuture<Paid>> all = alice.exclusively(() -> IntStream.range(0, 201)
                    .mapToObj(i -> counted.payOnceAsync(alice, bob + i % 200, bob, 1))
                    .toList());

            assertThat(all.stream().map(paid -> paid.join().transaction()).distinct())
                    .hasSize(200);
            assertThat(client.balance(bob)).isEqualTo(200);
            assertThat(proxy.submitted).hasSizeLessThan(60);
        }
    }

    @Test
    void anIdBehindAMissingNonceIsReleased() throws Exception {
        Wallet wallet = funded(100);
        Payload.Booking booking = Payload.Booking.to(alice.address(), Amount.of(5), Purpose.NONE);
        SigningTerms terms = SigningTerms.STANDARD;
        Hash stuck = client.submit(terms.sign(
                        terms.next(client.peer(), client.network(), wallet).withNonce(2),
                        booking.onlyOnce(new PaymentId("a").mark())))
                .id();

        assertThat(client.sendOnce(wallet, "a", booking).transaction()).contains(stuck);
    }

    @Test
    void aCancelledCallIsNotMade() throws Exception {
        Future<Receipt> kept = alice.exclusively(() -> {
            assertThat(client.payAsync(alice, bob, 5).cancel(true)).isTrue();
            return client.payAsync(alice, bob, 2);
        });

        client.awaitFinal(kept.get().id());
        assertThat(client.balance(bob)).isEqualTo(2);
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
            assertThat(client.repeat(unknown.transaction()).transaction().level())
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
        private volatile boolean hidesEpoch;
        private final AtomicInteger requests = new AtomicInteger();
        /** If present, each request interrupts this thread and gets no answer. */
        private volatile Optional<Thread> interrupted = Optional.empty();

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
                requests.incrementAndGet();
                if (interrupted.isPresent()) {
                    interrupted.get().interrupt();
                    return;
                }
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
                    byte[] passed = hidesEpoch
                            ? new String(answer.body(), UTF_8)
                                    .replace("\"epoch\"", "\"hidden\"")
                                    .getBytes(UTF_8)
                            : answer.body();
                    exchange.sendResponseHeaders(answer.statusCode(), passed.length);
                    exchange.getResponseBody().write(passed);
                }
            }
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
