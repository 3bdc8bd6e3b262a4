package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.api.chain.FinalityAnswer;
import org.kindling.api.chain.HeadAnswer;
import org.kindling.api.chain.NetworkAnswer;
import org.kindling.api.ledger.AccountAnswer;
import org.kindling.api.status.StatusAnswer;
import org.kindling.cli.support.ExitCode;
import org.kindling.client.wallet.WalletFile;
import org.kindling.localnet.spec.DevKeys;

/** Messages about payments that are delayed, dropped or impossible. */
final class PaymentIT {
    private static final String ID = "ab".repeat(32);
    private static final String DROPPED = "{\"id\":\"" + ID
            + "\",\"status\":\"dropped\",\"reason\":\"its nonce was used by another\"," + "\"fault\":\"nonce-used\"}";
    private static final String AVAILABLE = "{\"id\":\"" + ID + "\",\"block\":\"" + ID
            + "\",\"status\":\"available\",\"height\":7,\"depth\":3,\"backing\":0.25}";
    private static final String PENDING = "{\"id\":\"" + ID + "\",\"status\":\"pending\"}";

    @TempDir
    private Path directory;

    @BeforeEach
    void createWalletAndToken() throws Exception {
        WalletFile.create(directory.resolve("purse"), DevKeys.key("any", 1));
        Files.writeString(directory.resolve("token"), "secret", StandardCharsets.US_ASCII);
    }

    @Test
    void transactionIdIsPrintedAfterATimeout() throws Exception {
        try (CannedResponses peer = peer(PENDING, 2)) {
            CommandOutput output = send(peer, "--wait", "available:1", "--timeout", "0", "--json");

            assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.NOT_READY.code());
            JsonNode said = new ObjectMapper().readTree(output.out());
            assertThat(said.path("id").asText()).matches("[0-9a-f]{64}");
            assertThat(said.path("level").asText()).isEqualTo("logged");
        }
    }

    @Test
    void waitEndsWhenATransactionIsDropped() throws Exception {
        try (CannedResponses peer = peer(DROPPED, 2, "works")) {
            CommandOutput sent = send(peer, "--wait", "available:1", "--timeout", "600");
            CommandOutput asked =
                    CommandOutput.by("tx", ID, "--api", peer.url(), "--wait", "final", "--timeout", "600", "--json");

            for (CommandOutput output : List.of(sent, asked)) {
                assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.FAILED.code());
            }
            assertThat(asked.err()).contains("dropped: its nonce was used by another");
            assertThat(sent.err())
                    .as("no final rival is known")
                    .contains("its nonce was used by another", "may count")
                    .doesNotContain("dropped");
            assertThat(asked.failure().path("reason").asText()).isEqualTo("nonce-used");
            assertThat(asked.failure().path("exitCode").asInt()).isEqualTo(ExitCode.FAILED.code());
        }
    }

    @Test
    void txShowsWhyATransactionWasDropped() throws Exception {
        try (CannedResponses peer = peer(DROPPED, 2)) {
            CommandOutput output = CommandOutput.by("tx", ID, "--api", peer.url());

            assertThat(output.exitCode()).isZero();
            assertThat(output.out()).contains("dropped: its nonce was used by another");
        }
    }

    @Test
    void invalidOptionsAreRejectedBeforeSigning() throws Exception {
        try (CannedResponses peer = peer(PENDING, 2)) {
            for (String option : List.of("--timeout", "--nonce", "--fee", "--max-fee")) {
                CommandOutput output = send(peer, option, "-4");

                assertThat(output.exitCode()).as(option).isEqualTo(ExitCode.USAGE.code());
                assertThat(output.err()).contains(option, "-4");
            }
            for (String goal : List.of("available:-4", "available:0", "available", "soon")) {
                CommandOutput output = send(peer, "--wait", goal);

                assertThat(output.exitCode()).as(goal).isEqualTo(ExitCode.USAGE.code());
                assertThat(output.err()).contains("--wait", goal.replace("available:", ""));
            }
            assertThat(peer.submissions()).isZero();
        }
    }

    @Test
    void aPaymentWithoutAnAnswerIsSubmittedAgain() throws Exception {
        try (CannedResponses peer = peer(PENDING, 2, "off", 1)) {
            CommandOutput output = send(peer);

            assertThat(output.exitCode()).as(output.err()).isZero();
            assertThat(peer.submissions()).isEqualTo(2);
        }
        try (CannedResponses silent = peer(PENDING, 2, "off", 100)) {
            CommandOutput output = send(silent);

            assertThat(output.exitCode()).isEqualTo(ExitCode.NOT_READY.code());
            assertThat(output.err())
                    .containsPattern("transaction [0-9a-f]{64} may still have been accepted")
                    .contains("the same command continues this one");
        }
    }

    @Test
    void invalidReferencesAreRejectedBeforeSigning() throws Exception {
        try (CannedResponses peer = peer(PENDING, 2)) {
            Map<String, String> errors = Map.of(
                    "a\nb",
                    "no line breaks",
                    " ",
                    "without text",
                    "x".repeat(141),
                    "at most 140 characters",
                    "Beitr\uFFFDge",
                    "LC_ALL=C.UTF-8",
                    "Fee class 5b",
                    "use it with --to");
            for (Map.Entry<String, String> invalid : errors.entrySet()) {
                CommandOutput output = send(peer, "--reference", invalid.getKey());

                assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.USAGE.code());
                assertThat(output.err()).contains("--reference", invalid.getValue());
            }
            assertThat(peer.submissions()).isZero();
        }
    }

    @Test
    void waitForFinalityIsRejectedWithoutValidators() throws Exception {
        try (CannedResponses peer = peer(PENDING, 2)) {
            CommandOutput sent = send(peer, "--wait", "final", "--timeout", "600");
            CommandOutput asked =
                    CommandOutput.by("tx", ID, "--api", peer.url(), "--wait", "final", "--timeout", "600");

            for (CommandOutput output : List.of(sent, asked)) {
                assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.REFUSED.code());
                assertThat(output.err()).contains("has no validators", "nothing was done", "--wait available:6");
            }
            assertThat(peer.submissions()).isZero();
        }
    }

    @Test
    void stalledFinalityIsReportedOnceWhileWaiting() throws Exception {
        try (CannedResponses peer = peer(AVAILABLE, 2, "stalled")) {
            CommandOutput output = send(peer, "--wait", "final", "--timeout", "1");

            assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.NOT_READY.code());
            assertThat(output.err()).containsOnlyOnce("still waiting: it is stalled");
            assertThat(output.err())
                    .contains(
                            "timed out after 1 s", "it is available, in block 7, 3 deep, backed by 25 % of the votes");
        }
    }

    @Test
    void waitEndsWhenFinalityIsInConflict() throws Exception {
        try (CannedResponses peer = peer(AVAILABLE.replace("available", "conflict"), 2, "conflict")) {
            CommandOutput output = send(peer, "--wait", "final", "--timeout", "600");

            assertThat(output.exitCode()).as(output.err()).isEqualTo(ExitCode.FAILED.code());
            assertThat(output.err()).contains("may still count, so do not send it again: it is conflict");
        }
    }

    @Test
    void waitForLoggedReturnsAtOnce() throws Exception {
        try (CannedResponses peer = peer(PENDING, 2)) {
            CommandOutput output = send(peer, "--wait", "logged", "--timeout", "0");

            assertThat(output.exitCode()).as(output.err()).isZero();
            assertThat(output.err()).contains("pending, in no block yet");
        }
    }

    @Test
    void txShowsTheAssurance() throws Exception {
        String finalTransaction = AVAILABLE.replace("available", "final").replace(",\"backing\":0.25", "");
        try (CannedResponses peer = peer(finalTransaction, 2, "works")) {
            CommandOutput output = CommandOutput.by("tx", ID, "--api", peer.url(), "--wait", "final", "--timeout", "0");

            assertThat(output.out()).containsPattern("status +final, in block 7, 3 deep\n");
        }
    }

    @Test
    void sendingThroughAPeerWithoutLinksCausesAWarning() throws Exception {
        try (CannedResponses isolated = peer(PENDING, 0);
                CannedResponses linked = peer(PENDING, 1)) {
            assertThat(send(isolated).err()).contains("warning", "no link");
            assertThat(send(linked).err()).doesNotContain("warning");
        }
    }

    @Test
    void statusReportsAPeerWithoutLinks() throws Exception {
        try (CannedResponses isolated = peer(PENDING, 0);
                CannedResponses linked = peer(PENDING, 1)) {
            assertThat(CommandOutput.by("status", "--api", isolated.url()).out())
                    .contains("isolated: ", "none of the 3 peers")
                    .doesNotContain("caught up");
            assertThat(CommandOutput.by("status", "--api", linked.url()).out())
                    .contains("caught up")
                    .doesNotContain("isolated");
        }
    }

    private CommandOutput send(CannedResponses peer, String... more) {
        List<String> line = new ArrayList<>(
                List.of("wallet", "send", directory.resolve("purse").toString()));
        line.addAll(List.of("--notarise", directory.resolve("token").toString(), "--api", peer.url()));
        line.addAll(List.of("--token-file", directory.resolve("token").toString()));
        line.addAll(Arrays.asList(more));
        return CommandOutput.by(line.toArray(String[]::new));
    }

    private static CannedResponses peer(String transaction, int links) throws Exception {
        return peer(transaction, links, "off");
    }

    private static CannedResponses peer(String transaction, int links, String finality) throws Exception {
        return peer(transaction, links, finality, 0);
    }

    private static CannedResponses peer(String transaction, int links, String finality, int lost) throws Exception {
        Map<String, String> answers = new LinkedHashMap<>();
        answers.put("/v1/network", SampleJson.text("{'addressPrefix':'kd','feePerKibMin':1}", NetworkAnswer.class));
        answers.put(
                "/v1/finality",
                SampleJson.text("{'state':'" + finality + "','words':'it is " + finality + "'}", FinalityAnswer.class));
        answers.put(
                "/v1/accounts/", SampleJson.text("{'address':'" + CannedResponses.ASKED + "'}", AccountAnswer.class));
        answers.put("/v1/head", SampleJson.text("{'height':7}", HeadAnswer.class));
        answers.put(
                "/v1/status",
                SampleJson.text(
                        "{'links':" + links + ",'sync':{'caughtUp':true},'discovery':{'known':3}}",
                        StatusAnswer.class));
        answers.put(
                "/v1/txs/next",
                "[{\"id\":\"" + CannedResponses.SUBMITTED_ID + "\",\"level\":\"logged\",\"status\":202}]");
        answers.put("/v1/txs/", transaction.replaceFirst(ID, CannedResponses.ASKED));
        return new CannedResponses(answers, lost);
    }
}
