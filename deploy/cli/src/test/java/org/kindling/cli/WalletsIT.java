package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.kindling.cli.ClubFixture.succeed;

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
import org.kindling.api.wallet.Cursor;
import org.kindling.api.wallet.FinalEvent;
import org.kindling.api.wallet.SessionRequest;
import org.kindling.cli.support.NetworkFiles;
import org.kindling.client.OutcomeUnknownException;
import org.kindling.client.PeerClient;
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
    @TempDir
    private Path directory;

    @Test
    void aWalletJoinsIsPaidByNameAndFollowsItsPaymentsAtAnotherPeer() throws Exception {
        try (ClubFixture club = club()) {
            club.serveWallets(club.startValidator());
            club.serveWallets(club.join("second", "member"));
            Patience.until(
                    "the second peer knows both URLs",
                    () -> link(club, "second").peers().size() == 2);
            Wallet anna = Wallet.generate();
            VerifiedClient client = VerifiedClient.connect(invitation(club, "second", "Anna"), anna);
            awaitFinal(client, client.join());

            pay(club, "anna=25.50");
            club.stop("second");
            pay(club, "Anna=1");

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
            assertThat(succeed(
                                    "watch",
                                    "Anna",
                                    "--kind",
                                    "payment",
                                    "--after",
                                    all.get(0).cursor().toString(),
                                    "--count",
                                    "1",
                                    "--data",
                                    club.path("me"))
                            .out())
                    .startsWith(all.get(1).cursor() + " ")
                    .contains("1.00 EUR to ", "(Anna)");
            // No further transaction comes, so no failed write tells the command that its reader has gone.
            List<String> piped = List.of("bash", "-o", "pipefail", "-c", "\"$@\" | head -1", "bash");
            String after = all.get(0).cursor().toString();
            try (Kindling watch =
                    Kindling.start(piped, directory, "watch", "--after", after, "--data", club.path("me"))) {
                Kindling.Said said = watch.end();
                assertThat(said.exitCode()).as(said.err()).isZero();
                assertThat(said.out()).startsWith(all.get(1).cursor() + " ");
            }
            assertThat(succeed("wallet", "balance", "Anna", "--data", club.path("me"))
                            .out()
                            .strip())
                    .isEqualTo("26.50 EUR");
            assertThat(send(club, "--to", "Anna=1,000").err()).contains("ambiguous");

            club.decide("member", "rename", "Anna", "=1+1", "--wait", "final");
            assertThat(succeed(
                                    "wallet",
                                    "history",
                                    club.path("club/founder.wallet"),
                                    "--csv",
                                    "--data",
                                    club.path("me"))
                            .out())
                    .contains(",25.50,", "'=1+1");
            assertThat(send(club, "--to", "Anna=1").exitCode()).isEqualTo(2);

            club.decide("member", "revoke", "=1+1", "--wait", "final");
            Patience.until("the removed member is refused", () -> isRefused(client, anna));
        }
    }

    @Test
    void anOutsiderVerifiesANotarisationAfterTheValidatorsHaveChanged() throws Exception {
        Path minutes = Files.writeString(directory.resolve("minutes.pdf"), "minutes of the meeting");
        String proof = directory.resolve("minutes.proof").toString();
        String fingerprint;
        try (ClubFixture club = club()) {
            club.startValidator();
            String id = send(club, "--notarize", minutes.toString()).out().strip();
            club.join("second", "validator");
            club.until(
                    "second",
                    "it votes",
                    status -> status.at("/membership/countsAsValidator").asBoolean());
            club.decide("member", "rename", club.path("club/founder.wallet"), "Treasurer", "--wait", "final");
            club.decide("member", "revoke", club.path("club/validator-1.wallet"), "--wait", "final");
            club.until(
                    "second", "the network rests", status -> status.at("/rules").has("restsUntil"));
            club.stop("second");
            club.start(club.options("second"));
            String data = club.path("second");

            assertThat(succeed("tx", minutes.toString(), "--data", data).out()).contains(id, "(Treasurer)");
            assertThat(succeed("tx", FileHash.sha256(minutes).hex(), "--data", data)
                            .out())
                    .contains(id);
            assertThat(succeed("wallet", "history", "Treasurer", "--csv", "--data", data)
                            .out())
                    .contains(FileHash.sha256(minutes).hex());
            succeed("prove", minutes.toString(), "--with-name", "--proof", proof, "--data", data);
            fingerprint = club.status("second").at("/network/fingerprint").asText();
        }

        assertThat(ProofCodec.decode(Files.readAllBytes(Path.of(proof))).steps())
                .isNotEmpty();
        assertThat(succeed("verify", proof, minutes.toString(), "--fingerprint", fingerprint)
                        .out())
                .contains(
                        "verified final", "Treasurer", FileHash.sha256(minutes).hex());
        assertThat(CommandOutput.by("verify", proof, "--fingerprint", "0".repeat(64))
                        .exitCode())
                .isEqualTo(5);
        Files.writeString(minutes, "other minutes");
        assertThat(CommandOutput.by("verify", proof, minutes.toString(), "--fingerprint", fingerprint)
                        .exitCode())
                .isEqualTo(5);
    }

    @Test
    void readingFollowsThePresentKeysAlsoInOpenSessionsAndStreams() throws Exception {
        try (ClubFixture club = club()) {
            club.serveWallets(club.startValidator());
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

            succeed(
                    "wallet",
                    "set-keys",
                    club.path("old.wallet"),
                    "--signer",
                    club.path("next.wallet"),
                    "--signer",
                    club.path("bob.wallet"),
                    "--needed",
                    "1",
                    "--wait",
                    "final",
                    "--data",
                    club.path("me"));
            Patience.until("the replaced key is refused", () -> isRefused(copied, old));
            VerifiedClient cosigner = VerifiedClient.connect(link(club, "me"), bob, old.publicKey());
            club.decide("member", "revoke", "Bob", "--wait", "final");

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
        try (ClubFixture club = club()) {
            club.serveWallets(club.startValidator());
            Wallet eve = Wallet.create(directory.resolve("eve.wallet"));
            VerifiedClient.connect(
                            WalletLink.parse(
                                    club.decide("invite", "create", "--phone", "--role", "admin", "--name", "Eve")
                                            .out()),
                            eve)
                    .join();
            club.serveWallets(club.join("second", "validator"));
            club.until(
                    "second",
                    "it votes",
                    status -> status.at("/validator/share").asDouble() > 0
                            && status.at("/finality/votedLately").asDouble() == 1);
            String id = send(club, "--to", "Eve=1").out().strip();
            WalletLink link = link(club, "second");
            String lost = Wallet.open(directory.resolve("club/validator-1.wallet"))
                    .publicKey()
                    .hex();
            club.stop("me");
            succeed("wallet", "send", club.path("club/founder.wallet"), "--to", "Eve=1", "--data", club.path("second"));
            club.until(
                    "second",
                    "finality stalls",
                    status -> status.at("/finality/state").asText().equals("stalled"));

            succeed(
                    "network",
                    "recover",
                    "--exclude",
                    lost,
                    "--admin-key",
                    club.path("eve.wallet"),
                    "--wait",
                    "final",
                    "--data",
                    club.path("second"));

            succeed("prove", id, "--proof", club.path("paid.proof"), "--data", club.path("second"));
            succeed(
                    "verify",
                    club.path("paid.proof"),
                    "--fingerprint",
                    link.fingerprint().hex());
            assertThat(VerifiedClient.connect(link, eve)
                            .account(eve.address())
                            .balance()
                            .units())
                    .isEqualTo(200);
        }
    }

    @Test
    void theClockOfAWalletLetsAValidatorContinueAfterMonths() throws Exception {
        try (ClubFixture club = club()) {
            Instant then = Instant.now().minus(Duration.ofDays(200));
            NetworkSpec spec = foundedAt(then, NetworkFiles.read(directory.resolve("club")));
            KeyPair validator =
                    Wallet.open(directory.resolve("club/validator-1.wallet")).key();
            Wallet founder = Wallet.open(directory.resolve("club/founder.wallet"));
            club.start(club.options("me").of(spec));
            club.stop("me");
            try (Backdating past = new Backdating(then)) {
                past.join(directory.resolve("me"), Endpoint.parse("127.0.0.1:4711"), validator);
                past.run(Duration.ofMinutes(1));
            }
            RunningPeer peer =
                    club.start(club.options("me").validating(validator).takingOver());
            WalletUrl url = club.serveWallets(peer);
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
        try (ClubFixture club = club()) {
            WalletUrl url = club.serveWallets(club.startValidator());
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
            KeyPair member =
                    Wallet.open(directory.resolve("club/founder.wallet")).key();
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
            assertStatus(429, () -> {
                for (int i = 0; i < 1_000; i++) {
                    signedIn.call(PeerRoutes.MEMBERS.at());
                }
            });
            assertThat(stranger.call(SessionRoutes.CHALLENGE.at()).challenge()).isNotEmpty();
        }
    }

    private ClubFixture club() {
        return new ClubFixture(directory, "private", "--unit", "EUR", "--decimals", "2", "--idle", "1h");
    }

    private static WalletLink link(ClubFixture club, String peer) throws MalformedException {
        return WalletLink.parse(
                succeed("wallet", "link", "--data", club.path(peer)).out());
    }

    private static WalletLink invitation(ClubFixture club, String peer, String name) throws MalformedException {
        return WalletLink.parse(succeed(
                        "invite",
                        "create",
                        "--phone",
                        "--name",
                        name,
                        "--admin-key",
                        club.path("club/founder.wallet"),
                        "--data",
                        club.path(peer))
                .out());
    }

    private static CommandOutput send(ClubFixture club, String option, String value) {
        return CommandOutput.by(
                "wallet",
                "send",
                club.path("club/founder.wallet"),
                option,
                value,
                "--wait",
                "final",
                "--data",
                club.path("me"));
    }

    private static void pay(ClubFixture club, String payment) {
        CommandOutput output = send(club, "--to", payment);
        assertThat(output.exitCode()).as(output.err()).isZero();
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
