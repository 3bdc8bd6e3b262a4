package org.kindling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kindling.tracker.Patience;

/** The commands in the first page of the documentation. */
@Tag("processes")
final class ByHandIT {
    @TempDir
    private Path directory;

    private final List<Kindling> running = new ArrayList<>();

    @AfterEach
    void stopProcesses() {
        Collections.reverse(running);
        running.forEach(Kindling::close);
    }

    @Test
    void networkSurvivesItsTracker() throws Exception {
        JsonNode network = ask("network", "create", "village", "--out", "village", "--json");
        Kindling tracker = Kindling.start(directory, "tracker", "--listen", "127.0.0.1:0", "--json");
        running.add(tracker);
        String url = tracker.ready().path("tracker").asText();
        String alice =
                ask("wallet", "new", "alice.wallet", "--json").path("address").asText();

        Kindling first = start(
                "peer",
                "--network",
                "village",
                "--tracker",
                url,
                "--data",
                "a",
                "--validator",
                "village/validator-1.wallet",
                "--json");
        Kindling second = start("peer", "--network", "village", "--tracker", url, "--data", "b", "--json");
        assertThat(first.ready().path("network").asText())
                .isEqualTo(network.path("id").asText());
        assertThat(second.ready().path("network").asText())
                .isEqualTo(network.path("id").asText());
        awaitLink("a");
        awaitLink("b");

        JsonNode sent = ask(
                "wallet",
                "send",
                "village/founder.wallet",
                "--to",
                alice + "=25",
                "--data",
                "a",
                "--wait",
                "final",
                "--json");
        String id = sent.path("id").asText();
        assertThat(sent.path("level").asText()).isEqualTo("logged");
        assertThat(sent.path("transaction").path("status").asText()).isEqualTo("final");
        tracker.kill();

        String capsule = ask("capsule", "--data", "b", "--json").path("capsule").asText();
        Kindling third = start("peer", "--join", capsule, "--data", "c", "--json");
        assertThat(third.ready().path("network").asText())
                .isEqualTo(network.path("id").asText());

        JsonNode payment = ask("tx", id, "--data", "c", "--wait", "final", "--json");
        assertThat(payment.path("status").asText()).isEqualTo("final");
        assertThat(ask("wallet", "balance", "alice.wallet", "--data", "c", "--json")
                        .path("balance")
                        .asLong())
                .isEqualTo(25);
        JsonNode history = ask("wallet", "history", "alice.wallet", "--data", "c", "--json")
                .path("lines");
        assertThat(history).hasSize(1);
        assertThat(history.get(0).path("id").asText()).isEqualTo(id);
        String time = history.get(0).path("time").asText();
        assertThat(ask("wallet", "history", "alice.wallet", "--data", "c", "--since", time, "--until", time, "--json")
                        .path("lines"))
                .isEqualTo(history);
        assertThat(ask("wallet", "history", "alice.wallet", "--data", "c", "--kind", "reward", "--json")
                        .path("lines"))
                .isEmpty();
        assertThat(ask("block", payment.path("block").asText(), "--data", "c", "--json")
                        .path("onBestChain")
                        .asBoolean())
                .isTrue();
        assertThat(ask("peers", "--data", "c", "--json").path("peers")).isNotEmpty();
        assertThat(ask("status", "--data", "c", "--ready", "--json")
                        .path("network")
                        .path("name")
                        .asText())
                .isEqualTo("village");
    }

    @Test
    void peersRelinkWithoutTheirTracker() throws Exception {
        ask("network", "create", "village", "--out", "village", "--json");
        Kindling tracker = Kindling.start(directory, "tracker", "--listen", "127.0.0.1:0", "--json");
        running.add(tracker);
        String url = tracker.ready().path("tracker").asText();
        Kindling first = start("peer", "--network", "village", "--tracker", url, "--data", "a", "--json");
        Kindling second = start("peer", "--network", "village", "--tracker", url, "--data", "b", "--json");
        first.ready();
        second.ready();
        awaitLink("a");
        awaitLink("b");
        tracker.kill();
        first.interrupt();
        second.interrupt();

        start("peer", "--data", "a", "--json").ready();
        start("peer", "--data", "b", "--json").ready();

        awaitLink("a");
        awaitLink("b");
    }

    private void awaitLink(String data) throws Exception {
        Patience.until(
                data + " has a link",
                () -> Kindling.api(directory.resolve(data))
                                .read("/v1/status")
                                .path("links")
                                .asInt()
                        > 0);
    }

    private Kindling start(String... line) throws Exception {
        Kindling process = InJvm.start(directory, line);
        running.add(process);
        return process;
    }

    private JsonNode ask(String... line) throws Exception {
        return InJvm.ask(directory, line);
    }
}
