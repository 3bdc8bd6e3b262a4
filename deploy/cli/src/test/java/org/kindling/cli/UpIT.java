package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.client.KindlingClient;
import org.kindling.client.wallet.Wallet;
import org.kindling.tracker.Patience;

/** {@code kindling up}: runs a network until Ctrl-C and resumes it at the next start. */
@Tag("processes")
final class UpIT {
    @TempDir
    private Path directory;

    @Test
    void networkResumesItsChainAfterCtrlC() throws Exception {
        String block;
        try (Kindling up = Kindling.start(directory, "up", "--peers", "2", "--data", "net", "--json")) {
            assertThat(up.ready().path("peers")).hasSize(2);
            awaitHeight("peer-1", 1);
            awaitHeight("peer-2", 1);
            Patience.until(
                    "blocks are final",
                    () -> read("peer-2", "/v1/finality")
                                    .path("final")
                                    .path("height")
                                    .asLong()
                            > 0);
            block = block("peer-1", 1);

            Kindling.Said said = up.interrupt();

            assertThat(said.exitCode()).isZero();
            assertThat(said.err()).doesNotContain("Exception");
            said.json();
        }
        try (Kindling up = InJvm.start(directory, "up", "--peers", "2", "--data", "net", "--no-tracker", "--json")) {
            JsonNode again = up.ready();

            assertThat(again.has("tracker")).isFalse();
            assertThat(block("peer-1", 1)).isEqualTo(block);
            long height = height("peer-1");
            awaitHeight("peer-2", height + 1);
            assertThat(block("peer-2", 1)).isEqualTo(block);
        }
    }

    @Test
    void severalLedgersPayEachOtherAndAreResumed() throws Exception {
        try (Kindling up = Kindling.start(directory, "up", "--ledgers", "2", "--data", "net", "--json")) {
            assertThat(up.ready().findValuesAsText("name")).containsExactly("rowing", "chess");
            payBenAt("chess", 101_200);

            assertThat(InJvm.run(directory, "stop", "--data", "net").exitCode()).isZero();
            assertThat(up.end().exitCode()).isZero();
        }
        try (Kindling up = InJvm.start(directory, "up", "--ledgers", "3", "--data", "net", "--json")) {
            assertThat(up.ready().path("ledgers")).hasSize(3);
            payBenAt("chess", 102_400);
            payBenAt("choir", 101_200);

            assertThat(up.interrupt().exitCode()).isZero();
        }
    }

    private void payBenAt(String club, long balance) throws Exception {
        InJvm.ask(
                directory,
                "wallet",
                "send",
                "net/rowing/anna.wallet",
                "--to",
                "Ben@" + club + "=12",
                "--data",
                "net/rowing/peer-1",
                "--json");
        Wallet ben = Wallet.open(directory.resolve("net/" + club + "/ben.wallet"));
        KindlingClient partner = KindlingClient.connect(directory.resolve("net/" + club + "/peer-1"));
        Patience.until("Ben has the payment", () -> partner.balance(ben) == balance);
    }

    @Test
    void startCanBeInterrupted() throws Exception {
        try (Kindling up = Kindling.start(directory, "up", "--peers", "100", "--data", "net", "--json")) {
            Patience.until("the first peer is begun", () -> Files.exists(directory.resolve("net/peer-1/api.url")));

            Kindling.Said said = up.interrupt();

            assertThat(said.exitCode()).isZero();
            assertThat(said.out()).isEmpty();
            assertThat(directory.resolve("net/peer-100")).doesNotExist();
        }
    }

    @Test
    void peerProcessesAreReportedWhenTheyEndAndStoppedByCtrlC() throws Exception {
        try (Kindling up = Kindling.start(directory, "up", "--peers", "2", "--data", "net", "--processes", "--json")) {
            List<ProcessHandle> peers = up.ready().path("peers").findValues("pid").stream()
                    .map(pid -> ProcessHandle.of(pid.asLong()).orElseThrow())
                    .toList();
            assertThat(new TreeSet<>(peers))
                    .hasSize(2)
                    .doesNotContain(ProcessHandle.of(up.pid()).orElseThrow());
            awaitHeight("peer-2", 1);

            long doomed = up.ready().path("peers").get(1).path("pid").asLong();
            ProcessHandle.of(doomed).orElseThrow().destroyForcibly();
            Patience.until("its end is told", () -> up.story().contains("peer-2 ended"));

            up.interrupt();

            assertThat(peers).noneMatch(ProcessHandle::isAlive);
        }
    }

    private void awaitHeight(String peer, long height) throws Exception {
        Patience.until(peer + " is at height " + height, () -> height(peer) >= height);
    }

    private long height(String peer) throws IOException {
        return read(peer, "/v1/head").path("height").asLong();
    }

    private String block(String peer, long height) throws IOException {
        return read(peer, "/v1/blocks/" + height).path("id").asText();
    }

    private JsonNode read(String peer, String path) throws IOException {
        return Kindling.api(directory.resolve("net").resolve(peer)).read(path);
    }
}
