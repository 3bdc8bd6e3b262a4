package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.kindling.cli.support.ExitCode;
import org.kindling.cli.support.ShellWord;

/** Payments from the command line to a real peer. Each test has a new wallet {@code payer}. */
@Tag("processes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class PaymentsIT {
    private static final int PROCESSES = 4;
    private static final String PAYEE = "~/club/validator-1.wallet";
    private static final String PAY = "wallet send ~/payer --to " + PAYEE + "=25";
    private static final String SIGN =
            "wallet sign ~/payer --to " + PAYEE + "=25 --reference 'Fee class 5b' --network ~/club --nonce 0";

    private TestNetwork club;
    private String payer;

    @BeforeAll
    void found(@TempDir Path directory) throws IOException {
        club = Networks.withOneValidator(directory, "--rules 2");
    }

    @AfterAll
    void close() {
        club.close();
    }

    @BeforeEach
    void fundPayer() throws IOException {
        Files.deleteIfExists(club.directory().resolve("payer"));
        payer = club.run("wallet new ~/payer --json").json().path("address").asText();
        club.play("me$ wallet send ~/club/founder.wallet --to %s=1000 --wait available:1", payer);
    }

    @Test
    void simultaneousPaymentsFromOneWalletGetDifferentNonces() throws Exception {
        String[] line = club.words(PAY + " --data ~/me").toArray(String[]::new);
        List<Kindling> payments = new ArrayList<>();
        for (int i = 0; i < PROCESSES; i++) {
            payments.add(Kindling.start(club.directory(), line));
        }

        for (Kindling payment : payments) {
            Kindling.Said said = payment.end();
            assertThat(said.exitCode()).as(said.err()).isZero();
        }
        assertThat(nextNonce()).isEqualTo(PROCESSES);
    }

    @Test
    void payerAndPayeeReadWhatAPaymentIsFor() throws IOException {
        JsonNode paid = club.me()
                .run(PAY + " --reference 'Fee class 5b' --wait final --json")
                .json();

        assertThat(paid.at("/transaction/reference").asText()).isEqualTo("Fee class 5b");
        assertThat(nextNonce()).isEqualTo(1);
        for (String side : List.of(payer, PAYEE)) {
            assertThat(club.me()
                            .run("wallet history " + side + " --kind transaction")
                            .text()
                            .lines())
                    .anyMatch(line -> line.endsWith("  " + paid.path("id").asText() + "  Fee class 5b"));
        }
    }

    @Test
    void aReferenceCanBeAddedOnceToAnEarlierPayment() throws IOException {
        String id = club.me().run(PAY).text();

        String added = refer(id, "Fee class 5b").text();
        CommandOutput again = refer(id, "Fee class 6a");

        assertThat(again.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(again.err()).contains("already has the reference 'Fee class 5b'", "nothing was sent");
        assertThat(refer(added, "Fee class 6a").err()).contains("is no payment by this wallet");
        assertThat(refer("0".repeat(64), "Fee class 6a").err()).contains("does not know transaction");
        assertThat(nextNonce()).isEqualTo(2);
    }

    @Test
    void aPaymentWhoseReferenceIsRefusedIsNotMadeTwice() {
        club.run(SIGN + " --save ~/rival.tx").ok();
        club.play("me$ wallet send ~/payer --notarise ~/rival.tx --nonce 1");

        CommandOutput said = club.me().run("wallet submit ~/rival.tx");

        String id = said.out().strip();
        assertThat(said.exitCode()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(said.err()).contains("but not its reference", "do not pay again", "--payment " + id);
        refer(id, "Fee class 5b").ok();
    }

    @Test
    void underVersion1ABalanceThatCoversOnlyThePaymentIsRefusedBeforeThePayment(@TempDir Path directory)
            throws IOException {
        try (TestNetwork first = TestNetwork.found(directory, "club", "--rules 1")) {
            TestPeer peer = first.startFounder();
            String account = "/v1/accounts/"
                    + first.run("wallet address ~/club/founder.wallet").text();
            long balance = peer.read(account).path("balance").asLong();

            CommandOutput said = peer.run(
                    "wallet send ~/club/founder.wallet --to " + PAYEE + "=%s --reference everything", balance - 1);

            assertThat(said.exitCode()).isEqualTo(ExitCode.REFUSED.code());
            assertThat(said.err()).contains("cost " + (balance + 1) + " units", "nothing was sent");
            assertThat(peer.read(account).path("nextNonce").asInt()).isZero();
        }
    }

    @Test
    void aTransactionSignedWithoutAPeerIsSubmittedFromAnotherMachine() throws IOException {
        assertThat(club.run(SIGN + " --save ~/payment.tx").ok().err())
                .contains("kindling wallet submit " + ShellWord.of(club.path("payment.tx")));

        JsonNode paid =
                club.me().run("wallet submit ~/payment.tx --wait final --json").json();

        assertThat(paid.at("/transaction/status").asText()).isEqualTo("final");
        assertThat(paid.at("/transaction/reference").asText()).isEqualTo("Fee class 5b");
        assertThat(club.me().run("wallet submit ~/payment.tx").text())
                .isEqualTo(paid.path("id").asText());
        assertThat(nextNonce()).as("a second submission pays nothing").isEqualTo(2);

        Files.writeString(club.directory().resolve("note.tx"), "no transaction");
        club.play("""
                me$ wallet submit ~/note.tx
                exit: 4
                err: note.tx' is not a signed transaction
                """);
    }

    @Test
    void aWaitingPaymentIsCancelledForAHigherFee() throws IOException {
        String payment = club.me().run(PAY + " --nonce 1 --fee 50").text();

        String cancellation = club.me()
                .run("wallet cancel ~/payer %s --json", payment)
                .json()
                .path("id")
                .asText();

        assertThat(club.me().read("/v1/txs/" + payment).path("status").asText()).isEqualTo("dropped");
        assertThat(club.me().read("/v1/txs/" + cancellation).path("fee").asLong())
                .isEqualTo(55);
    }

    private CommandOutput refer(String payment, String text) {
        return club.me().run("wallet send ~/payer --payment %s --reference %s", payment, text);
    }

    private int nextNonce() throws IOException {
        return club.me().read("/v1/accounts/" + payer).path("nextNonce").asInt();
    }
}
