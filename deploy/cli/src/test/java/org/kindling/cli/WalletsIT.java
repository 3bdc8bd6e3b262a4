package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.ApiRoute;
import org.kindling.api.PeerRoutes;
import org.kindling.api.SessionRoutes;
import org.kindling.api.ledger.SubmitAllRequest;
import org.kindling.api.ledger.SubmitRequest;
import org.kindling.api.ledger.SubmitResult;
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.api.wallet.SessionRequest;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerClient;
import org.kindling.client.TransactionSigner;
import org.kindling.client.http.ProblemException;
import org.kindling.client.light.FinalWatch;
import org.kindling.client.light.VerifiedClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.FileHash;
import org.kindling.localnet.process.RunningPeer;
import org.kindling.peer.boundary.PeerView;
import org.kindling.protocol.Fault;
import org.kindling.protocol.MalformedException;
import org.kindling.protocol.crypto.Hash;
import org.kindling.protocol.crypto.KeyPair;
import org.kindling.protocol.crypto.Signature;
import org.kindling.protocol.identity.Endpoint;
import org.kindling.protocol.identity.WalletUrl;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.NetworkSpec;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.proof.ProofCodec;
import org.kindling.protocol.proof.SignIn;
import org.kindling.protocol.proof.WalletLink;
import org.kindling.tracker.Patience;

/** Members without a peer, through commands and the Java client. */
final class WalletsIT {
    private static final String RULES = "--profile private --unit EUR --decimals 2 --idle 1h";

    @TempDir
    private Path directory;

    @Test
    void aWalletJoinsIsPaidByNameAndFollowsItsPaymentsAtAnotherPeer() throws Exception {
        try (TestNetwork club = club()) {
            club.me().serveWallets();
            club.join("second").serveWallets();
            Patience.until(
                    "the second peer knows both URLs",
                    () -> link(club, "second").peers().size() == 2);
            Wallet anna = Wallet.generate();
            VerifiedClient client = VerifiedClient.connect(invitation(club, "second", "Anna"), anna);
            awaitFinal(client, client.join());

            club.play("me$ wallet send ~/club/founder.wallet --to anna=25.50 --wait final");
            club.peer("second").stop();
            club.play("me$ wallet send ~/club/founder.wallet --to Anna=1 --wait final");

            assertThat(client.account(anna.address()).balance().units()).isEqualTo(2_650);
            assertThatThrownBy(() -> client.send(Payload.Transfer.to(anna.address(), Amount.of(9_999))))
                    .as("a refusal, which a public peer cannot prove")
                    .isInstanceOf(OutcomeUnknownException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            ProblemException.class,
                            refused -> assertThat(refused.code()).isEqualTo("balance-too-low"));
            List<VerifiedClient.Final> all = payments(client, anna, Cursor.endOf(0), 2);
            assertThat(payments(client, anna, all.get(0).cursor(), 1)).containsExactly(all.get(1));
            String after = all.get(0).cursor().toString();
            assertThat(club.me()
                            .run("watch Anna --kind payment --after %s --count 1", after)
                            .ok()
                            .out())
                    .startsWith(all.get(1).cursor() + " ")
                    .contains("1.00 EUR to ", "(Anna)");
            // No further transaction comes, so no failed write tells the command that its reader has gone.
            List<String> piped = List.of("bash", "-o", "pipefail", "-c", "\"$@\" | head -1", "bash");
            try (Kindling watch =
                    Kindling.start(piped, directory, "watch", "--after", after, "--data", club.path("me"))) {
                Kindling.Said said = watch.end();
                assertThat(said.exitCode()).as(said.err()).isZero();
                assertThat(said.out()).startsWith(all.get(1).cursor() + " ");
            }
            assertThat(club.me().run("wallet balance Anna").text()).isEqualTo("26.50 EUR");

            club.play("""
                    me$ wallet send ~/club/founder.wallet --to Anna=1,000 --wait final
                    exit: 2
                    err: ambiguous
                    admin@me$ member rename Anna =1+1 --wait final
                    me$ wallet history ~/club/founder.wallet --csv
                    out: ,25.50,
                    out: '=1+1
                    me$ wallet send ~/club/founder.wallet --to Anna=1 --wait final
                    exit: 2
                    admin@me$ member revoke =1+1 --wait final
                    """);
            Patience.until("the removed member is refused", () -> isRefused(client, anna));
        }
    }

    @Test
    void anOutsiderVerifiesANotarisationAfterTheValidatorsHaveChanged() throws Exception {
        Path minutes = Files.writeString(directory.resolve("minutes.pdf"), "minutes of the meeting");
        String hash = FileHash.sha256(minutes).hex();
        try (TestNetwork club = club()) {
            String id = club.me()
                    .run("wallet send ~/club/founder.wallet --notarize ~/minutes.pdf --wait final")
                    .text();
            TestPeer second = club.join("second", "validator");
            second.await(
                    "it votes",
                    status -> status.at("/membership/countsAsValidator").asBoolean());
            club.play("""
                    admin@me$ member rename ~/club/founder.wallet Treasurer --wait final
                    admin@me$ member revoke ~/club/validator-1.wallet --wait final
                    """);
            second.await("the network rests", status -> status.at("/rules").has("restsUntil"));
            second.stop();
            second.start();

            club.play("""
                    second$ tx ~/minutes.pdf
                    out: %1$s
                    out: (Treasurer)
                    second$ tx %2$s
                    out: %1$s
                    second$ wallet history Treasurer --csv
                    out: %2$s
                    second$ prove ~/minutes.pdf --with-name --proof ~/minutes.proof
                    """.formatted(id, hash));
            String fingerprint = second.status().at("/network/fingerprint").asText();
            second.stop();
            club.me().stop();

            assertThat(ProofCodec.decode(Files.readAllBytes(directory.resolve("minutes.proof")))
                            .steps())
                    .isNotEmpty();
            Files.writeString(directory.resolve("other.pdf"), "other minutes");
            club.play("""
                    $ verify ~/minutes.proof ~/minutes.pdf --fingerprint %1$s
                    out: verified final
                    out: Treasurer
                    out: %2$s
                    $ verify ~/minutes.proof --fingerprint %3$s
                    exit: 5
                    $ verify ~/minutes.proof ~/other.pdf --fingerprint %1$s
                    exit: 5
                    """.formatted(fingerprint, hash, "0".repeat(64)));
        }
    }

    @Test
    void readingFollowsThePresentKeysAlsoInOpenSessionsAndStreams() throws Exception {
        try (TestNetwork club = club()) {
            club.me().serveWallets();
            Wallet old = Wallet.create(directory.resolve("old.wallet"));
            Wallet next = Wallet.create(directory.resolve("next.wallet"));
            Wallet bob = Wallet.create(directory.resolve("bob.wallet"));
            VerifiedClient copied = VerifiedClient.connect(invitation(club, "me", "Anna"), old);
            copied.join();
            awaitFinal(
                    copied,
                    VerifiedClient.connect(invitation(club, "me", "Bob"), bob).join());
            CompletableFuture<Boolean> isStreaming = new CompletableFuture<>();
            FinalWatch all = new FinalWatch(List.of(), Set.of(), Optional.of(Cursor.endOf(0)));
            Future<?> stream = CompletableFuture.runAsync(() -> assertStatus(
                    403,
                    () -> copied.watch(all, event -> {
                        isStreaming.complete(true);
                        return true;
                    })));
            Patience.until("the stream is open", isStreaming::isDone);

            club.me()
                    .run(
                            "wallet set-keys ~/old.wallet --signer ~/next.wallet --signer ~/bob.wallet --needed 1 --wait final")
                    .ok();
            Patience.until("the replaced key is refused", () -> isRefused(copied, old));
            VerifiedClient cosigner = VerifiedClient.connect(link(club, "me"), bob, old.publicKey());
            club.me().admin("member revoke Bob --wait final").ok();

            Patience.until("the removed co-signer is refused", () -> isRefused(cosigner, old));
            Patience.until("the stream ends", stream::isDone);
            stream.get();
            assertThat(isRefused(VerifiedClient.connect(link(club, "me"), next, old.publicKey()), old))
                    .isFalse();
        }
    }

    @Test
    @Tag("processes")
    void proofsAndLinksFollowAnExclusionByAnInvitedAdministrator() throws Exception {
        try (TestNetwork club = club()) {
            club.me().serveWallets();
            Wallet eve = Wallet.create(directory.resolve("eve.wallet"));
            VerifiedClient.connect(
                            WalletLink.parse(club.me()
                                    .admin("invite create --phone --role admin --name Eve")
                                    .ok()
                                    .out()),
                            eve)
                    .join();
            club.join("second", "validator").serveWallets();
            club.peer("second")
                    .await(
                            "it votes",
                            status -> status.at("/validator/share").asDouble() > 0
                                    && status.at("/finality/votedLately").asDouble() == 1);
            String id = club.me()
                    .run("wallet send ~/club/founder.wallet --to Eve=1 --wait final")
                    .text();
            WalletLink link = link(club, "second");
            club.me().stop();
            club.play("second$ wallet send ~/club/founder.wallet --to Eve=1");
            club.peer("second").awaitStall();

            club.play("""
                    second$ network recover --exclude %s --admin-key ~/eve.wallet --wait final
                    second$ prove %s --proof ~/paid.proof
                    $ verify ~/paid.proof --fingerprint %s
                    """.formatted(
                            club.key(club.validator(1)), id, link.fingerprint().hex()));

            assertThat(VerifiedClient.connect(link, eve)
                            .account(eve.address())
                            .balance()
                            .units())
                    .isEqualTo(200);
        }
    }

    @Test
    void theClockOfAWalletLetsAValidatorContinueAfterMonths() throws Exception {
        try (TestNetwork club = TestNetwork.found(directory, "club", "--slot 500ms " + RULES)) {
            Instant then = Instant.now().minus(Duration.ofDays(200));
            NetworkSpec spec = foundedAt(then, club.spec());
            KeyPair validator = club.keyPair(club.validator(1));
            Wallet founder = Wallet.open(directory.resolve("club/founder.wallet"));
            club.me().start(club.me().options().of(spec));
            club.me().stop();
            try (Backdating past = new Backdating(then)) {
                past.join(directory.resolve("me"), Endpoint.parse("127.0.0.1:4711"), validator);
                past.run(Duration.ofMinutes(1));
            }
            RunningPeer peer = club.me()
                    .start(club.me().options().validating(validator).takingOver())
                    .inJvm();
            WalletUrl url = club.me().serveWallets();
            Patience.until("the validator waits", () -> awaitsTime(peer));
            WalletLink link = link(club, "me");
            PeerClient stranger = PeerClient.of(url.text());
            String token = signIn(stranger, link, url, founder.key());
            PeerClient member = PeerClient.of(url.text(), token);

            assertStatus(401, () -> stranger.proof(PeerRoutes.PROOF.at()));
            member.call(PeerRoutes.PROOF.at().with("time", then.toEpochMilli()));

            assertThat(awaitsTime(peer))
                    .as("after a stranger and a clock that disagrees")
                    .isTrue();
            member.call(PeerRoutes.PROOF.at().with("time", System.currentTimeMillis()));
            assertThat(awaitsTime(peer)).as("after a wallet on its own machine").isTrue();
            askFromAnotherMachine(url.text() + "/v1/proof?time=" + System.currentTimeMillis(), token);
            Patience.until("the validator goes on", () -> !awaitsTime(peer));
            assertThat(VerifiedClient.connect(link, founder)
                            .account(founder.address())
                            .balance()
                            .units())
                    .isPositive();
        }
    }

    /** As a reverse proxy on the peer's machine passes it on. */
    private static void askFromAnotherMachine(String url, String token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Bearer " + token)
                .header("X-Forwarded-For", "198.51.100.7")
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(200);
    }

    private static boolean awaitsTime(RunningPeer peer) {
        return peer.node().ask(PeerView::unconfirmedTimeMillis).await() > 0;
    }

    private static NetworkSpec foundedAt(Instant time, NetworkSpec spec) {
        return new NetworkSpec(
                spec.name(),
                time.toEpochMilli(),
                spec.addressPrefix(),
                spec.rulesId(),
                spec.rules(),
                spec.blockReward(),
                spec.feePerKibMin(),
                spec.allocations(),
                spec.voting(),
                spec.membership(),
                spec.firstRules(),
                spec.inheritance(),
                spec.unit());
    }

    @Test
    void aStrangerGetsThePageAndNothingOfAPrivateNetwork() throws Exception {
        try (TestNetwork club = club()) {
            WalletUrl url = club.me().serveWallets();
            WalletLink link = link(club, "me");
            PeerClient stranger = PeerClient.of(url.text());
            PeerClient withOperatorsToken =
                    PeerClient.of(url.text(), Files.readString(directory.resolve("me/api.token")));

            assertThat(stranger.call(PeerRoutes.PAGE.at()))
                    .contains("Kindling wallet")
                    .doesNotContain("club");
            for (ApiRoute<Void, ?> route : List.of(
                    PeerRoutes.NETWORK, PeerRoutes.PROOF, PeerRoutes.MEMBERS, PeerRoutes.WALLETS, PeerRoutes.STATUS)) {
                assertStatus(401, () -> stranger.call(route.at()));
                assertStatus(401, () -> withOperatorsToken.call(route.at()));
            }
            assertStatus(403, () -> VerifiedClient.connect(link, Wallet.generate()));
            KeyPair member = club.keyPair(club.founder());
            assertStatus(421, () -> signIn(stranger, link, new WalletUrl("https://relay.example"), member));

            PeerClient signedIn = PeerClient.of(url.text(), signIn(stranger, link, url, member));
            assertThat(signedIn.call(PeerRoutes.MEMBERS.at()).members())
                    .isNotEmpty()
                    .allMatch(listed -> listed.presence().isEmpty());
            for (ApiRoute<Void, ?> route : List.of(
                    PeerRoutes.STATUS,
                    PeerRoutes.PEERS,
                    PeerRoutes.BANS,
                    PeerRoutes.CAPSULE,
                    PeerRoutes.METRICS,
                    PeerRoutes.STOP_MINING)) {
                assertStatus(404, () -> signedIn.call(route.at()));
            }
            paysBeyondItsPoints(signedIn, member);
            assertStatus(429, () -> {
                for (int i = 0; i < 1_000; i++) {
                    signedIn.call(PeerRoutes.MEMBERS.at());
                }
            });
            assertThat(stranger.call(SessionRoutes.CHALLENGE.at()).challenge()).isNotEmpty();
        }
    }

    /** These would cost 400 points, and a refusal fails the call. */
    private static void paysBeyondItsPoints(PeerClient signedIn, KeyPair member) throws IOException {
        TransactionSigner next = TransactionSigner.next(signedIn, signedIn.network(), member, Duration.ofDays(1));
        Payload payment = Payload.Transfer.to(Wallet.generate().address(), Amount.of(1));
        List<SubmitRequest> all = new ArrayList<>();
        for (int i = 0; i < 500; i++, next = next.follower(next)) {
            all.add(SubmitRequest.of(next.sign(payment, Amount.ZERO)));
        }
        for (int from = 0; from < all.size(); from += 2) {
            assertThat(signedIn.call(PeerRoutes.SUBMIT_NEXT.at(), new SubmitAllRequest(all.subList(from, from + 2)))
                            .results())
                    .hasOnlyElementsOfType(SubmitResult.Accepted.class);
        }
        // Known ones cost points.
        assertStatus(429, () -> {
            for (int i = 0; i < 1_000; i++) {
                signedIn.call(PeerRoutes.SUBMIT_NEXT.at(), new SubmitAllRequest(all.subList(0, 400)));
            }
        });
    }

    private TestNetwork club() throws IOException {
        return Networks.withOneValidator(directory, RULES);
    }

    private static WalletLink link(TestNetwork club, String peer) throws MalformedException {
        return WalletLink.parse(club.peer(peer).run("wallet link").ok().out());
    }

    private static WalletLink invitation(TestNetwork club, String peer, String name) throws MalformedException {
        return WalletLink.parse(
                club.peer(peer).admin("invite create --phone --name %s", name).text());
    }

    private static void awaitFinal(VerifiedClient client, Hash id) throws IOException {
        Patience.until("it is proven final", () -> client.transaction(id).isPresent());
    }

    private static List<VerifiedClient.Final> payments(VerifiedClient client, Wallet wallet, Cursor after, int count)
            throws IOException {
        List<VerifiedClient.Final> all = new ArrayList<>();
        FinalWatch watch = new FinalWatch(
                List.of(wallet.address().text("kd")), Set.of(FinalEvent.Kind.PAYMENT), Optional.of(after));
        client.watch(watch, payment -> all.add(payment) && all.size() < count);
        return all;
    }

    private static boolean isRefused(VerifiedClient client, Wallet wallet) throws IOException {
        try {
            client.account(wallet.address());
            return false;
        } catch (ProblemException refused) {
            return refused.is(Fault.NOT_A_MEMBER);
        }
    }

    private static String signIn(PeerClient peer, WalletLink link, WalletUrl reached, KeyPair key) throws IOException {
        String challenge = peer.call(SessionRoutes.CHALLENGE.at()).challenge();
        Signature signature = key.sign(new SignIn(link.fingerprint(), reached, challenge, key.publicKey()).digest());
        return peer.call(
                        SessionRoutes.SIGN_IN.at(),
                        new SessionRequest(
                                reached.text(),
                                challenge,
                                key.publicKey(),
                                key.publicKey(),
                                signature.bytes().hex(),
                                Optional.empty()))
                .token();
    }

    private static void assertStatus(int status, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.status()).isEqualTo(status));
    }
}
