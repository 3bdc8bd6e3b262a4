package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.peer.shell.api.ApiClient;
import org.kindling.tracker.Patience;

/**
 * Eight processes pay from one wallet at the same time. {@code -Dkindling.payments=N} sets the number of all payments.
 */
@Tag("long")
final class ManyPaymentsLongIT {
    private static final int PROCESSES = 8;
    private static final int PAYMENTS = Integer.getInteger("kindling.payments", 10_000) / PROCESSES * PROCESSES;

    private static final Duration PATIENCE = Duration.ofHours(1);

    @TempDir
    private Path directory;

    @Test
    void everyAcceptedPaymentIsMadeOnceAndInTheHistoryOnce() throws Exception {
        Kindling.ask(directory, "network", "create", "shop", "--out", "shop", "--slot", "500ms", "--json");
        try (Kindling peer = Kindling.start(
                directory,
                "peer",
                "--network",
                "shop",
                "--data",
                "p",
                "--validator",
                "shop/validator-1.wallet",
                "--json")) {
            peer.ready();
            String payer = address("wallet", "address", "shop/founder.wallet");
            String payee = address("wallet", "new", "payee.wallet");
            ApiClient api = Kindling.api(directory.resolve("p"));
            long before = api.read("/v1/accounts/" + payer).path("balance").asLong();

            List<String> accepted = pay(payee);

            assertThat(accepted).hasSize(PAYMENTS).doesNotHaveDuplicates();
            Patience.until(
                    "all payments are in a block",
                    () -> api.read("/v1/accounts/" + payer).path("nonce").asInt() == PAYMENTS);
            assertThat(api.read("/v1/accounts/" + payee).path("balance").asInt())
                    .isEqualTo(PAYMENTS);
            long head = api.read("/v1/head").path("height").asLong();
            Patience.until(
                    "the history is complete",
                    () -> api.read("/v1/accounts/" + payee + "/history")
                                    .path("indexedTo")
                                    .asLong()
                            >= head);
            for (String side : List.of(payer, payee)) {
                assertThat(idsByApi(api, side)).containsExactlyInAnyOrderElementsOf(accepted);
                assertThat(idsByCommand(side)).containsExactlyElementsOf(idsByApi(api, side));
            }
            long sent = StreamSupport.stream(history(payer).spliterator(), false)
                    .mapToLong(line -> line.path("sent").asLong())
                    .sum();
            assertThat(api.read("/v1/accounts/" + payer).path("balance").asLong())
                    .isEqualTo(before - sent);
        }
    }

    private String address(String... command) throws Exception {
        return Kindling.run(directory, command).out().strip();
    }

    /** @return ids of the accepted payments */
    private List<String> pay(String payee) throws Exception {
        List<Kindling> payers = new ArrayList<>();
        for (int i = 0; i < PROCESSES; i++) {
            payers.add(Kindling.startOther(
                    List.of(),
                    directory,
                    PayingProgram.class,
                    "shop/founder.wallet",
                    payee,
                    "p",
                    Integer.toString(PAYMENTS / PROCESSES)));
        }
        List<String> accepted = new ArrayList<>();
        for (Kindling payer : payers) {
            Patience.within(PATIENCE).until("all payments are accepted", () -> !payer.isAlive());
            Kindling.Said said = payer.end();
            assertThat(said.exitCode()).as(said.err()).isZero();
            said.out().lines().forEach(accepted::add);
        }
        return accepted;
    }

    private static List<String> idsByApi(ApiClient api, String address) throws Exception {
        List<String> ids = new ArrayList<>();
        String path = "/v1/accounts/" + address + "/history?count=100";
        JsonNode page = api.read(path);
        page.path("lines").forEach(line -> ids.add(line.path("id").asText()));
        while (page.has("next")) {
            page = api.read(path + "&before=" + page.path("next").asText());
            page.path("lines").forEach(line -> ids.add(line.path("id").asText()));
        }
        return ids;
    }

    private List<String> idsByCommand(String address) throws Exception {
        return history(address).findValuesAsText("id");
    }

    private JsonNode history(String address) throws Exception {
        return Kindling.ask(directory, "wallet", "history", address, "--all", "--data", "p", "--json")
                .path("lines");
    }
}
