package org.kindling.cli.transaction.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kindling.cli.CommandOutput;
import org.kindling.cli.InJvm;
import org.kindling.cli.Kindling;
import org.kindling.cli.TestNetwork;
import org.kindling.cli.TestPeer;
import org.kindling.cli.books.Clubs;
import org.kindling.cli.transaction.journal.BreakingGateway.Fate;
import org.kindling.client.KindlingClient;
import org.kindling.client.PeerClient;
import org.kindling.client.Receipt;
import org.kindling.client.SigningTerms;
import org.kindling.client.payment.Paid;
import org.kindling.client.wallet.Wallet;
import org.kindling.files.PrivateFiles;
import org.kindling.protocol.ledger.Amount;
import org.kindling.protocol.ledger.Payload;
import org.kindling.protocol.ledger.PaymentId;
import org.kindling.protocol.ledger.Transaction;
import org.kindling.tracker.Patience;

/** What a payment that is typed again does, whatever has become of the first one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class ContinuationIT {
    private static final String PAY = "wallet send ~/anna.wallet --to Ben=0.01";

    private TestNetwork club;
    private BreakingGateway gateway;
    private long before;

    @BeforeAll
    void found(@TempDir Path directory) throws IOException {
        club = Clubs.found(directory, "");
        Clubs.admit(club);
        club.play("me$ treasury deposit ~/club/founder.wallet --to Anna=100 --wait available:1");
        gateway = new BreakingGateway(club);
    }

    @AfterAll
    void close() {
        gateway.close();
        club.close();
    }

    @BeforeEach
    void count() throws IOException {
        before = balance();
    }

    private long balance() throws IOException {
        return club.me().run("wallet balance Ben --json").json().path("balance").asLong();
    }

    private void assertPaid(int times) throws IOException {
        club.play("me$ wallet send ~/anna.wallet --to treasury=0.01 --wait available:1");
        assertThat(balance() - before).as("payments").isEqualTo(times);
        assertThat(journals()).isEmpty();
    }

    private List<Path> journals() throws IOException {
        try (Stream<Path> files = Files.list(club.directory())) {
            return files.filter(file -> file.toString().endsWith(".unfinished")).toList();
        }
    }

    private String interrupted(Fate fate, String options) throws IOException {
        JsonNode failure = gateway.with(fate).run(PAY + options).failure();
        assertThat(failure.path("outcome").asText()).isEqualTo("unknown");
        return failure.at("/transactions/0").asText();
    }

    private String pay(String options) {
        return club.me().run(PAY + options).text();
    }

    private String refusal(String options) throws IOException {
        return club.me().run(PAY + options + " --json").failure().path("reason").asText();
    }

    @Test
    void aTimeOutIsContinuedAnotherIsASecondAndASuccessIsPaidAgain() throws IOException {
        String first = interrupted(Fate.PASSES, " --wait available:9999 --timeout 0");
        assertThat(PrivateFiles.isOpenToOthers(journals().get(0))).isFalse();
        String second = interrupted(Fate.ANSWER_LOST, " --another");

        assertThat(pay(" --another")).isEqualTo(second).isNotEqualTo(first);
        assertThat(club.me().run(PAY.replace("~/", "~/me/../")).text()).isEqualTo(first);
        assertThat(pay("")).isNotIn(first, second);
        assertPaid(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--notarize", "--inscribe"})
    @Tag("processes")
    void aPipeIsKnownByItsContent(String option) throws Exception {
        Kindling.Said lost =
                piped("minutes", option, gateway.with(Fate.ANSWER_LOST).options());
        String first = gateway.forwarded().iterator().next().hex();
        assertThat(lost.err()).contains("the same command continues this one");

        assertThat(piped("agenda", option, " --data me").out().strip())
                .hasSize(64)
                .isNotEqualTo(first);
        assertThat(piped("minutes", option, " --data me").out().strip()).isEqualTo(first);
        assertPaid(0);
    }

    private Kindling.Said piped(String text, String option, String peer) throws Exception {
        String line = "wallet send anna.wallet " + option + " /dev/stdin" + peer.replace("~/", "");
        List<String> shell = List.of("bash", "-c", "echo " + text + " | \"$@\"", "bash");
        try (Kindling process = Kindling.start(shell, club.directory(), line.split(" ", -1))) {
            return process.end();
        }
    }

    @Test
    void onlyACommandWithoutAnEarlierRunIsNotMade() throws IOException {
        String first = interrupted(Fate.ANSWER_LOST, "");

        assertThat(club.run(PAY + gateway.options())
                        .failure()
                        .at("/transactions/0")
                        .asText())
                .isEqualTo(first);
        for (CommandOutput unsent : List.of(
                club.run(PAY + " --reference Other" + gateway.options()),
                club.me().run(PAY + " --to Cleo=999 --json"))) {
            assertThat(unsent.failure().path("outcome").asText()).isEqualTo("not-made");
        }
        assertThat(pay("")).isEqualTo(first);
        assertPaid(1);
    }

    @Test
    void interruptedDuesEndFirstAndAreStillReplaced() throws IOException {
        String dues =
                "dues set ~/club/founder.wallet %s --category boat --every month --first 2900-01-01 --last 2900-12-31";
        int payers = Clubs.requests(club, dues, "10").size();

        gateway.with(Fate.ANSWER_LOST).run(dues.replace("%s", "12 --replace")).failure();
        String said =
                club.me().run(dues + " --replace --wait available:1", "12").ok().err();

        assertThat(said.lines().filter(line -> line.contains(" asks "))).hasSize(payers);
        assertThat(said.lines().filter(line -> line.contains("this ends"))).hasSize(payers - 1);
    }

    @Test
    void aLostPaymentDoesNotReplaceTheOneThatTookItsNonce() throws IOException {
        String lost = interrupted(Fate.REQUEST_LOST, " --valid-for 1h");
        pay(" --reference Other");

        assertThat(pay("")).isNotEqualTo(lost);
        assertPaid(2);
    }

    @Test
    void anExpiredPaymentIsSignedAgainWithItsNonce() throws IOException {
        String expired = interrupted(Fate.REQUEST_LOST, " --valid-for 1ms");
        club.me().awaitNewFinalBlock();

        assertThat(pay("")).isNotEqualTo(expired);
        assertPaid(1);
    }

    @Test
    void anOldJournalNeedsADecision() throws IOException {
        for (String decision : List.of(" --continue", " --another")) {
            String first = interrupted(Fate.ANSWER_LOST, "");
            Files.setLastModifiedTime(
                    journals().get(0), FileTime.from(Instant.now().minus(Duration.ofDays(7))));

            assertThat(List.of(refusal(""), refusal(""))).containsOnly("unfinished-command");
            assertThat(pay(decision).equals(first)).as(decision).isEqualTo(decision.equals(" --continue"));
        }
        assertThat(refusal(" --continue")).isEqualTo("nothing-to-continue");
        assertPaid(3);
    }

    @Test
    @Tag("processes")
    void theSameWalletInAnotherFolderContinuesButAJournalFromABackupDoesNot() throws Exception {
        String here = PAY.replace("~/", "");
        String there = PAY.replace("~/", "moved/") + " --data me --json";
        InJvm.run(
                club.directory(),
                (here + gateway.with(Fate.ANSWER_LOST).options())
                        .replace("~/", "")
                        .split(" ", -1));
        assertThat(InJvm.run(club.directory(), there.split(" ", -1)).err()).contains("\"unknown\"");
        Files.copy(
                club.directory().resolve("anna.wallet"),
                Files.createDirectory(club.directory().resolve("moved")).resolve("anna.wallet"));

        Path journal = journals().get(0);
        byte[] backup = Files.readAllBytes(journal);

        assertThat(InJvm.run(club.directory(), there.split(" ", -1)).out()).contains("continues");
        assertPaid(1);

        Files.write(journal, backup);
        InJvm.run(club.directory(), (here + " --data me").split(" ", -1));
        Files.deleteIfExists(journal);
        assertPaid(2);
    }

    @Test
    @Tag("processes")
    void neitherACompletedRequestNorAnotherFileNorAForkPaysAgain(@TempDir Path directory) throws Exception {
        try (TestNetwork other = Clubs.found(directory, "");
                BreakingGateway broken = new BreakingGateway(other)) {
            Clubs.admit(other);
            other.play("""
                    me$ treasury deposit ~/club/founder.wallet --to Ben=10
                    me$ treasury signers ~/club/founder.wallet Anna Ben Cleo --needed 2 --wait final
                    me$ treasury expense ~/anna.wallet --to Cleo=50 --wait final
                    """);
            broken.with(Fate.REQUEST_LOST)
                    .run("treasury expense ~/ben.wallet --to Cleo=50")
                    .failure();
            other.play("""
                    me$ wallet send ~/ben.wallet --to Anna=1 --wait final
                    me$ treasury expense ~/cleo.wallet --to Cleo=50 --wait final
                    """);
            Patience.until(
                    "it is collected",
                    () -> other.me().run("wallet balance Cleo").out().contains("50.00"));
            other.play("""
                    me$ treasury expense ~/ben.wallet --to Cleo=50
                    err: is paid
                    me$ wallet send ~/anna.wallet --account treasury --to Anna=30 --save ~/rent
                    """);
            broken.with(Fate.REQUEST_LOST)
                    .run("wallet cosign ~/ben.wallet ~/rent")
                    .failure();
            Files.delete(directory.resolve("rent"));
            broken.with(Fate.ANSWER_LOST)
                    .run("wallet send ~/ben.wallet --to Cleo=2")
                    .failure();
            other.play("""
                    me$ wallet send ~/anna.wallet --account treasury --to Anna=3 --save ~/rent
                    me$ wallet cosign ~/ben.wallet ~/rent --wait final
                    me$ wallet balance Anna
                    out: 4.00 EUR
                    me$ wallet send ~/ben.wallet --to Anna=1 --id before
                    me$ network fork next --out ~/next
                    out: the balances of
                    """);
            other.me().stop();
            other.peer("fork").serve("--network ~/next --validator ~/next/validator-1.wallet");
            Patience.until(
                    "the fork has its inheritance",
                    () -> other.peer("fork")
                                    .read("/v1/network")
                                    .at("/forkOf/partsMissing")
                                    .asInt(1)
                            == 0);

            other.play("""
                    fork$ wallet send ~/ben.wallet --to Anna=1 --id before
                    err: was made before the fork
                    fork$ wallet send ~/ben.wallet --to Cleo=2
                    exit: 4
                    err: may have inherited
                    fork$ wallet send ~/ben.wallet --to Cleo=2 --another --wait final
                    fork$ wallet send ~/ben.wallet --to Cleo=2 --wait final
                    fork$ wallet balance Cleo
                    out: 56.00 EUR
                    """);
            assertThat(other.peer("fork").run("watch --after 99999").err()).contains("after=0");
            other.me().start(other.asFounder());
            assertThat(other.me().run("wallet send ~/ben.wallet --to Cleo=2").err())
                    .contains("this continues");
        }
    }

    @Test
    void anAmountMayBeWrittenInAnotherWay() throws IOException {
        String first = gateway.with(Fate.ANSWER_LOST)
                .run(PAY.replace("0.01", "1"))
                .failure()
                .at("/transactions/0")
                .asText();

        assertThat(club.me().run(PAY.replace("0.01", "10")).text()).isNotEqualTo(first);
        assertThat(club.me().run(PAY.replace("0.01", "1,00EUR")).text()).isEqualTo(first);
        assertPaid(1_100);
    }

    @Test
    void aSettlementWhoseAnswerIsLostIsUnknown() throws IOException {
        club.play("""
                me$ tab open ~/anna.wallet --with Cleo=1 --until %s
                me$ tab settle ~/cleo.wallet
                """, LocalDate.now(ZoneOffset.UTC).plusDays(9));
        club.play(
                "$ tab accept ~/cleo.wallet %s",
                club.run("tab pay ~/anna.wallet Cleo=0.50").text());

        CommandOutput lost = gateway.with(Fate.ANSWER_LOST).run("tab settle ~/cleo.wallet --without-key --timeout 0");

        assertThat(lost.err()).contains("\"unknown\"").doesNotContain("not-made");
        club.play("me$ tab settle ~/cleo.wallet");
    }

    @Test
    void whatWasSentAloneIsNotPassedOnToLaterSigners() throws IOException {
        String line = PAY.replace("anna", "dora");
        club.play("""
                $ wallet new ~/dora.wallet
                admin@me$ member promote ~/dora.wallet --role member --wait available:1
                me$ treasury deposit ~/club/founder.wallet --to ~/dora.wallet=1 --wait available:1
                """);
        JsonNode first = gateway.with(Fate.ANSWER_LOST).run(line).failure();

        club.play(
                "me$ wallet set-keys ~/dora.wallet --signer ~/dora.wallet --signer Ben --needed 2 --wait available:1");

        assertThat(club.me().run(line).text())
                .isEqualTo(first.at("/transactions/0").asText());
        assertThat(club.me().run(line).text()).startsWith("kindling-transaction:");
        assertPaid(1);
    }

    @Test
    void continuingBeginsNoNewPayment() throws IOException {
        interrupted(Fate.REQUEST_LOST, "");
        pay(" --reference Other --wait final");

        assertThat(refusal(" --continue")).isEqualTo("nothing-to-continue");
        assertPaid(1);
    }

    @Test
    void aDamagedJournalPaysNothingUnasked() throws IOException {
        interrupted(Fate.ANSWER_LOST, "");
        Files.writeString(journals().get(0), "");

        assertThat(List.of(refusal(""), refusal(""))).containsOnly("journal-damaged");
        pay(" --another");
        assertPaid(2);
    }

    @Test
    void aDecisionThatWasUndoneMeanwhileIsMadeAgain() {
        assertThat(gateway.with(Fate.ANSWER_LOST)
                        .run("credit set 50 Ben --admin-key ~/club/founder.wallet")
                        .exitCode())
                .isNotZero();

        club.play("""
                admin@me$ credit set 20 Ben
                admin@me$ credit set 50 Ben --wait available:1
                me$ credit list
                out: 50.00 EUR
                """);
    }

    @Test
    void anIdIsPaidOnceAndOnlyWithItsTerms() throws IOException {
        interrupted(Fate.ANSWER_LOST, " --id refund-17 --timeout 1");
        String first = pay(" --id refund-17");

        assertThat(pay(" --id refund-17 --json")).contains(first).containsPattern("isRepetition\\W+true");
        assertThat(refusal(" --id refund-17 --reference Other")).isEqualTo("id-reused");
        assertThat(refusal(" --id much --to Cleo=999")).isEqualTo("balance-too-low");
        assertThat(List.of(refusal(" --id 'a b'"), refusal(" --id a --nonce 1"), refusal(" --id a --another")))
                .containsOnly("usage");
        assertPaid(1);
    }

    @Test
    @Tag("processes")
    void theTreasuryBooksAnIdOnceAlsoWithSeveralSigners(@TempDir Path directory) throws IOException {
        try (TestNetwork other = Clubs.found(directory, "")) {
            Clubs.admit(other);
            other.play("""
                    admin@me$ credit set 20
                    admin@me$ network set --private-debts on --wait final
                    me$ treasury deposit ~/club/founder.wallet --to Anna=1 --to Ben=1 --id both
                    exit: 4
                    err: an --id of its own
                    me$ wallet send ~/cleo.wallet --to Ben=5 --wait final
                    me$ treasury write-off ~/club/founder.wallet Cleo --id debt
                    me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait final
                    me$ treasury write-off ~/anna.wallet Cleo --id debt
                    err: was made before
                    me$ treasury expense ~/anna.wallet --to Cleo=3 --id food
                    exit: 3
                    me$ treasury expense ~/ben.wallet --to Cleo=4 --id food --json
                    exit: 4
                    err: id-reused … not-made
                    me$ wallet send ~/ben.wallet --account treasury --kind expense --to Cleo=3 --id food
                    me$ treasury expense ~/anna.wallet --to Cleo=3 --id food
                    err: was made before
                    me$ treasury expense ~/anna.wallet --to Cleo=4 --id food
                    exit: 4
                    me$ wallet balance Cleo
                    out: 3.00 EUR
                    """);
        }
    }

    /** After its restart the peer has forgotten the attempt, so the client asks the ledger. */
    @Test
    void aCallThatIsCancelledBeforeItsAnswerIsNotSignedAgain(@TempDir Path directory) throws IOException {
        try (TestNetwork other = Clubs.found(directory, "");
                BreakingGateway broken = new BreakingGateway(other)) {
            Clubs.admit(other);
            other.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --wait final");
            String token = Files.readString(directory.resolve("me/api.token")).strip();
            KindlingClient client =
                    KindlingClient.connect(PeerClient.of(broken.url(), token)).withRetryTimeout(Duration.ofMinutes(2));
            Wallet anna = Wallet.open(directory.resolve("anna.wallet"));
            Payload payment = Payload.Transfer.to(
                    Wallet.open(directory.resolve("ben.wallet")).address(), Amount.of(1));
            client.send(anna, payment);
            broken.with(Fate.REQUEST_LOST);
            CompletableFuture<Receipt> call = client.sendAsync(anna, payment);
            Patience.until("it is sent", () -> !broken.submitted().isEmpty());

            PeerClient peer = PeerClient.of(other.me().directory());
            Transaction cancellation = SigningTerms.STANDARD.sign(
                    SigningTerms.STANDARD.next(peer, peer.network(), anna),
                    new Payload.Notarisation(broken.submitted().iterator().next()));
            peer.submit(cancellation);
            other.play("me$ tx %s --wait final", cancellation.id().hex());
            other.me().stop();
            other.me().start(other.asFounder());
            broken.with();

            assertThatThrownBy(call::join).hasMessageContaining("it was cancelled by");
            Clubs.awaitBalance(other, "Ben", "0.01 EUR");
        }
    }

    @Test
    void aFileOfSeveralSignersReplacesAnotherOnlyOnPurpose(@TempDir Path directory) throws IOException {
        try (TestNetwork other = Clubs.found(directory, "")) {
            Clubs.admit(other);
            other.play("""
                    me$ treasury signers ~/club/founder.wallet Anna Ben --needed 2 --wait final
                    me$ wallet send ~/anna.wallet --account treasury --to Cleo=1 --save ~/first
                    me$ wallet send ~/anna.wallet --account treasury --to Cleo=2 --save ~/second
                    """);
            other.join("lost");
            other.me().stop();

            other.play("""
                    lost$ wallet cosign ~/ben.wallet ~/second
                    lost$ wallet cosign ~/ben.wallet ~/second
                    lost$ wallet cosign ~/ben.wallet ~/first
                    exit: 4
                    err: waits with the same nonce … --force
                    """);
            String forced = other.peer("lost")
                    .run("wallet cosign ~/ben.wallet ~/first --force")
                    .text();
            other.play("""
                    lost$ wallet cancel ~/anna.wallet %s --account treasury --save ~/third
                    lost$ wallet cosign ~/ben.wallet ~/third
                    """, forced);
            assertASignedFileSaysThatItReplaces(other);
        }
    }

    private static void assertASignedFileSaysThatItReplaces(TestNetwork stalled) throws IOException {
        String sign = "wallet sign ~/cleo.wallet --network ~/club --nonce "
                + stalled.peer("lost")
                        .run("wallet balance Cleo --json")
                        .json()
                        .path("nextNonce")
                        .asLong();
        stalled.run(sign + " --notarize ~/first --valid-for 2d --save ~/first.tx")
                .text();
        stalled.run(sign + " --notarize ~/second --valid-for 1d --save ~/second.tx")
                .text();

        assertThat(Stream.of("first", "first", "second"))
                .map(name -> stalled.peer("lost")
                        .run("wallet submit ~/" + name + ".tx")
                        .err()
                        .contains("this replaces"))
                .containsExactly(false, false, true);
    }

    @Test
    void aSignedFileSaysThatItReplacesAPaymentBehindAMissingNonce(@TempDir Path directory) throws IOException {
        try (TestNetwork village = TestNetwork.found(directory, "village", "--validators 4")) {
            TestPeer peer = village.peer("me").start("--network ~/village");
            String sign = "wallet sign ~/village/founder.wallet --network ~/village --to ~/village/validator-1.wallet=";
            village.run(sign + "1 --nonce 2 --fee 10 --save ~/first.tx").ok();
            village.run(sign + "2 --nonce 3 --fee 10 --save ~/later.tx").ok();
            village.run(sign + "3 --nonce 2 --fee 100 --save ~/second.tx").ok();

            assertThat(Stream.of("first", "first", "later", "second"))
                    .map(name -> peer.run("wallet submit ~/" + name + ".tx")
                            .ok()
                            .err()
                            .contains("this replaces"))
                    .containsExactly(false, false, false, true);
        }
    }

    private static void assertCancellingEndsACallWithAnId(TestNetwork stalled) throws IOException {
        KindlingClient client =
                KindlingClient.connect(stalled.directory().resolve("lost")).withRetryTimeout(Duration.ofMinutes(2));
        Wallet anna = Wallet.open(stalled.directory().resolve("anna.wallet"));
        CompletableFuture<Paid> call = client.payOnceAsync(
                anna, "mistake", stalled.run("wallet address ~/ben.wallet").text(), 7, "");
        String marks = "/v1/marks?account=" + anna.address().text("kd") + "&marks="
                + new PaymentId("mistake").mark().hex();
        Patience.until(
                "it waits",
                () -> stalled.peer("lost").read(marks).at("/marks/0").has("id"));

        stalled.play(
                "lost$ wallet cancel ~/anna.wallet %s",
                stalled.peer("lost").read(marks).at("/marks/0/id").asText());

        assertThatThrownBy(call::join).hasMessageContaining("is being cancelled");
        assertThat(stalled.peer("lost").read(marks).at("/marks/0/state").asText())
                .isEqualTo("unused");
    }

    @Test
    @Tag("processes")
    void aCancelledPaymentAndOneBehindALostOneAreMadeOnce(@TempDir Path directory) throws IOException {
        try (TestNetwork other = Clubs.found(directory, "")) {
            Clubs.admit(other);
            other.play("me$ treasury deposit ~/club/founder.wallet --to Anna=50 --to Cleo=50 --wait final");
            other.join("lost");
            other.me().stop();
            other.play("""
                    lost$ wallet send ~/anna.wallet --to Cleo=1
                    lost$ wallet send ~/anna.wallet --to Ben=1 --wait final --timeout 0
                    exit: 3
                    """);
            String cancelled = other.peer("lost")
                    .run("wallet send ~/cleo.wallet --to Ben=10 --wait final --timeout 0")
                    .out()
                    .strip();
            other.play("""
                    lost$ wallet cancel ~/cleo.wallet %s --wait final --timeout 0
                    exit: 3
                    lost$ wallet send ~/cleo.wallet --to Ben=10 --timeout 0
                    exit: 3
                    err: another one has its nonce
                    """, cancelled);
            assertCancellingEndsACallWithAnId(other);
            other.peer("lost").stop();
            other.me().start(other.asFounder());

            other.play("""
                    me$ wallet cancel ~/cleo.wallet %s --wait final
                    me$ wallet send ~/cleo.wallet --to Ben=10 --wait final
                    err: begins anew
                    me$ wallet send ~/anna.wallet --to Ben=1
                    exit: 3
                    err: kindling wallet cancel WALLET --nonce 0
                    me$ wallet cancel ~/anna.wallet --nonce 0
                    me$ wallet send ~/anna.wallet --to Ben=1 --wait final
                    me$ wallet balance Ben
                    out: 11.00 EUR
                    """, cancelled);
            String sent = "/v1/marks?sent=" + cancelled + "&account=";
            assertThat(other.me()
                            .read(sent
                                    + other.run("wallet address ~/cleo.wallet").text())
                            .at("/cancelled/0")
                            .asText())
                    .isEqualTo(cancelled);
            assertThat(other.me()
                            .read(sent
                                    + other.run("wallet address ~/ben.wallet").text())
                            .has("cancelled"))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "INT"})
    @Tag("processes")
    void aProcessIsContinuedOnlyOnceASignalHasEndedIt(String signal) throws Exception {
        String[] line = (PAY + gateway.with(Fate.PASSES).options() + " --wait available:9999 --timeout 600")
                .replace("~/", "")
                .split(" ", -1);
        // A build in the background would pass on that it ignores SIGINT.
        try (Kindling process = Kindling.start(List.of("env", "--default-signal=INT"), club.directory(), line)) {
            Patience.until("it waits", () -> process.story().contains("logged by the peer"));
            String first = gateway.forwarded().iterator().next().hex();
            assertThat(pay("")).isNotEqualTo(first);

            ProcessHandle handle = ProcessHandle.of(process.pid()).orElseThrow();
            assertThat(new ProcessBuilder("bash", "-c", "kill -" + signal + " " + process.pid())
                            .start()
                            .waitFor())
                    .isZero();
            Patience.until("it has ended", () -> !handle.isAlive());

            if (signal.equals("INT")) {
                assertThat(process.story()).containsSubsequence("\"interrupted\"", "\"unknown\"", first);
            }
            assertThat(pay("")).isEqualTo(first);
        }
        assertPaid(2);
    }
}
